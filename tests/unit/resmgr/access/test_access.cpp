// Tests the view, the changes, the history and the undo of a user whom ACLs restrict.
#include <catch2/catch.hpp>

#include "common/message/codes/event.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/access/authorize.hpp"
#include "resmgr/access/history.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/temporary/record.hpp"

using namespace relevo;
using Catch::Contains;
using cib::Verb;

namespace {

using Permissions = std::vector<std::pair<std::string, std::string>>;

/// A CIB with its history. Every hidden value starts with `classified`.
struct AclCluster {
  explicit AclCluster(const Permissions& permissions = {{"read", "/cib"},
                                                        {"write", "//resources"},
                                                        {"write", "//constraints"},
                                                        {"deny", "//*[@name='pin']"},
                                                        {"deny", "//primitive[@id='vault']"}}) {
    std::string role;
    for (const auto& [kind, xpath] : permissions)
      role += fmt::format(R"(<acl_permission id="p{}" kind="{}" xpath="{}"/>)", role.size(), kind, xpath);
    document = cib::Document::parse(R"(<cib epoch="5"><configuration>
      <crm_config><cluster_property_set id="o"><nvpair id="e" name="enable-acl" value="true"/></cluster_property_set>
      </crm_config><nodes><node id="1" uname="n1"/></nodes>
      <resources>
        <primitive id="db" class="lsb" type="x"><instance_attributes id="i">
          <nvpair id="pin" name="pin" value="classified"/><nvpair id="port" name="port" value="1"/>
        </instance_attributes></primitive>
        <group id="g"><primitive id="vault" class="lsb" type="classified"/></group>
        <primitive id="web" class="lsb" type="x"/>
      </resources>
      <constraints><rsc_order id="order" first="g" then="web"/></constraints>
      <acls><acl_target id="alice"><role id="r"/></acl_target><acl_role id="r">)" +
                                    role + R"(</acl_role></acls>
      </configuration><status><node_state id="1" uname="n1"><lrm><lrm_resources>
        <lrm_resource id="db"><lrm_rsc_op id="a" exit-reason="bad classified" op-digest="classified"/></lrm_resource>
        <lrm_resource id="vault" type="classified"/>
        <lrm_resource id="web"><lrm_rsc_op id="b" exit-reason="port in use"/></lrm_resource>
      </lrm_resources></lrm><transient_attributes><instance_attributes>
        <nvpair name="#takeover-checks" value="classified"/>
      </instance_attributes></transient_attributes></node_state></status></cib>)")
                   .value();
  }

  [[nodiscard]] acls::Policy policy() const { return acls::Policy::for_user(document, {"alice"}).value(); }
  [[nodiscard]] cib::Document view() const { return acls::view_of(document, policy()); }
  [[nodiscard]] Result<cib::Change> authorize(std::vector<cib::Operation> operations) const {
    return acls::authorize_change(document, policy(), {std::move(operations), "n1", "pcs", "alice", {}});
  }
  [[nodiscard]] bool denies(const cib::Operation& operation) const {
    const auto change = authorize({operation});
    return !change && change.error().kind == ErrorKind::permission;
  }
  void as_root(std::vector<cib::Operation> operations) {
    auto applied = cib::apply(document, {std::move(operations), "n1", "pcs", "root", {}}).value();
    history.push_back(events::change_entry(document, applied.document));
    document = std::move(applied.document);
  }
  void as_alice(std::vector<cib::Operation> operations) {
    const auto change = authorize(std::move(operations));
    INFO((change ? "" : change.error().message));
    REQUIRE(change);
    as_root(change->operations);
  }

  cib::Document document;
  std::vector<events::Entry> history;
};

cib::Operation set_value(const char* id, const char* value) {
  return {Verb::modify, "resources", fmt::format(R"(<nvpair id="{}" value="{}"/>)", id, value)};
}

}  // namespace

TEST_CASE("a view is a valid CIB without denied values and without references to hidden elements", "[acl]") {
  const auto view = AclCluster().view();
  CHECK(cib::validate(view));
  CHECK_THAT(view.text(), !Contains("classified") && !Contains("<rsc_order") && Contains("port in use"));
}

TEST_CASE("the right to write one attribute is enough to see and change it", "[acl]") {
  AclCluster cluster(Permissions{{"write", "//*[@name='port']"}});
  CHECK(cib::validate(cluster.view()));
  CHECK(cluster.view().version() == cluster.document.version());
  cluster.as_alice({set_value("port", "2")});
  CHECK_THAT(cluster.document.text(), Contains(R"(value="2")") && !Contains("hidden"));
  CHECK(cluster.denies({Verb::modify, "resources", R"(<primitive id="db" type="x"/>)"}));
}

TEST_CASE("the right to write parameters does not include the command of a health check", "[acl]") {
  const cib::Operation add{Verb::modify, "resources", R"(<primitive id="web"><instance_attributes id="h">
      <nvpair id="c" name="relevo_check" value="command true"/></instance_attributes></primitive>)"};
  CHECK(AclCluster(Permissions{{"read", "/cib"}, {"write", "//instance_attributes"}}).denies(add));
  AclCluster().as_alice({add});
}

TEST_CASE("the right to write meta attributes does not include the check command", "[acl]") {
  const auto add_set = [](const std::string& resource, const std::string& set) -> cib::Operation {
    return {Verb::modify, "resources", fmt::format(R"(<primitive id="{}">{}</primitive>)", resource, set)};
  };
  const std::string command =
      R"(<meta_attributes id="m"><nvpair id="c" name="relevo-check-command" value="true"/></meta_attributes>)";
  AclCluster cluster(Permissions{{"read", "/cib"}, {"write", "//meta_attributes"}});
  CHECK(cluster.denies(add_set("web", command)));
  CHECK(cluster.denies(add_set(
      "web", R"(<meta_attributes id="m"><nvpair id-ref="port" name="relevo-check-command"/></meta_attributes>)")));
  cluster.as_root({add_set("web", command)});
  CHECK(cluster.denies(set_value("c", "false")));
  CHECK(cluster.denies(add_set("db", R"(<meta_attributes id-ref="m"/>)")));
  cluster.as_alice({add_set(
      "web", R"(<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>)")});
  AclCluster().as_alice({add_set("web", command)});
}

TEST_CASE("a node attribute that the cluster takes as evidence needs more than the right to write it", "[acl]") {
  const AclCluster cluster(Permissions{{"read", "/cib"}, {"write", "//node_state"}});
  const auto may_set = [&](const std::string& name) {
    return acls::check_write_attribute(cluster.document, cluster.policy(), "n1", name, "1").has_value();
  };
  CHECK((may_set("pingd") && may_set("#health-disk") && may_set("#private-note")));
  for (const auto* name : {"#watchdog-state", "relevo-storage-lost", "#private-relevo-ended-owners", "relevo-new"})
    CHECK_FALSE(may_set(name));
}

TEST_CASE("pushing an edited view keeps every hidden element in its place", "[acl]") {
  AclCluster cluster, expected;
  const auto edited = cib::apply(cluster.view(), {{set_value("port", "2")}, "", "", "", {}}).value();
  cluster.as_alice({{Verb::replace, "cib", edited.document.text()}});
  expected.as_root({set_value("port", "2")});
  CHECK(cluster.document.digest() == expected.document.digest());
}

TEST_CASE("reordering and inserting in a view gives the same view afterwards", "[acl]") {
  AclCluster cluster;
  const auto view = cluster.view();
  auto resources = view.section("resources");
  resources.append_move(resources.first_child());
  xml::set_attribute(resources.prepend_copy(resources.first_child()), "id", "new");
  cluster.as_alice({{Verb::replace, "resources", xml::print(resources)}});
  CHECK(xml::print(cluster.view().section("resources")) == xml::print(resources));
  CHECK(xml::find(cluster.document.root(), "primitive", "vault"));
}

TEST_CASE("a change that would delete, orphan or duplicate a hidden element is denied", "[acl]") {
  const AclCluster cluster;
  CHECK(cluster.denies({Verb::remove, "//primitive[@id='db']", ""}));
  CHECK(cluster.denies({Verb::remove, "//primitive[@id='web']", ""}));
  CHECK(cluster.denies({Verb::remove, "resources", R"(<primitive id="vault"/>)", false, true}));
  CHECK(cluster.denies({Verb::create, "resources", R"(<primitive id="vault" class="lsb" type="x"/>)"}));
  CHECK(cluster.denies({Verb::erase, "", ""}));
}

TEST_CASE("the result of a change is the same for a right and a wrong guess of a hidden value", "[acl]") {
  const AclCluster cluster;
  for (const auto* guess : {"classified", "wrong"}) {
    CHECK(cluster.denies(set_value("pin", guess)));
    CHECK(cluster.denies(
        {Verb::create, "//*[@id='i']", fmt::format(R"(<nvpair id="pin" name="pin" value="{}"/>)", guess)}));
    const auto probe = cluster.authorize({{Verb::modify, fmt::format("//*[@value='{}']", guess), "<nvpair/>"}});
    REQUIRE_FALSE(probe);
    CHECK(probe.error().kind == ErrorKind::not_found);
  }
}

TEST_CASE("a change must not make a denied element readable", "[acl]") {
  const AclCluster cluster({{"write", "/cib"}, {"deny", "//*[@type='x']//*[@name='pin']"}});
  CHECK(cluster.denies({Verb::modify, "resources", R"(<primitive id="db" type="y"/>)"}));
}

TEST_CASE("a checked change fails after any other change of the configuration", "[acl]") {
  AclCluster cluster;
  const auto change = cluster.authorize({set_value("port", "2")}).value();
  cluster.as_root({{Verb::remove, "//acl_target", ""}});
  CHECK_FALSE(cib::apply(cluster.document, change));
}

TEST_CASE("changing the version or fencing through an attribute needs write access to the root", "[acl]") {
  const AclCluster limited({{"read", "/cib"}, {"write", "//status"}, {"write", "//nodes"}});
  AclCluster full(Permissions{{"write", "/cib"}});
  for (const auto& operation : std::vector<cib::Operation>{
           {Verb::bump, "", ""},
           {Verb::modify, "cib", R"(<cib epoch="99"/>)"},
           {Verb::modify, "cib", R"(<cib admin_epoch="1"/>)"},
           {Verb::create, "//node",
            R"(<instance_attributes id="n"><nvpair id="t" name="terminate"/></instance_attributes>)"}}) {
    CHECK(limited.denies(operation));
    full.as_alice({operation});
  }
  CHECK(full.document.version() == cib::Version{1, 102, 0});
  CHECK(acls::check_write_attribute(limited.document, limited.policy(), "n1", "load", "1"));
  CHECK_FALSE(acls::check_write_attribute(limited.document, limited.policy(), "n1", "terminate", "1"));
}

TEST_CASE("a cleanup needs write access to the resource and its members", "[acl]") {
  const AclCluster cluster;
  CHECK(acls::check_write_resource(cluster.document, cluster.policy(), "db"));
  for (const auto* name : {"vault", "vault:0", "g", "", "unknown"})
    CHECK_FALSE(acls::check_write_resource(cluster.document, cluster.policy(), name));
  CHECK_FALSE(acls::check_write_attribute(cluster.document, cluster.policy(), "n1", "absent", std::nullopt));
}

TEST_CASE("a permission that cannot be evaluated is refused when it is written", "[acl]") {
  for (const auto* xpath : {"//[", "//a/following::b", "count(/cib)"}) {
    const cib::Operation write{Verb::modify, "acls", fmt::format(R"(<acl_permission id="p0" xpath="{}"/>)", xpath)};
    CHECK_FALSE(cib::check_limits(AclCluster().document, {{write}, "", "", "", {}}));
  }
}

TEST_CASE("the history has no denied value, even after its element was deleted", "[acl]") {
  AclCluster cluster;
  cluster.as_root({set_value("pin", "classified2"), set_value("port", "2")});
  cluster.as_root({{Verb::remove, "//*[@id='pin']", ""}});
  cluster.history.push_back(
      events::event_entry({}, {msg::event::operation_failed("start", "db", "n1", "classified"),
                               msg::event::resource_started("vault", "n1"), verbatim("classified")}));
  std::string text;
  for (const auto& entry : acls::readable_history(cluster.document, cluster.policy(), cluster.history))
    text += events::encode(entry);
  CHECK_THAT(text, !Contains("classified") && !Contains("vault") && Contains("port") && Contains("operation_failed"));
}

TEST_CASE("an undo needs write access to the whole change", "[acl]") {
  AclCluster cluster;
  const auto original = cluster.document.digest();
  cluster.as_root({set_value("port", "2")});
  cluster.as_alice(acls::plan_undo_for(cluster.document, cluster.policy(), cluster.history).value().operations);
  CHECK(cluster.document.digest() == original);
  cluster.as_root({set_value("port", "3"), set_value("pin", "classified2")});
  const auto undo = acls::plan_undo_for(cluster.document, cluster.policy(), cluster.history);
  REQUIRE_FALSE(undo);
  CHECK(undo.error().kind == ErrorKind::permission);
}

TEST_CASE("a restricted user can undo a stop that has a recorded owner", "[acl]") {
  const auto* second_right = GENERATE("read", "deny");
  AclCluster cluster({{"read", "/cib"}, {"write", "//resources"}, {second_right, "//*[@name='pin']"}});
  const std::string stop = R"(<nvpair id="role" name="target-role" value="Stopped"/>)";
  auto operations = temporary::store_record(cluster.document, {.element_id = "role", .owner = {"n1"}, .current = stop});
  operations.push_back(
      {Verb::create, "//primitive[@id='web']", R"(<meta_attributes id="meta">)" + stop + "</meta_attributes>"});
  if (GENERATE(false, true)) {
    // The records already exist, and another property set follows them.
    cluster.as_root({operations.front()});
    cluster.as_root({{Verb::create, "crm_config", R"(<cluster_property_set id="later"/>)"}});
  }
  cluster.as_root(operations);
  REQUIRE(temporary::temporary_stop(cluster.view(), "web"));
  const auto undo = acls::plan_undo_for(cluster.document, cluster.policy(), cluster.history);
  REQUIRE(undo);
  cluster.as_alice(undo->operations);
  CHECK_FALSE(temporary::ownable_elements(cluster.document).contains("role"));
}

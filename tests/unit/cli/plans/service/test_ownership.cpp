// Tests that a service never takes the administrator's configuration for its own, and never drops it silently.
#include <catch2/catch.hpp>

#include "cli/plans/service/creation.hpp"
#include "cli/plans/service/lifecycle.hpp"
#include "cli/plans/service/ownership.hpp"
#include "cli/plans/service/removal.hpp"
#include "common/message/codes/lost_references.hpp"
#include "common/message/codes/service_ownership.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/procedure/observation.hpp"
#include "resmgr/takeover/record.hpp"
#include "resmgr/unit_guard/watch/configured_units.hpp"

namespace relevo::cli::service {
namespace {

namespace lost = msg::lost_references;
namespace say = msg::service_ownership;

constexpr LocalTime ownership_time{{1766000100}, std::chrono::seconds(0)};
constexpr const char* own_ip = "192.0.2.20";
constexpr const char* foreign_ip = "192.0.2.30";

std::string address_xml(const char* id, const char* ip) {
  return fmt::format(R"(<primitive id="{0}" class="ocf" provider="heartbeat" type="IPaddr2">)"
                     R"(<instance_attributes id="{0}-i"><nvpair id="{0}-ip" name="ip" value="{1}"/>)"
                     R"(</instance_attributes></primitive>)",
                     id, ip);
}

std::string ruled_set(const std::string& expression, const char* name, const char* value) {
  return fmt::format(R"(<meta_attributes id="ruled" score="1"><rule id="ruled-r" score="0">{}</rule>)"
                     R"(<nvpair id="ruled-p" name="{}" value="{}"/></meta_attributes>)",
                     expression, name, value);
}

constexpr const char* only_dummies = R"(<rsc_expression id="ruled-e" type="Dummy"/>)";
constexpr const char* only_long_ago = R"(<date_expression id="ruled-e" operation="lt" end="2001-01-01"/>)";

/// Two nodes with the administrator's addresses `vip` and `db-ip`, and the resource `db`.
struct OwnedCluster {
  cib::Document document =
      cib::Document::parse(
          R"(<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"
           have-quorum="1" dc-uuid="1"><configuration><crm_config><cluster_property_set id="o">
           <nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
           <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>)" +
          address_xml("vip", own_ip) + address_xml("db-ip", foreign_ip) +
          R"(<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></resources><constraints/>
           <rsc_defaults/><tags/><acls/></configuration><status>
           <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
           <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>)")
          .value();
  edit::EditResult last;

  void commit(edit::EditResult change) {
    last = std::move(change);
    INFO(join_messages(last.errors, "\n").text());
    REQUIRE(last.errors.empty());
    auto applied = cib::apply(document, {last.operations, "", "", "", ownership_time.at});
    INFO((applied ? "" : applied.error().message));
    REQUIRE(applied);
    document = std::move(applied->document);
  }

  void change(const Request& request, KillAdvice kill_advice = KillAdvice::unknown) {
    const auto load_metadata = [](const edit::Agent&) -> Result<edit::AgentMetadata> {
      edit::AgentMetadata metadata;
      metadata.parameters.emplace_back().name = "ip";
      return metadata;
    };
    UnitSets sets;
    for (const auto* unit : {"app.service", "worker.service", "other.service"}) sets[unit].members = {unit};
    commit(add_service(document, request, load_metadata, {}, sets, ownership_time, kill_advice));
  }

  void add_app(bool everywhere) { change({.unit = "app", .vip = own_ip, .everywhere = everywhere}); }
  void set_everywhere(bool on) { change({.service = "app", .everywhere = on, .no_everywhere = !on}); }
  void remove_app() {
    edit::EditResult stop;
    stop.operations = stop_service(document, app());
    commit(std::move(stop));
    commit(deletion_of(document, app()));
  }

  /// Appends XML to a section, or to the element with this ID.
  void append(const std::string& parent, const std::string& text) const {
    auto element = document.section(parent) ? document.section(parent) : find(parent);
    REQUIRE(element.append_buffer(text.data(), text.size()));
  }

  /// Makes the service as releases 0.3.0 and 0.4.0 wrote it.
  void drop_record() const {
    const auto pair = find("app").child("meta_attributes").find_child_by_attribute("name", parts_attribute);
    REQUIRE(pair.parent().remove_child(pair));
  }

  [[nodiscard]] Service app() const { return find_service(document, "app").value(); }
  [[nodiscard]] pugi::xml_node find(const std::string& id) const {
    return document.configuration().find_node(
        [&](const pugi::xml_node& one) { return xml::attribute(one, "id") == id; });
  }
  [[nodiscard]] std::string attribute(const std::string& id, const char* name) const {
    return std::string(xml::attribute_or(find(id), name));
  }
  [[nodiscard]] std::string meta(const std::string& id, const char* name) const {
    return cib::ResourceView(find(id)).own_meta(name);
  }
  [[nodiscard]] bool has_said(const UserMessage& message) const {
    return std::ranges::count(last.warnings, message) + std::ranges::count(last.info, message) == 1;
  }
  [[nodiscard]] cib::Document settled() const {
    return forecast::predict(document, forecast::Conditions::of_file(ownership_time)).value().document;
  }
  [[nodiscard]] Names nodes_of(const std::string& id) const {
    const auto after = settled();
    Names nodes;
    for (const auto& instance : procedure::Observation(after, ownership_time).active(id))
      nodes.push_back(instance.node);
    return nodes;
  }
};

}  // namespace

TEST_CASE("service ownership: no colocation of the administrator adds an address or is changed") {
  OwnedCluster cluster;
  const bool everywhere = GENERATE(false, true), is_recorded = GENERATE(true, false);
  const std::string score = GENERATE("0", "50", "INFINITY");
  CAPTURE(everywhere, is_recorded, score);
  cluster.add_app(everywhere);
  if (!is_recorded) cluster.drop_record();
  const auto own = cluster.app().constraint_ids;
  CHECK(own.size() == (everywhere ? 2U : 0U));
  // These are the IDs and the attributes of `relevo constraint`.
  const auto *dependent = everywhere ? "db-ip" : "app-service", *primary = everywhere ? "app-clone" : "db-ip";
  const auto id = fmt::format("colocation-{}-{}-{}", dependent, primary, score);
  cluster.append("constraints",
                 fmt::format(R"(<rsc_colocation id="{0}" rsc="{1}" with-rsc="{2}" score="{3}"/><rsc_order first="{2}")"
                             R"( id="order-{2}-{1}" first-action="start" then="{1}" then-action="start"/>)",
                             id, dependent, primary, score));
  if (everywhere)
    cluster.append("constraints", R"(<rsc_colocation id="second" rsc="vip" with-rsc="app-clone" score="0"/>)");
  CHECK(cluster.app().definition.addresses == Names{own_ip});
  CHECK(cluster.app().constraint_ids == own);
  for (const auto* switched : {"0", "INFINITY"}) {
    set_clone_colocations(cluster.document, cluster.app(), switched);
    CHECK(cluster.attribute(id, "score") == score);
    CHECK(cluster.attribute("second", "score") == (everywhere ? "0" : ""));
  }
  cluster.change({.service = "app"});
  CHECK(
      (cluster.app().is_recorded && cluster.app().address_ids == Names{"vip"} && cluster.app().constraint_ids == own));
  cluster.remove_app();
  CHECK(cluster.has_said(lost::constraint_deleted(id, everywhere ? "app-clone" : "app-service")));
  CHECK(cluster.last.warnings.size() == (everywhere ? 3U : 2U));
}

TEST_CASE("service ownership: an address that the administrator adds to the group is not the service's") {
  OwnedCluster cluster;
  const bool everywhere = GENERATE(false, true), is_recorded = GENERATE(true, false);
  cluster.add_app(everywhere);
  auto group = cluster.find("app-service");
  if (is_recorded) {
    group.prepend_move(cluster.find("db-ip"));
  } else {
    cluster.drop_record();
    group.append_move(cluster.find("db-ip"));
  }
  CHECK(cluster.app().address_ids == Names{"vip"});
  cluster.change({.service = "app", .vip = "192.0.2.21"});
  CHECK(cluster.has_said(say::address_not_created(own_ip)));
  cluster.remove_app();
  CHECK(cluster.has_said(say::collection_stays("app-service", "db-ip")));
}

TEST_CASE("service ownership: the services of earlier releases are recognized, and so are their later changes") {
  OwnedCluster cluster;
  const bool everywhere = GENERATE(false, true), shares_address = GENERATE(false, true);
  if (shares_address) cluster.change({.unit = "other", .vip = own_ip});
  const Request request{.unit = "app", .gateway = "192.0.2.1", .vips = {own_ip, foreign_ip}, .everywhere = everywhere};
  cluster.change(request);
  const auto recorded = cluster.app();
  SECTION("without a list") {
    cluster.drop_record();
    cluster.change(request);
    CHECK(cluster.last.operations.empty());
  }
  SECTION("with a list that an update by release 0.4.0 has left incomplete") {
    xml::set_attribute(cluster.find("app-meta_attributes-relevo-service-parts"), "value", "app-service db-ip vip");
  }
  CHECK(cluster.app().address_ids == recorded.address_ids);
  CHECK(cluster.app().constraint_ids == recorded.constraint_ids);
  cluster.remove_app();
  CHECK(cluster.last.warnings.empty());
  CHECK(cluster.document.section("constraints").first_child().empty());
}

TEST_CASE("service ownership: a ban keeps the units off its node when the clone comes and goes") {
  OwnedCluster cluster;
  const bool everywhere = GENERATE(false, true), shares_address = GENERATE(false, true);
  const std::string ban =
      GENERATE(R"(<rsc_location id="ban" rsc="{}" node="n1" score="-INFINITY"/>)",
               R"(<rsc_location id="ban" rsc="{}"><rule id="r" score="-INFINITY">)"
               R"(<expression id="e" attribute="#uname" operation="eq" value="n1"/></rule></rsc_location>)",
               R"(<rsc_location id="ban" node="n1" score="-INFINITY"><resource_set id="s"><resource_ref id="db"/>)"
               R"(<resource_ref id="{}"/></resource_set></rsc_location>)");
  CAPTURE(everywhere, shares_address, ban);
  if (shares_address) cluster.append("resources", R"(<group id="addresses"/>)");
  if (shares_address) cluster.find("addresses").append_move(cluster.find("vip"));
  cluster.change({.name = "app", .units = {"worker", "app"}, .vips = {own_ip}, .everywhere = everywhere});
  cluster.append("constraints", fmt::format(fmt::runtime(ban), everywhere ? "app-clone" : "app-service"));
  for (const bool on : {!everywhere, everywhere}) {
    cluster.set_everywhere(on);
    CHECK(cluster.has_said(say::redirected("ban", on ? "app-clone" : "app-service", on ? "app-service" : "app-clone")));
    CHECK(cluster.last.warnings.empty());
    CHECK(cluster.nodes_of("app") == Names{"n2"});
  }
}

TEST_CASE("service ownership: the end of the clone redirects or names everything that refers to it") {
  OwnedCluster cluster;
  cluster.add_app(true);
  cluster.append("constraints", R"(
    <rsc_location id="cli-ban-app-clone-on-n2" rsc="app-clone" node="n2" score="-INFINITY"/>
    <rsc_location id="pattern" rsc-pattern="-clone$" node="n2" score="-5"/>
    <rsc_colocation id="near" rsc="db-ip" with-rsc="app-clone" score="INFINITY"/>
    <rsc_order id="before" first="db" then="app-clone"/><rsc_order id="cycle" first="app-clone" then="vip"/>
    <rsc_ticket id="ticket" rsc="app-clone" ticket="site"/>)");
  cluster.append("tags", R"(<tag id="web"><obj_ref id="app-clone"/></tag>)");
  cluster.append("acls", R"(<acl_role id="role"><acl_permission id="may" kind="write" reference="app-clone"/>
    <acl_permission id="path" kind="read" xpath="//*[@id='app-clone']"/></acl_role>)");
  cluster.append("app-clone-meta_attributes",
                 R"(<nvpair id="p1" name="priority" value="7"/><nvpair id="p2" name="clone-max" value="2"/>)");
  const bool has_foreign_member = GENERATE(false, true);
  if (has_foreign_member) cluster.find("app-service").append_move(cluster.find("db-ip"));
  cluster.set_everywhere(false);
  CHECK(!cluster.find("app-clone"));
  CHECK(cluster.attribute("cli-ban-app-service-on-n2", "rsc") == "app-service");
  CHECK(cluster.attribute("ticket", "rsc") == "app-service");
  CHECK(cluster.attribute("before", "then") == "app");
  CHECK(xml::child(cluster.find("web"), "obj_ref", "app-service"));
  CHECK(cluster.meta("app", "priority") == "7");
  CHECK(cluster.has_said(say::left_behind("pattern", "app-clone", "app-service")));
  CHECK(cluster.has_said(lost::constraint_deleted("cycle", "app-clone")));
  CHECK(cluster.has_said(lost::xpath_names_deleted("path", "app-clone")));
  CHECK(cluster.has_said(say::setting_deleted("clone-max", "app-clone")));
  CHECK(cluster.app().address_ids == Names{"vip"});
  CHECK(cluster.attribute("near", "with-rsc") == (has_foreign_member ? "" : "app-service"));
  CHECK(cluster.attribute("may", "reference") == (has_foreign_member ? "" : "app-service"));
  CHECK(cluster.has_said(lost::permission_deleted("may", "app-clone")) == has_foreign_member);
  CHECK(cluster.last.warnings.size() == (has_foreign_member ? 6U : 4U));
}

TEST_CASE("service ownership: a new clone takes over the restrictions of the group, and the rest is named") {
  OwnedCluster cluster;
  cluster.add_app(false);
  cluster.find("app-service").append_move(cluster.find("db-ip"));
  cluster.append("constraints", R"(<rsc_location id="likes" rsc="app-service" node="n2" score="50"/>
    <rsc_colocation id="near" rsc="app-service" with-rsc="db" score="INFINITY"/>
    <rsc_order id="before" first="db" then="app-service"/><rsc_ticket id="ticket" rsc="app-service" ticket="site"/>)");
  cluster.append("tags", R"(<tag id="web"><obj_ref id="app-service"/></tag>)");
  cluster.append("acls",
                 R"(<acl_role id="role"><acl_permission id="no" kind="deny" reference="app-service"/></acl_role>)");
  cluster.append("app-service-meta_attributes", R"(<nvpair id="p1" name="priority" value="7"/>)");
  cluster.set_everywhere(true);
  CHECK(cluster.attribute("likes", "rsc") == "app-service");
  CHECK(cluster.attribute("before", "then") == "app-clone");
  CHECK(cluster.attribute("ticket", "rsc") == "app-clone");
  CHECK((cluster.meta("app-clone", "priority") == "7" && cluster.meta("app-service", "priority") == "7"));
  for (const auto* id : {"near", "web", "no"})
    CHECK(cluster.has_said(say::left_behind(id, "app-service", "app-clone")));
  CHECK(cluster.has_said(say::member_stays("db-ip", "app-service", "app-clone")));
  CHECK(cluster.last.warnings.size() == 4);
}

TEST_CASE("service ownership: a clone with a member of the administrator remains, and no longer holds the address") {
  OwnedCluster cluster;
  cluster.change({.name = "app", .units = {"worker", "app"}, .vips = {own_ip}, .everywhere = true});
  cluster.find("app-units").append_move(cluster.find("db"));
  if (GENERATE(true, false))
    cluster.set_everywhere(false);
  else
    cluster.remove_app();
  CHECK(cluster.has_said(say::collection_stays("app-clone", "db")));
  CHECK((owner_of(cluster.find("app-clone")).empty() && owner_of(cluster.find("app-units")).empty()));
  CHECK(cluster.document.section("constraints").first_child().empty());
}

TEST_CASE("service ownership: a part that an update removes takes nothing with it silently") {
  OwnedCluster cluster;
  cluster.change({.name = "app", .gateway = "192.0.2.1", .units = {"worker", "app"}, .vips = {own_ip, "192.0.2.21"}});
  SECTION("a unit") {
    cluster.append("constraints", R"(<rsc_order id="before" first="db" then="app-worker"/><rsc_order id="chain">
      <resource_set id="s"><resource_ref id="db"/><resource_ref id="db-ip"/><resource_ref id="app-worker"/></resource_set>
      </rsc_order>)");
    cluster.append("tags", R"(<tag id="jobs"><obj_ref id="app-worker"/></tag>)");
    cluster.change({.service = "app", .remove_units = {"worker"}});
    CHECK(cluster.last.warnings ==
          std::vector{lost::constraint_deleted("before", "app-worker"), lost::removed_from_set("app-worker", "s"),
                      lost::removed_from_tag("app-worker", "jobs"), lost::tag_deleted("jobs")});
    CHECK(cluster.app().is_recorded);
  }
  SECTION("an address that remains") {
    cluster.append("constraints", R"(<rsc_colocation id="near" rsc="app-service" with-rsc="vip" score="50"/>
      <rsc_location id="mine" rsc="vip"><rule id="r" score="5">
      <expression id="e" attribute="app-gateway" operation="gt" value="0"/></rule></rsc_location>)");
    cluster.change({.service = "app", .remove_vips = {own_ip}});
    CHECK(cluster.has_said(say::address_not_created(own_ip)));
    CHECK((cluster.find("near") && cluster.app().definition.addresses == Names{"192.0.2.21"}));
    CHECK(cluster.attribute("mine", "rsc") == "vip");
    CHECK(cluster.attribute("location-app-gateway", "rsc") == "address-192.0.2.21");
  }
  SECTION("an address of two services") {
    cluster.change({.unit = "other", .vip = "192.0.2.21"});
    cluster.change({.service = "app", .remove_vips = {"192.0.2.21"}});
    CHECK(cluster.has_said(say::address_shared("192.0.2.21", "other")));
  }
  SECTION("the gateway check") {
    cluster.append("constraints", R"(<rsc_location id="likes" rsc="db"><rule id="r1" score="5">
      <expression id="e1" attribute="app-gateway" operation="gt" value="0"/></rule></rsc_location>
      <rsc_location id="ban" rsc="db"><rule id="r2" score="-INFINITY">
      <expression id="e2" attribute="app-gateway" operation="not_defined"/></rule></rsc_location>)");
    cluster.change({.service = "app", .gateway = "none"});
    CHECK(cluster.last.warnings ==
          std::vector{say::gateway_rule_stays("likes", "app-gateway"), lost::constraint_deleted("ban", "app-gateway")});
    CHECK((cluster.find("likes") && !cluster.find("location-app-gateway") && !cluster.find("app-gateway-clone")));
  }
}

TEST_CASE("service ownership: a group or a setting of the administrator is not the service's") {
  OwnedCluster cluster;
  SECTION("a group with the service's name outlasts the service") {
    cluster.append("resources", R"(<group id="app-service"/>)");
    cluster.find("app-service").append_move(cluster.find("vip"));
    cluster.add_app(false);
    cluster.change({.service = "app"});
    cluster.remove_app();
    CHECK(cluster.find("vip").parent() == cluster.find("app-service"));
  }
  SECTION("a new file system keeps requires=fencing") {
    cluster.add_app(false);
    cluster.append("app-meta_attributes", R"(<nvpair id="p1" name="requires" value="fencing"/>
      <nvpair id="p2" name="relevo-start-alone" value="true"/>)");
    cluster.change({.service = "app", .device = "/dev/sdb", .directory = "/srv/a", .fstype = "xfs"});
    CHECK(cluster.meta("app", "requires") == "fencing");
    CHECK(cluster.last.warnings == std::vector{say::exemption_deleted("relevo-start-alone", "app")});
  }
  SECTION("an address that has a constraint with the group stays outside it") {
    cluster.add_app(false);
    cluster.append("constraints", R"(<rsc_order id="before" first="db-ip" then="app-service"/>)");
    cluster.change({.service = "app", .add_vips = {foreign_ip}});
    CHECK(cluster.app().address_ids == Names{"vip", "db-ip"});
    CHECK(cluster.nodes_of("app") == cluster.nodes_of("db-ip"));
    CHECK(cluster.nodes_of("app").size() == 1);
  }
  SECTION("the patterns of local files change only on request") {
    cluster.change({.unit = "app", .vip = own_ip, .local_files = {"/a,/b"}});
    cluster.change({.service = "app", .add_units = {"worker"}});
    CHECK(cluster.meta("app-worker", local_files_meta) == "/a,/b");
    CHECK(cluster.app().definition.local_files == Names{"/a", "/b"});
  }
}

TEST_CASE("service: only a new service without data or a stop timeout is killed after a failed check") {
  OwnedCluster cluster;
  const auto delay = [&](const char* id = "app") { return cluster.meta(id, "relevo-kill-after"); };
  SECTION("an update never adds the delay") {
    cluster.change({.unit = "app", .vip = own_ip}, GENERATE(KillAdvice::unknown, KillAdvice::has_local_data));
    cluster.change({.service = "app", .add_units = {"worker"}}, KillAdvice::allowed);
    CHECK((delay() + delay("app-worker")).empty());
    return;
  }
  cluster.change({.unit = "app", .vip = own_ip}, KillAdvice::allowed);
  cluster.change({.service = "app", .add_units = {"worker"}});
  CHECK(delay() == "10s");
  CHECK(delay("app-worker") == "10s");
  SECTION("a stop timeout") { cluster.change({.service = "app", .stop_timeout = "5min"}); }
  SECTION("local files") { cluster.change({.service = "app", .local_files = {"/srv"}}); }
  SECTION("local data") { cluster.change({.service = "app"}, KillAdvice::has_local_data); }
  SECTION("a disk") { cluster.change({.service = "app", .device = "/dev/sdb", .directory = "/srv", .fstype = "ext4"}); }
  CHECK((delay() + delay("app-worker")).empty());
}

TEST_CASE("service: a node kills a unit only while its own health check has failed") {
  OwnedCluster cluster;
  cluster.change({.vip = own_ip, .name = "app", .tcp = "80", .units = {"app", "worker"}}, KillAdvice::allowed);
  const auto unit = [&](const char* name) {
    return unit_guard::configured_units(cluster.document, ownership_time).at(name);
  };
  const auto delay_on = [&](const char* node, const std::set<std::string>& passing = {}) {
    return unit_guard::kill_delay(cluster.document, ownership_time, unit("app.service"), node, passing);
  };
  CHECK(unit("app.service").next_unit == "worker.service");
  CHECK(unit("worker.service").next_unit.empty());
  CHECK_FALSE(delay_on("n1"));
  attributes::set_transient(cluster.document, "1", "fail-count-app-check#monitor_5000", "1");
  attributes::set_transient(cluster.document, "1", "last-failure-app-check#monitor_5000",
                            std::to_string(ownership_time.at.seconds));
  CHECK(delay_on("n1") == 10s);
  CHECK_FALSE(delay_on("n2"));
  CHECK_FALSE(delay_on("n1", {"app-check"}));
  SECTION("the nodes have found data") {
    attributes::set_transient(cluster.document, "2", takeover::record_attribute,
                              takeover::encode_data_paths({{"worker.service", "n2", "/srv/db", true}}, 4096));
  }
  SECTION("the administrator has declared data") {
    cluster.append(
        "app-worker",
        R"(<meta_attributes id="own"><nvpair id="own-p" name="relevo-local-files" value="/srv"/></meta_attributes>)");
  }
  SECTION("the administrator has added a file system") {
    cluster.append("app-service", R"(<primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"/>)");
  }
  CHECK_FALSE(delay_on("n1"));
}

TEST_CASE("service rules: a setting whose rule is false decides nothing") {
  OwnedCluster cluster;
  const auto* expression = GENERATE(only_dummies, only_long_ago);
  SECTION("the address follows the clone, and new resources start") {
    cluster.add_app(false);
    cluster.append(GENERATE("rsc_defaults", "app"), ruled_set(expression, "target-role", "Stopped"));
    cluster.change({.service = "app", .tcp = "80", .everywhere = true});
    CHECK(cluster.attribute("colocation-vip-app-clone-INFINITY", "score") == "INFINITY");
    CHECK(cluster.nodes_of("app-check").size() == 1);
  }
  SECTION("a start leaves a running service unchanged") {
    cluster.add_app(false);
    cluster.append("rsc_defaults", ruled_set(expression, "target-role", "Stopped"));
    const auto start = lifecycle({Action::start, "app"}, {}, Mode::preview);
    const auto step = start->next(cluster.settled(), forecast::Conditions::of_file(ownership_time), {});
    CHECK((step.kind == Step::Kind::done && step.edit.operations.empty()));
  }
  SECTION("the units do not lose their need for quorum") {
    cluster.append("vip", ruled_set(expression, "requires", "nothing"));
    cluster.add_app(false);
    CHECK(cluster.meta("app", "requires").empty());
  }
  SECTION("the group is sticky unless the default can apply to it at another time") {
    cluster.append("rsc_defaults", ruled_set(expression, "resource-stickiness", "100"));
    cluster.add_app(false);
    CHECK(cluster.meta("app-service", "resource-stickiness") == (expression == only_dummies ? "10" : ""));
  }
}

TEST_CASE("service rules: a rule that is true keeps the service stopped, and the update says how to start it") {
  OwnedCluster cluster;
  cluster.add_app(false);
  cluster.append("rsc_defaults",
                 ruled_set(R"(<rsc_expression id="ruled-e" class="systemd"/>)", "target-role", "Stopped"));
  cluster.set_everywhere(true);
  CHECK(cluster.has_said(say::clone_stopped("app")));
  CHECK((cluster.nodes_of("app").empty() && cluster.nodes_of("vip").size() == 1));
}

TEST_CASE("service restart: the preview stops and starts the units on every node") {
  OwnedCluster cluster;
  if (GENERATE(false, true)) cluster.change({.unit = "other", .vip = own_ip});
  cluster.add_app(true);
  const auto conditions = forecast::Conditions::of_file(ownership_time);
  const auto running = cluster.settled();
  const auto step = lifecycle({Action::restart, "app"}, {}, Mode::preview)->next(running, conditions, {});
  const auto effects = forecast::effects_in_sequence(running, step.previewed_commits, conditions).value();
  Names actions;
  for (const auto& change : effects.changes)
    if (change.resource.starts_with("app"))
      actions.push_back(change.to.empty() ? "stop " + change.from : "start " + change.to);
  const auto active = cluster.nodes_of("vip").at(0);
  const std::string standby = active == "n1" ? "n2" : "n1";
  CHECK(actions == Names{"stop " + standby, "start " + standby, "stop " + active, "start " + active});
  CHECK(xml::print(effects.outcome.document.section("constraints")) == xml::print(running.section("constraints")));
}

}  // namespace relevo::cli::service

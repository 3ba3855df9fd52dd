// Tests for the checks of a migration from Pacemaker and of its rollback. They must report each obstacle, and must
// pass a supported cluster.
#include <catch2/catch.hpp>

#include <algorithm>

#include "cli/import/pacemaker/checks.hpp"
#include "cli/import/pacemaker/placement.hpp"

using namespace relevo;
using namespace relevo::cli::migrate;

namespace {

constexpr LocalTime now{WallTime{1'800'000'000}, std::chrono::seconds(0)};

/// Returns a two-node CIB. `web_on` is the node on which `web` runs, "both", or empty if `web` is stopped.
cib::Document cluster(const std::string& options, const std::string& more = {}, const std::string& web_on = "nodo1") {
  std::string states;
  for (const std::string id : {"1", "2"}) {
    const auto name = "nodo" + id;
    const auto* rc = name == web_on || web_on == "both" ? "0" : "7";
    states += "<node_state id=\"" + id + "\" uname=\"" + name +
              "\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"><lrm id=\"" + id +
              "\"><lrm_resources><lrm_resource id=\"web\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\">"
              "<lrm_rsc_op id=\"web_last_0\" operation_key=\"web_monitor_0\" operation=\"monitor\" call-id=\"1\" "
              "rc-code=\"" +
              rc + "\" op-status=\"0\" interval=\"0\" transition-key=\"1:0:7:a\" transition-magic=\"0:" + rc +
              ";1:0:7:a\" exit-reason=\"\" "
              "op-digest=\"f2317cad3d54cec5d7d7aa7d0bf35cf8\"/></lrm_resource></lrm_resources></lrm></node_state>";
  }
  const auto text =
      "<cib epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\" have-quorum=\"1\" validate-with=\"pacemaker-3.9\">"
      "<configuration><crm_config><cluster_property_set id=\"o\">" +
      options +
      "</cluster_property_set></crm_config><nodes><node id=\"1\" uname=\"nodo1\"/><node id=\"2\" uname=\"nodo2\"/>"
      "</nodes><resources><primitive id=\"web\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>" +
      more + "</resources><constraints/></configuration><status>" + states + "</status></cib>";
  auto parsed = cib::Document::parse(text);
  if (!parsed) FAIL(parsed.error().message);
  return std::move(*parsed);
}

std::string option(const std::string& name, const std::string& value) {
  return "<nvpair id=\"o-" + name + "\" name=\"" + name + "\" value=\"" + value + "\"/>";
}

const std::string no_fencing = option("stonith-enabled", "false");

bool has(const Findings& findings, Severity grade, const std::string& part) {
  return std::any_of(findings.begin(), findings.end(), [&](const Finding& finding) {
    return finding.severity == grade && finding.message.text().find(part) != std::string::npos;
  });
}

constexpr const char* ring =
    "totem {\n version: 2\n cluster_name: c\n}\nnodelist {\n node {\n ring0_addr: 10.0.0.1\n name: nodo1\n nodeid: 1\n "
    "}\n node {\n ring0_addr: 10.0.0.2\n name: other\n nodeid: 2\n }\n}\nquorum {\n provider: corosync_votequorum\n}\n";

}  // namespace

TEST_CASE("migrate: the check fails if stonith-enabled is true or unset", "[migrate]") {
  for (const auto& options : {std::string(), option("stonith-enabled", "true")}) {
    const auto found = check_cib(cluster(options));
    CHECK(exit_code(found) == 2);
    CHECK(has(found, Severity::fail, "stonith-enabled"));
  }
  CHECK(exit_code(check_cib(cluster(no_fencing))) == 0);
}

TEST_CASE("migrate: an unused fence device is a warning, and a remote or guest node is a failure", "[migrate]") {
  const auto fence = cluster(no_fencing, "<primitive id=\"f\" class=\"stonith\" type=\"fence_ipmilan\"/>");
  CHECK(exit_code(check_cib(fence)) == 1);
  const auto remote = cluster(no_fencing, "<primitive id=\"r\" class=\"ocf\" provider=\"pacemaker\" type=\"remote\"/>");
  CHECK(has(check_cib(remote), Severity::fail, "r: "));
  const auto guest = cluster(no_fencing,
                             "<primitive id=\"g\" class=\"ocf\" provider=\"heartbeat\" type=\"VirtualDomain\">"
                             "<meta_attributes id=\"gm\"><nvpair id=\"gn\" name=\"remote-node\" value=\"x\"/>"
                             "</meta_attributes></primitive>");
  CHECK(has(check_cib(guest), Severity::fail, "g: "));
}

TEST_CASE("migrate: an ocf:pacemaker:Dummy resource needs an explicit state parameter", "[migrate]") {
  const std::string head = "<primitive id=\"d\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\">";
  CHECK(has(check_cib(cluster(no_fencing, head + "</primitive>")), Severity::fail, "d: "));
  const auto told = head +
                    "<instance_attributes id=\"da\"><nvpair id=\"ds\" name=\"state\" value=\"/x\"/>"
                    "</instance_attributes></primitive>";
  CHECK(exit_code(check_cib(cluster(no_fencing, told))) == 0);
}

TEST_CASE("migrate: a node must have the same name in corosync.conf and in the CIB", "[migrate]") {
  const auto config = config::parse_cluster_config(ring, "corosync.conf");
  REQUIRE(config);
  const auto found = check_corosync_conf(*config, "corosync.conf", cluster(no_fencing));
  CHECK(has(found, Severity::fail, "node 2 is named 'nodo2' in the CIB"));
  CHECK_FALSE(has(found, Severity::fail, "node 1"));
}

TEST_CASE("migrate: a node without a name in corosync.conf is online under its name in the CIB", "[migrate]") {
  const auto config = config::parse_cluster_config(ring, "corosync.conf");
  REQUIRE(config);
  CHECK(exit_code(check_members({"nodo1", "nodo2"}, *config, cluster(no_fencing))) == 0);
  CHECK(has(check_members({"nodo1"}, *config, cluster(no_fencing)), Severity::warn, "nodo2"));
}

TEST_CASE("migrate: only Pacemaker variables that have a value in the defaults file are reported", "[migrate]") {
  const auto found = check_defaults_file("/etc/default/pacemaker",
                                         "# PCMK_debug=no\nVALGRIND_OPTS=x\n\nPCMK_logfile=/x\n PCMK_node=\n");
  REQUIRE(found.size() == 1);
  CHECK(found[0].message.text().find("PCMK_logfile=/x") != std::string::npos);
}

TEST_CASE("migrate: a missing agent is reported once, even if several resources use it", "[migrate]") {
  const auto two = cluster(no_fencing, "<primitive id=\"b\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>");
  CHECK(exit_code(check_agents(two, [](const auto&...) { return true; })) == 0);
  const auto found = check_agents(two, [](const auto&...) { return false; });
  REQUIRE(found.size() == 1);
  CHECK(has(found, Severity::warn, "ocf:heartbeat:Dummy"));
}

TEST_CASE("migrate: the rollback check fails for a Relevo-only agent or a keyring", "[migrate]") {
  const auto config = config::parse_cluster_config(ring, "corosync.conf");
  REQUIRE(config);
  CHECK(exit_code(check_rollback(cluster(no_fencing), *config, "raw key")) == 0);
  const auto own = cluster(no_fencing, "<primitive id=\"t\" class=\"ocf\" provider=\"relevo\" type=\"tracker\"/>");
  CHECK(has(check_rollback(own, *config, "raw key"), Severity::fail, "ocf:relevo:tracker"));
  CHECK(has(check_rollback(cluster(no_fencing), *config, "relevo-keyring 1\n"), Severity::fail, "key"));
}

TEST_CASE("migrate: a node whose controller is offline does not count as online", "[migrate]") {
  auto document = cluster(no_fencing);
  CHECK(online_nodes(document, now) == std::set<std::string>{"nodo1", "nodo2"});
  document.section("status").first_child().attribute("crmd").set_value("offline");
  CHECK(online_nodes(document, now) == std::set<std::string>{"nodo2"});
}

TEST_CASE("migrate: a fence device that the new stack finds stopped does not block the migration", "[migrate]") {
  const auto with_device_on = [](const std::string& node) {
    auto text = cluster(no_fencing, {}, node).text();
    const std::string agent = R"(class="ocf" provider="heartbeat" type="Dummy")";
    for (auto at = text.find(agent); at != std::string::npos; at = text.find(agent))
      text.replace(at, agent.size(), R"(class="stonith" type="fence_sbd")");
    return cib::Document::parse(text).value();
  };
  CHECK(location_changes(with_device_on("nodo1"), with_device_on(""), now).empty());
}

TEST_CASE("migrate: actual and planned stops and moves of a resource are reported, but starts are not", "[migrate]") {
  const auto before = cluster(no_fencing);
  CHECK(location_changes(before, cluster(no_fencing), now).empty());
  CHECK(location_changes(before, cluster(no_fencing, {}, "both"), now).empty());
  CHECK(location_changes(cluster(no_fencing, {}, "both"), before, now).size() == 1);
  CHECK(location_changes(before, cluster(no_fencing, {}, "nodo2"), now).size() == 1);
  CHECK(location_changes(before, cluster(no_fencing, {}, ""), now).size() == 1);
  CHECK(location_changes(cluster(no_fencing, {}, ""), before, now).empty());
  CHECK(texts_of(disruptive_actions(cluster(no_fencing + option("maintenance-mode", "true")), now)) ==
        std::vector<std::string>());
  CHECK(disruptive_actions(cluster(no_fencing, {}, ""), now).empty());
  const auto standing = cluster(no_fencing + option("stop-all-resources", "true") + option("maintenance-mode", "true"));
  CHECK(disruptive_actions(standing, now).size() == 1);
}

TEST_CASE("migrate: the check fails for features that require Corosync or Pacemaker", "[migrate]") {
  const auto grade = [](const std::string& resources, const std::string& option = {}) {
    const auto document = cib::Document::parse(
        R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9"><configuration><crm_config>
           <cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/>)" +
        option + "</cluster_property_set></crm_config><nodes/><resources>" + resources +
        "</resources><constraints/></configuration><status/></cib>");
    return exit_code(check_cib(document.value()));
  };
  const auto with = [](const std::string& name, const std::string& value) {
    return R"(<instance_attributes id="i"><nvpair id="p" name=")" + name + R"(" value=")" + value +
           R"("/></instance_attributes>)";
  };
  const std::string file_system = R"(id="fs" class="ocf" provider="heartbeat" type="Filesystem")";
  CHECK(grade("<primitive " + file_system + ">" + with("fstype", "xfs") + "</primitive>") == 0);
  CHECK(grade("<primitive " + file_system + ">" + with("fstype", "gfs2") + "</primitive>") == 0);
  CHECK(grade(R"(<template id="t" class="ocf" provider="heartbeat" type="LVM-activate"/>)"
              R"(<primitive id="a" template="t">)" +
              with("vg_access_mode", "clvmd") + "</primitive>") == 2);
  CHECK(grade(R"(<group id="g">)" + with("password", "lrm://") + "<primitive " + file_system + "/></group>") == 0);
  CHECK(grade(R"(<clone id="c"><primitive id="d" class="ocf" provider="pacemaker" type="controld"/></clone>)") == 0);
  CHECK(grade(R"(<primitive id="f" class="stonith" type="fence_sbd"/>)") == 0);
  CHECK(grade("", R"(<nvpair id="w" name="stonith-watchdog-timeout" value="10s"/>)") == 0);
  CHECK(grade("", R"(<nvpair id="w" name="stonith-watchdog-timeout" value="0"/>)") == 0);
  CHECK(exit_code(check_host({"sshd", "clvmd"})) == 2);
  CHECK(check_host({"sshd", "lvmlockd"}).empty());
}

TEST_CASE("a migration needs DLM to be disabled in the CIB and stopped on the host") {
  const auto check = [](const std::string& role) {
    const auto clone =
        R"(<clone id="locking"><meta_attributes id="m">)" + option("target-role", role) +
        R"(</meta_attributes><primitive id="d" class="ocf" provider="pacemaker" type="controld"/></clone>)";
    return check_dlm_resources(cluster(no_fencing, clone), now, "pcs");
  };
  CHECK(check("Started").at(0).remedy.text().starts_with("run 'pcs resource disable locking --wait'"));
  CHECK(check("Stopped").empty());
  CHECK(has(check_dlm_host({}, {"data"}), Severity::fail, "data"));
  CHECK(has(check_dlm_host({"dlm_controld"}, {}), Severity::fail, "dlm_controld"));
  CHECK(check_dlm_host({"sshd"}, {}).empty());
}

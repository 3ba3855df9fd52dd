// Tests for the comparison of a standby with the active node, from the facts to the readiness and the doctor.
#include <catch2/catch.hpp>

#include "common/message/codes/comparison.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/doctor/host_comparison.hpp"
#include "resmgr/doctor/judge.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/model/comparison_attributes.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::doctor {
namespace {

using Catch::Contains;
using takeover::Verdict;

/// Two equal nodes, and the service `shop` with the resource `web`. The standby has passed its checks and a start.
struct ComparedPair {
  static constexpr std::int64_t day = 86400, today = 1'800'000'000;

  ComparedPair() {
    for (const auto* name : {"n1", "n2"}) {
      hosts[name].inventory = {{{"0.0.0.0", 0, "192.0.2.1", "eth0"}}, {}, {}, {{"shop", "101:101"}}};
      auto& web = hosts[name].resources["web"];
      web.is_complete = true;
      web.start.installed = {true, {}, {{"/etc/web/web.conf", {"digest-1"}}}};
      web.inventory = {
          true, {{"/opt/web/main.py", {"digest-2"}}}, {{"", "/tls/web.pem", "aa", today, today + 90 * day}}};
    }
  }

  [[nodiscard]] cib::Document document() const {
    std::string status;
    for (const std::string node : {"n1", "n2"})
      status += fmt::format(
          R"(<node_state id="{0}" uname="{0}" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="{0}"><lrm_resources><lrm_resource id="web" class="systemd" type="web"><lrm_rsc_op id="web_last_0"
operation="monitor" call-id="1" rc-code="{1}" op-status="0" interval="0" transition-key="1:1:7:x"
transition-magic="0:{1};1:1:7:x"/></lrm_resource></lrm_resources></lrm></node_state>)",
          node, node == active ? 0 : 7);
    auto result = cib::Document::parse(fmt::format(R"(<cib epoch="1" num_updates="0" admin_epoch="0" have-quorum="1"
validate-with="pacemaker-3.9" dc-uuid="n1"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="o1" name="stonith-enabled" value="false"/><nvpair id="o2" name="no-quorum-policy" value="ignore"/>
</cluster_property_set></crm_config><nodes><node id="n1" uname="n1"/><node id="n2" uname="n2"/></nodes><resources>
<primitive id="web" class="systemd" type="web"><meta_attributes id="m"><nvpair id="m1" name="relevo-service"
value="shop"/><nvpair id="m2" name="relevo-local-files" value="{}"/></meta_attributes></primitive></resources>
<constraints/></configuration><status>{}</status></cib>)",
                                                   patterns, status))
                      .value();
    const auto key = takeover::record_key(state_of(result), scheduler::ResourceIndex(0), scheduler::NodeIndex(0));
    takeover::Observations started;
    started.starts[key] = {takeover::StartState::started, today};
    const auto record = takeover::encode_record({{key, {.coverage = {takeover::check::installation}}}}, {}, started);
    for (const auto* node : {"n1", "n2"}) attributes::set_transient(result, node, takeover::record_attribute, record);
    for (const auto& [node, text] : published)
      attributes::set_transient(result, node, model::comparison_attribute, text);
    return result;
  }
  [[nodiscard]] scheduler::ClusterState state_of(const cib::Document& cib) const {
    return scheduler::read_cluster_state(cib, WallTime{now});
  }

  void publish() {
    const auto cib = document();
    const auto cluster = state_of(cib);
    for (const auto node : cluster.nodes.indexes())
      published[std::string(cluster.nodes[node].name)] =
          takeover::encode_comparison(compare_host(hosts, cluster, node), takeover::max_record_size);
  }
  [[nodiscard]] forecast::Readiness readiness() const {
    return forecast::assess(document(), forecast::Conditions::of_file({WallTime{now}, {}})).at(0);
  }
  [[nodiscard]] std::string reason() const { return readiness().noted_reason().text(); }
  [[nodiscard]] Finding finding(const char* check) const {
    Input input;
    input.hosts = hosts;
    input.cib = document();
    input.now.at = WallTime{now};
    const auto findings = judge(input, check);
    REQUIRE(findings.size() == 1);
    return findings[0];
  }
  ResourceFacts& standby() { return hosts["n2"].resources["web"]; }
  void remove_standby_routes() { hosts["n2"].inventory = HostInventory(); }

  Hosts hosts;
  std::string active = "n1", patterns;
  std::int64_t now = today;
  std::map<std::string, std::string> published;
};

TEST_CASE("a comparison survives its encoding with any path, and files are dropped first at the size limit") {
  using takeover::DifferenceKind;
  std::string path = "/";
  for (int byte = 1; byte < 256; ++byte) path += static_cast<char>(byte);
  takeover::Comparison comparison{
      {{"web", "/tls/a b", "aa", -5, 7}},
      {{DifferenceKind::file_extra, "web", "n1", path}, {DifferenceKind::route_missing, "", "n1", "::/0"}}};
  CHECK(takeover::decode_comparison(takeover::encode_comparison(comparison, 10'000)) == comparison);
  std::erase_if(comparison.differences, [](const auto& one) { return !one.has_path(); });
  const auto shortened = takeover::encode_comparison(comparison, 100);
  CHECK(takeover::decode_comparison(shortened) == takeover::Comparison{comparison.certificates, {}});
  CHECK(takeover::decode_comparison("x,1 d,99,a,b,c,, c,a,/b,c,1,x c,a,/%zz,c,1,2") == takeover::Comparison());
}

TEST_CASE_METHOD(ComparedPair, "equal nodes have no finding, and a repeated comparison publishes the same value") {
  publish();
  const auto before = published;
  now += day;
  publish();
  CHECK(published == before);
  CHECK(readiness().verdict == Verdict::ready);
  CHECK(readiness().comparison_notes.empty());
}

TEST_CASE_METHOD(ComparedPair,
                 "differing files are a note that names them and --local-files, and no digest is published") {
  standby().start.installed.files.clear();
  standby().inventory.named_files["/opt/web/main.py"] = {"digest-3"};
  publish();
  CHECK(readiness().verdict == Verdict::ready);
  CHECK(forecast::check_warnings({readiness()}).empty());
  CHECK_THAT(reason(), Contains("/etc/web/web.conf (missing on n2)") &&
                           Contains("relevo service update shop --local-files /opt/web/main.py"));
  CHECK_THAT(published["n2"], !Contains("digest"));
  patterns = "/etc/web,/opt/*";
  CHECK(readiness().comparison_notes.empty());
}

TEST_CASE_METHOD(ComparedPair, "the doctor reports a file that a unit names as a note, and a configuration file once") {
  SECTION("a file of the unit") {
    standby().inventory.named_files.clear();
    CHECK(finding("takeover.differences").is_note);
  }
  SECTION("a configuration file") {
    standby().start.installed.files.clear();
    CHECK(finding("takeover.differences").grade == Grade::warn);
  }
}

TEST_CASE_METHOD(ComparedPair, "a certificate gets a note and then expires without another comparison") {
  hosts["n1"].resources["web"].inventory.certificates[0] = {"", "/tls/web.pem", "bb", today, today + 3650 * day};
  publish();
  CHECK_THAT(reason(), Contains("the certificate /tls/web.pem differs between n2 and n1"));
  patterns = "/tls";
  const auto alert = [&] {
    return takeover::certificate_alert("n2", takeover::decode_comparison(published["n2"]), WallTime{now});
  };
  now = today + 75 * day;
  CHECK(readiness().comparison_notes.empty());
  CHECK(alert().empty());
  ++now;
  CHECK(alert() == "the certificate /tls/web.pem on n2 expires on 2027-04-15 08:00 UTC");
  CHECK(readiness().verdict == Verdict::ready);
  CHECK_THAT(reason(), Contains(alert()));
  CHECK(finding("takeover.certificates").is_note);
  now = today + 90 * day;
  CHECK(readiness().verdict == Verdict::unchecked);
  CHECK_FALSE(readiness().reason.find(msg::comparison::certificate_expired).empty());
  CHECK(finding("takeover.certificates").grade == Grade::warn);
}

TEST_CASE("the notice before an expiry is at most 30 days") {
  constexpr auto day = ComparedPair::day;
  const takeover::Comparison comparison{{{"web", "/a", "aa", 0, 3650 * day}}, {}};
  CHECK(takeover::certificate_alert("n1", comparison, WallTime{3620 * day}).empty());
  CHECK_FALSE(takeover::certificate_alert("n1", comparison, WallTime{3621 * day}).empty());
}

TEST_CASE_METHOD(ComparedPair, "a missing route gives unchecked, outlasts a failover, and ends with its repair") {
  remove_standby_routes();
  publish();
  CHECK(readiness().verdict == Verdict::unchecked);
  CHECK(finding("takeover.routes").grade == Grade::warn);
  active = "n2";
  publish();
  CHECK(readiness().verdict == Verdict::ready);
  CHECK_THAT(reason(), Contains("n2 has no IPv4 default route"));
  hosts["n2"].inventory = hosts["n1"].inventory;
  publish();
  CHECK(readiness().comparison_notes.empty());
}

TEST_CASE_METHOD(ComparedPair,
                 "a node that does not answer clears no finding, and only an earlier release causes no note") {
  standby().start.installed.files.clear();
  remove_standby_routes();
  publish();
  const auto before = published;
  hosts["n1"] = {};
  hosts["n1"].error = msg::doctor::request_invalid();
  publish();
  CHECK(published == before);
  hosts["n1"].error = msg::doctor::no_answer();
  publish();
  CHECK_THAT(reason(), Contains("could not compare") && Contains("web.conf") && Contains("default route"));
}

TEST_CASE_METHOD(ComparedPair, "the IDs of an account matter only with shared storage") {
  auto inventory = hosts["n2"].inventory.value_or(HostInventory());
  inventory.accounts["shop"] = "977:101";
  hosts["n2"].inventory = inventory;
  hosts["n1"].resources["web"].inventory.accounts = {"shop"};
  CHECK_FALSE(finding("takeover.owners").is_note);
  standby().inventory.awaits_file_system = true;
  CHECK(finding("takeover.owners").is_note);
  publish();
  CHECK(readiness().verdict == Verdict::ready);
  CHECK_THAT(reason(), Contains("user ID 977 and group ID 101 on n2, but user ID 101"));
}

}  // namespace
}  // namespace relevo::doctor

// The warnings about unsafe combinations of settings.
#include "common/message/codes/verify.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/explain/fencing_exemptions.hpp"
#include "resmgr/explain/verify.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;
using namespace std::chrono_literals;

namespace {

cib::Document with_property(const char* name, const char* value) {
  const auto document = cib::sample::document();
  return cib::sample::after(document, cib::edit::set_cluster_property(document, name, value));
}

/// Returns a CIB in which the group `g` has requires=nothing, and an address, a database and a service as members.
cib::Document with_exempt_group(const char* fencing) {
  const auto document = cib::sample::document(cib::sample::wrap(cib::sample::configuration(R"(<group id="g">
      <meta_attributes id="g-m"><nvpair id="g-r" name="requires" value="nothing"/></meta_attributes>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
      <primitive id="app" class="systemd" type="app"><meta_attributes id="app-m">
        <nvpair id="app-s" name="relevo-service" value="app"/></meta_attributes></primitive></group>)"),
                                                                ""));
  return cib::sample::after(document, cib::edit::set_cluster_property(document, "stonith-enabled", fencing));
}

}  // namespace

TEST_CASE("safety: no-quorum-policy=ignore is reported from three votes on", "[advice]") {
  const auto document = with_property("no-quorum-policy", "ignore");
  CHECK(explain::safety_warnings(document, std::nullopt).empty());
  CHECK(explain::safety_warnings(document, {{2, 3s}}).empty());
  CHECK_THAT(explain::safety_warnings(document, {{3, 3s}}).at(0).text(), Catch::Contains("unsafe with 3 votes"));
  CHECK(explain::safety_warnings(with_property("no-quorum-policy", "stop"), {{3, 3s}}).empty());
  const auto three = cib::sample::after(document, {{cib::Verb::create, "nodes", R"(<node id="3" uname="n3"/>)"}});
  CHECK(explain::safety_warnings(three, std::nullopt).size() == 1);
}

TEST_CASE("safety: fast timers are reported only with fencing", "[advice]") {
  CHECK_THAT(explain::safety_warnings(with_property("stonith-enabled", "true"), {{3, 20ms}}).at(0).text(),
             Catch::Contains("pauses for 20 ms"));
  CHECK(explain::safety_warnings(with_property("stonith-enabled", "false"), {{3, 20ms}}).empty());
}

TEST_CASE("safety: a storage fence device without unfencing is a warning that keeps the exit code", "[advice]") {
  auto document = cib::sample::document(
      cib::sample::wrap(cib::sample::configuration(R"(<primitive id="disk" class="stonith" type="fence_scsi"/>)"), ""));
  const auto unsafe_findings = [&] {
    auto findings = explain::verify(document.text(), {WallTime{1700000000}, std::chrono::seconds(0)});
    std::erase_if(findings, [](const auto& one) { return one.code != explain::FindingCode::unsafe; });
    return findings;
  };
  CHECK_THAT(unsafe_findings().at(0).message.text(), Catch::Contains("provides=unfencing"));
  CHECK(explain::exit_code(unsafe_findings()) == 0);
  document = cib::sample::after(document, cib::edit::set_meta_attribute(document, "disk", "provides", "unfencing"));
  CHECK(unsafe_findings().empty());
}

TEST_CASE("safety: a quorum or fencing property under a rule is reported", "[advice]") {
  const auto document = cib::Document::parse(
      R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9"><configuration><crm_config>
         <cluster_property_set id="o"><rule id="r" score="0"><date_expression id="d" operation="lt" end="2001-01-01"/></rule>
         <nvpair id="a" name="maintenance-mode" value="true"/><nvpair id="b" name="fencing-enabled" value="false"/>
         </cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>)");
  const auto warnings = explain::safety_warnings(document.value(), std::nullopt);
  REQUIRE(warnings.size() == 1);
  CHECK_THAT(warnings[0].text(), Catch::StartsWith("fencing-enabled is in a property set that has a rule"));
}

TEST_CASE("safety: with fencing, requires=nothing is reported unless the resource is an address", "[advice]") {
  const auto without = with_exempt_group("false"), with = with_exempt_group("true");
  const std::vector warning{msg::verify::not_protected_by_fencing("db", "db")};
  CHECK(explain::safety_warnings(without, std::nullopt).empty());
  CHECK(explain::safety_warnings(with, std::nullopt) == warning);
  CHECK(explain::new_exemption_warnings(without, with) == warning);
  CHECK(explain::new_exemption_warnings(with, with).empty());
}

TEST_CASE("safety: a change that sets requires=nothing for a service says that it has no effect", "[advice]") {
  const auto exempt = with_exempt_group("true");
  const auto before = cib::sample::after(exempt, cib::edit::set_meta_attribute(exempt, "app", "requires", "fencing"));
  CHECK(explain::new_exemption_warnings(before, exempt) == std::vector{msg::verify::service_exemption_ignored("app")});
}

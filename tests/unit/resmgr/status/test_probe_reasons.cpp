// The status says why a resource runs nowhere when its probe returned "not installed".
#include "resmgr/status/cluster_view.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;

TEST_CASE("view: the reason is shown for a group member that is not installed", "[view]") {
  const std::string reason = GENERATE("", "Setup problem: couldn't find command: modprobe");
  const auto status = fmt::format(
      R"(<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1">
           <lrm_resources><lrm_resource id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
             <lrm_rsc_op id="VIP_last_0" operation_key="VIP_monitor_0" operation="monitor" call-id="1" rc-code="5"
                         op-status="0" interval="0" transition-key="1:1:7:u" exit-reason="{}"/>
           </lrm_resource></lrm_resources></lrm></node_state></status>)",
      reason);
  const auto document = cib::sample::document(
      cib::sample::wrap(cib::sample::configuration("<group id=\"g\">" + cib::sample::primitive + "</group>"), status));
  const auto warnings = status::build(document, {}, {WallTime{1700000000}, std::chrono::seconds(0)}).value().warnings;
  const auto expected =
      fmt::format("VIP cannot run on n1: its agent reports '{}'", reason.empty() ? "not installed" : reason);
  CHECK(
      std::any_of(warnings.begin(), warnings.end(), [&](const auto& one) { return one.text().starts_with(expected); }));
}

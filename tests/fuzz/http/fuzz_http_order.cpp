// Fuzz target for the JSON body of a change request from the web UI. The request is evaluated against a small cluster.
// If it is accepted, the resulting CIB must be parsable. The input is also parsed as a token lifetime and as an
// Authorization header.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "cli/hostd/api/change_request.hpp"
#include "cli/hostd/api/routes.hpp"
#include "cli/hostd/daemon/api_tokens.hpp"

namespace {

using namespace relevo;
using namespace relevo::cli::hostd;

constexpr const char* small_cluster =
    R"(<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="3" admin_epoch="0"><configuration>
<crm_config/><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources>
<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="VIP-a">
<nvpair id="VIP-a-i" name="ip" value="10.0.0.1"/></instance_attributes></primitive>
<group id="g"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group></resources><constraints>
<rsc_location id="l" rsc="VIP" node="a" score="INFINITY"/></constraints></configuration><status/></cib>)";

void need(bool holds) {
  if (!holds) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const auto document = cib::Document::parse(small_cluster);
  need(document.has_value());
  const std::string text(reinterpret_cast<const char*>(data), size);
  if (const auto expiry = parse_token_expiry(text, {1})) need(expiry->seconds > 1 || text == "never");
  (void)bearer_of({"GET", "/", {{"authorization", text}}, "", {}});
  const auto json = api::read_body(text);
  const auto order = json ? api::parse_change_request(*json) : Result<api::ChangeRequest>(pass(json.error()));
  if (!order) return 0;
  (void)api::minimum_role(*order);
  const auto any_agent = [](const edit::Agent&) { return Result<edit::AgentMetadata>(edit::AgentMetadata{}); };
  const LocalTime now{{1766000100}, std::chrono::seconds(0)};
  const auto intention = api::plan_change(*order, *document, {forecast::Conditions::of_file(now), any_agent, {}, {}});
  if (intention) need(cib::Document::parse(intention->after.text()).has_value());
  return 0;
}

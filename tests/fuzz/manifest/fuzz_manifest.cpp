// Applies the input as a manifest. If it is accepted, a second apply and an export must find no difference, and the
// change must be revertible. The input is also read as each record that `relevo apply` stores in the CIB.
#include <cstdint>

#include "common/base/assert.hpp"
#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/state/ownership.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/state/rollback.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  using namespace relevo::manifest;
  const std::string input(data, data + size);
  static const auto cluster = cib::Document::parse(R"(<cib validate-with="pacemaker-3.9"><configuration>
    <nodes><node id="1" uname="node1"/></nodes><resources><primitive id="old" class="lsb" type="old">
    <meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes></primitive>
    </resources></configuration></cib>)");

  auto with_records = cluster->clone();
  for (const auto* id : {"relevo-apply-objects", "relevo-apply-rollback-0"}) write_record(with_records, id, id, input);
  (void)count_drifted(with_records);
  (void)next_rollback_step(with_records, {LocalTime({1000}, {})});

  ApplyOptions options{.prune = true, .force = true};
  options.load_secret = [](auto, const auto&, const auto&) { return Result<std::string>("lrm://1/x"); };
  const auto plan = plan_apply(*cluster, input, options);
  if (!plan) return 0;
  for (const auto& text : {input, export_manifest(plan->document)}) {
    const auto again = plan_apply(plan->document, text, options);
    RELEVO_ASSERT(again && again->differences.empty(), "a second apply differs: {}", text);
  }
  const auto reverted = revert(plan->document, changed_objects(*cluster, plan->document));
  RELEVO_ASSERT(reverted && export_manifest(*reverted) == export_manifest(*cluster), "the change cannot be reverted");
  return 0;
}

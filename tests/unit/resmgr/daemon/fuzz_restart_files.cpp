// Fuzz target: any bytes as the restart state, the record of a lone node, the verdicts on fence devices, the copies
// on absent nodes, an agent record, and the journal of active resources.
#include <cstdint>
#include <cstdlib>

#include "resmgr/controller/proofs/absent_copies.hpp"
#include "resmgr/controller/replica/device_trust.hpp"
#include "resmgr/daemon/actives_journal.hpp"
#include "resmgr/daemon/agent_records.hpp"
#include "resmgr/daemon/restart_files.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const BytesView bytes(data, size);
  (void)resmgr::parse_agent_record(as_text(bytes));
  (void)resmgr::decode_lone_record(bytes);
  (void)controller::DeviceTrust().merge_stored(std::string(as_text(bytes)));
  auto cib = cib::Document::parse(R"(<cib><configuration><crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
      <nodes><node id="2" uname="n2"/></nodes><resources/><constraints/></configuration><status/></cib>)");
  if (!cib) std::abort();
  (void)controller::AbsentCopies().restore(std::string(as_text(bytes)), *cib);
  resmgr::Actives actives;
  resmgr::replay_actives_journal(bytes, "", actives);
  if (const auto state = resmgr::decode_restart_state(bytes)) {
    const auto encoded = resmgr::encode(*state);
    const auto again = resmgr::decode_restart_state(encoded);
    if (!again || resmgr::encode(*again) != encoded) std::abort();
  }
  return 0;
}

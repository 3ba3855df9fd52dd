// Parses the input as a beacon, and as the file of `relevo run`. An accepted file must survive a round trip, and give a
// valid cluster.conf and CIB.
#include <cstdint>

#include "cli/plans/run/beacon.hpp"
#include "cli/plans/run/configuration.hpp"
#include "cli/plans/run/layout.hpp"
#include "common/base/assert.hpp"
#include "common/config/cluster_config.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  using namespace relevo::cli::run_file;
  if (const auto beacon = decode_beacon(std::string(data, data + size)))
    RELEVO_ASSERT(decode_beacon(encode(*beacon)) == beacon, "the round trip changes the beacon: {}", encode(*beacon));
  const auto file = parse(std::string(data, data + size), "");
  if (!file) return 0;
  const auto text = format(*file);
  const auto again = parse(text, "");
  RELEVO_ASSERT(again && *again == *file, "the round trip changes the file: {}", text);
  RELEVO_ASSERT(config::parse_cluster_config(cluster_conf_text(layout_of(*file), "", 0), "").has_value(),
                "invalid cluster.conf: {}", text);
  const auto host = [size](const Address&, const std::string&) { return edit::vip::HostFacts(nullptr, size % 2 == 0); };
  const auto document = first_cib({}, *file, host, {});
  RELEVO_ASSERT(document && agreed_text(*document) == shared_text(*file), "invalid CIB: {}", text);
  return 0;
}

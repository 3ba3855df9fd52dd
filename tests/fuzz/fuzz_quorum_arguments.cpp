// Parses each line as one argument of `quorum device add --force`.
// Accepted arguments must not change anything outside the device section.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "cli/commands/quorum/edits.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/quorum_device.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const std::string before = "quorum {\n    provider: corosync_votequorum\n}\n";
  const cli::cluster_admin::ParsedConfig file{{"fuzz", before}, *config::parse_sections(before, "fuzz")};
  const auto added = cli::quorum::with_new_device(file, split(std::string(data, data + size), '\n'), true);
  if (!added) return 0;
  if (const auto removed = config::remove_device(*added, "fuzz"); removed && *removed != before) std::abort();
  return 0;
}

// `relevo quorum device status`: the running daemon's words about the arbiter, laid out as corosync-qdevice-tool -s does.
#include <nlohmann/json.hpp>

#include "cli/commands/quorum/device.hpp"
#include "cli/commands/quorum/device_text.hpp"
#include "cli/commands/quorum/witness.hpp"
#include "cli/reports/cmap.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/admin/witness/state.hpp"

namespace relevo::cli::quorum {
namespace {

Result<DeviceFacts> ask(const std::string& root) {
  auto daemon = RingDaemon::connect(root);
  if (!daemon) return pass(daemon.error());
  const auto report = (*daemon)->report("status");
  if (!report) return pass(report.error());
  const auto keys = (*daemon)->report("cmap");
  if (!keys) return pass(keys.error());
  const auto entries = reports::read_cmap(*keys);
  if (!entries) return pass(entries.error());
  const auto value = [&](const char* key, const char* otherwise) {
    const auto found = entries->find(std::string("quorum.device.net.") + key);
    return found == entries->end() ? std::string(otherwise) : found->second.value;
  };
  return device_facts(*report, value("host", ""), value("port", "5403"), value("algorithm", "ffsplit"), value("tie_breaker", "lowest"));
}

int device_status(const Arguments& args) {
  if (witness_admin::read_state(io::find_root(args.value("root")))) return witness_status(args);
  const auto facts = ask(args.value("root"));
  if (!facts)
    return print_error(facts.error(), start_hint(facts.error()));
  if (args.has("json"))
    print_json(device_json(*facts));
  else
    fmt::print("{}", device_text(*facts));
  return exit_ok;
}

}  // namespace

Command device_status_command() {
  return Command("status", "Show the connection to the quorum device, and its vote", device_status,
                 Usage("[--json]", 0, 0,
                       "Show whether this node is connected to the quorum device (arbiter), and whether its partition "
                       "has the device's vote.\n\n"
                       "Example:\n"
                       "  relevo quorum device status",
                       {root_option,
                        {"--json", "Print the result as JSON"},
                        {"--full", "Ignored; accepted for compatibility with pcs"}}));
}

}  // namespace relevo::cli::quorum

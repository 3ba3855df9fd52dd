// Stops the daemons of this node, and reports the resources that delay the stop.
#include "cli/supervisor/stop.hpp"

#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/supervisor/supervisor.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {

std::string left_here(const io::Root& root) {
  io::ChildSpec spec;
  spec.program = io::installation().daemons + "/" + daemon_names[resmgrd];
  spec.arguments = {"--left"};
  if (!root.prefix.empty()) spec.arguments.insert(spec.arguments.end(), {"--root", root.prefix});
  spec.timeout = std::chrono::seconds(5);
  const auto result = io::run_and_wait(spec);
  return result.exit_code == 0 ? join(words(result.out), ", ") : std::string();
}

namespace {

/// Stopping may take as long as the slowest resource: whoever waits is told for what.
bool wait_for_end(const io::Root& root, const std::function<bool()>& is_over) {
  constexpr std::chrono::seconds a_while{15};
  const auto turns = (resmgr_stop_limit + membership_stop_limit + std::chrono::minutes(1)) / a_while;
  for (std::int64_t turn = 0; turn < turns; ++turn) {
    if (wait_until(is_over, a_while, std::chrono::milliseconds(20))) return true;
    if (const auto names = left_here(root); !names.empty())
      print_warning(msg::supervisor::resources_still_stopping(names));
  }
  return false;
}

}  // namespace

Status stop_local_resmgr(const io::Root& root) {
  print_on_interrupt(msg::supervisor::resmgr_stop_continues());
  return ServiceManager::select(root)->stop_resmgr(
      [&](const auto& has_stopped) { return wait_for_end(root, has_stopped); });
}

int stop_local_node(const io::Root& root, bool if_running) {
  print_on_interrupt(msg::supervisor::stop_continues());
  const auto stopped =
      ServiceManager::select(root)->stop([&](const auto& has_stopped) { return wait_for_end(root, has_stopped); });
  const bool was_not_running = !stopped && stopped.error().kind == ErrorKind::not_connected;
  if (!stopped && !(was_not_running && if_running)) return print_error(stopped.error());
  if (const auto names = left_here(root); !names.empty()) print_warning(msg::supervisor::resources_not_stopped(names));
  print_line("The cluster is stopped on this node");
  return exit_ok;
}

}  // namespace relevo::cli::supervisor

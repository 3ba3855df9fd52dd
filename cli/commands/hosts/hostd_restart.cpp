// Finds relevo-hostd processes that run a replaced program, restarts them through systemd, and verifies the result.
#include "cli/commands/hosts/hostd_restart.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "cli/hostd/client/client.hpp"
#include "cli/support/process.hpp"
#include "cli/support/replaced_program.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli::hosts {
namespace {

constexpr std::chrono::seconds restart_timeout{30};
constexpr std::chrono::milliseconds restart_poll{200};

/// Processes in other network namespaces belong to containers or labs, and are left out.
std::vector<pid_t> outdated_hostd_processes() {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const auto own_network = fs::read_symlink("/proc/self/ns/net", ignored);
  std::vector<pid_t> found;
  for (const auto& entry : fs::directory_iterator("/proc", ignored)) {
    const auto pid = static_cast<pid_t>(parse_int(entry.path().filename().string()).value_or(0));
    if (pid != 0 && trim(io::read_file(entry.path() / "comm", 64).value_or("")) == "relevo-hostd" &&
        fs::read_symlink(entry.path() / "ns/net", ignored) == own_network && runs_replaced_program(pid))
      found.push_back(pid);
  }
  return found;
}

/// A child of this command would be in the control group that the restart kills, so systemd runs a timer.
Result<std::string> schedule_restart() {
  return run_tool("systemd-run", {"--quiet", "--collect", "--on-active=2", "--timer-property=AccuracySec=100ms",
                                  "systemctl", "restart", "relevo-hostd"});
}

Status not_restarted(const UserMessage& where, const UserMessage& why) {
  return fail(msg::hosts::hostd_not_restarted(where, why));
}

}  // namespace

Status restart_outdated_hostd(const io::Root& root) {
  const auto outdated = root.prefix.empty() ? outdated_hostd_processes() : std::vector<pid_t>();
  if (outdated.empty()) return {};
  const bool is_parent = std::ranges::find(outdated, ::getppid()) != outdated.end();
  // Without systemd, the daemon must be restarted manually. A requesting host reports that it is outdated.
  if (!io::file_exists("/run/systemd/system"))
    return is_parent ? Status{} : not_restarted(msg::hosts::this_node(), msg::hosts::hostd_not_managed());
  const auto requested = is_parent ? schedule_restart() : run_tool("systemctl", {"restart", "relevo-hostd"});
  if (!requested) return not_restarted(msg::hosts::this_node(), requested.error().reason);
  const auto is_current = [&root] {
    return outdated_hostd_processes().empty() && hostd::client::request(root, hostd::ops.known_hosts).has_value();
  };
  if (is_parent || wait_until(is_current, restart_timeout, restart_poll)) return {};
  return not_restarted(msg::hosts::this_node(), msg::hosts::hostd_new_process_unreachable());
}

Status wait_for_current_hostd(const io::Root& root, const std::string& node) {
  bool has_answered = false;
  const auto is_current = [&] {
    // Errors are expected while the daemon on that node, or on this one, restarts.
    auto states = hostd::client::request(root, hostd::ops.node_states, {.hosts = {node}});
    has_answered = states && (*states)[node].status == 200;
    return has_answered && !(*states)[node].answer.outdated;
  };
  if (wait_until(is_current, restart_timeout, restart_poll)) return {};
  return not_restarted(verbatim(node), has_answered ? msg::hosts::hostd_outdated() : msg::hosts::hostd_unreachable());
}

}  // namespace relevo::cli::hosts

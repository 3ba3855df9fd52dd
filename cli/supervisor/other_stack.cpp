// Searches /proc for Corosync and Pacemaker. The state of systemd units would not do: Relevo may provide units with the
// same names, and some hosts have no systemd.
#include "cli/supervisor/other_stack.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {
namespace {

/// Returns false for a process in a nested PID namespace, such as a container. Its NSpid line has several pids.
bool is_in_host_namespace(const std::string& process) {
  const auto status = io::read_file(process + "/status");
  for (const auto& line : split(status.value_or(""), '\n'))
    if (line.starts_with("NSpid:")) return words(line).size() == 2;
  return false;
}

/// A process named `corosync` may be Relevo's own compatibility command, as in `corosync -v`.
bool is_own_tool(const std::string& process) {
  std::error_code error;
  return std::filesystem::read_symlink(process + "/exe", error) == io::installation().tool;
}

std::set<std::string> other_stack_daemons() {
  std::set<std::string> found;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", error)) {
    const auto process = entry.path().string();
    if (!parse_uint(entry.path().filename().string())) continue;
    const auto name = io::read_file(process + "/comm");
    if (!name || (trim(*name) != "corosync" && trim(*name) != "pacemakerd")) continue;
    if (is_in_host_namespace(process) && !is_own_tool(process)) found.emplace(trim(*name));
  }
  return found;
}

}  // namespace

Status check_no_other_stack() {
  const auto found = other_stack_daemons();
  if (found.empty()) return {};
  const auto programs =
      found.size() == 1 ? verbatim(*found.begin()) : msg::supervisor::two_programs(*found.begin(), *found.rbegin());
  return fail(ErrorKind::exists, msg::supervisor::other_stack_running(programs));
}

int check_other_stack_main(const std::vector<std::string>&) {
  const auto checked = check_no_other_stack();
  return checked ? exit_ok : print_error(checked.error());
}

}  // namespace relevo::cli::supervisor

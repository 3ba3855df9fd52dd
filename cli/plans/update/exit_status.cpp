// A status has the meaning of a package manager only if the command names that package manager.
#include "cli/plans/update/exit_status.hpp"

#include <algorithm>

#include "common/message/codes/update.hpp"

namespace relevo::cli::update {
namespace {

constexpr int zypper_locked = 7, zypper_updates_available = 100, zypper_security_updates_available = 101,
              zypper_reboot_needed = 102, zypper_restart_needed = 103, zypper_repository_skipped = 106,
              zypper_script_failed = 107, dnf_updates_available = 100, dnf_locked = 200;
/// zypper can update itself, then install a patch that needs a reboot, and then find nothing more to do.
constexpr int max_runs = 4;

/// Any word counts, because the program can follow a wrapper such as `env` or `timeout`.
bool has_word(const ProgramCall& call, std::initializer_list<std::string_view> names) {
  return std::ranges::any_of(call.words, [&](std::string_view word) {
    return std::ranges::count(names, word.substr(word.rfind('/') + 1)) != 0;
  });
}

bool is_zypper(const ProgramCall& call) { return has_word(call, {"zypper"}); }
bool is_dnf(const ProgramCall& call) { return has_word(call, {"dnf", "dnf5", "yum"}); }

/// Returns whether a status of zypper comes from the last call. Otherwise the shell may have skipped the later calls.
bool ends_with_zypper(const std::vector<ProgramCall>& calls) {
  const auto may_install = [](const ProgramCall& call) {
    return is_zypper(call) && !has_word(call, {"refresh", "ref"});
  };
  return is_zypper(calls.back()) &&
         (!calls.back().is_conditional || std::none_of(calls.begin(), calls.end() - 1, may_install));
}

/// Returns an empty message for a status that has no special meaning.
UserMessage explain_status(const std::vector<ProgramCall>& calls, int status) {
  const auto is_check = [](const ProgramCall& call) {
    return is_dnf(call) && has_word(call, {"check-update", "check-upgrade"});
  };
  if (status == dnf_updates_available && std::ranges::any_of(calls, is_check))
    return msg::update::updates_available("dnf check-update");
  if (status == dnf_locked && std::ranges::any_of(calls, is_dnf)) return msg::update::package_manager_locked("dnf");
  if (std::ranges::none_of(calls, is_zypper)) return {};
  switch (status) {
    case zypper_locked:
      return msg::update::package_manager_locked("zypper");
    case zypper_updates_available:
    case zypper_security_updates_available:
      return msg::update::updates_available("zypper patch-check");
    case zypper_reboot_needed:
    case zypper_restart_needed:
      return msg::update::zypper_never_finishes(max_runs);
    case zypper_repository_skipped:
      return msg::update::zypper_repository_skipped();
    case zypper_script_failed:
      return msg::update::zypper_script_failed();
    default:
      return {};
  }
}

}  // namespace

CommandOutcome judge_exit_status(const std::vector<ProgramCall>& calls, int status, int runs) {
  if (status == 0) return {};
  if ((status == zypper_reboot_needed || status == zypper_restart_needed) && std::ranges::any_of(calls, is_zypper)) {
    const bool needs_reboot = status == zypper_reboot_needed;
    if (needs_reboot && ends_with_zypper(calls)) return {.needs_reboot = true};
    // In the next run, zypper exits with 0 once it has nothing more to install, and the shell continues after it.
    if (runs < max_runs) return {.must_repeat = true, .needs_reboot = needs_reboot};
  }
  const auto cause = explain_status(calls, status);
  return {cause.empty() ? msg::update::command_failed(status) : msg::update::command_failed_because(status, cause)};
}

}  // namespace relevo::cli::update

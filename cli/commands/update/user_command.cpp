// Waits for other package managers, finishes an interrupted dpkg, and runs the command with default answers.
#include "cli/commands/update/user_command.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "cli/commands/update/local_state.hpp"
#include "cli/commands/update/restart_needs.hpp"
#include "cli/plans/update/exit_status.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/io/package_locks.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/update.hpp"
#include "common/script_scan/shell_syntax.hpp"

namespace relevo::cli::update {
namespace {

/// Adds a line of Relevo's own to the output of the command.
void add_note(Job& job, const std::string& line) {
  print_line(line);
  job.output.add(line);
  (void)save_job(job);
}

/// Copies the output to the journal and to the job. A daemon that the command starts can keep the pipe open, so the
/// exit of the shell also ends the copy.
void copy_output(int pipe, pid_t shell, Job& job) {
  constexpr std::size_t max_line = 500;
  std::string line;
  const auto end_line = [&] {
    if (line.empty()) return;
    print_line(line);
    job.output.add(std::exchange(line, ""));
  };
  std::array<char, 65536> buffer{};  // the capacity of a pipe, so one read after the exit gets the rest
  std::size_t saved_lines = 0;
  WallTime saved_at;
  for (bool is_running = true; is_running;) {
    is_running = identify(shell).has_value();
    pollfd readable{pipe, POLLIN, 0};
    const auto size = ::poll(&readable, 1, 200) > 0 ? ::read(pipe, buffer.data(), buffer.size()) : -1;
    if (size == 0) break;
    for (const char c : std::string_view(buffer.data(), size < 0 ? 0 : static_cast<std::size_t>(size))) {
      if (c != '\n' && c != '\r') line += c;
      if (c == '\n' || c == '\r' || line.size() >= max_line) end_line();
    }
    if (const auto now = io::local_now().at; now != saved_at && job.output.count != saved_lines && save_job(job)) {
      saved_at = now;
      saved_lines = job.output.count;
    }
  }
  end_line();
}

/// Returns the exit status.
Result<int> run_unattended(const std::string& command, const Run& run, Job& job) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return fail(msg::update::program_failed("sh", io::errno_text(errno)));
  io::Fd reader(ends[0]), writer(ends[1]);
  const std::map<std::string, std::string> environment{
      // debconf, ucf and needrestart then take their default answers. ucf keeps an edited file.
      {"DEBIAN_FRONTEND", "noninteractive"},
      // dpkg asks about an edited file by itself. The variable replaces dpkg's defaults, which are the first two flags.
      // An option --force-confnew in the command takes precedence.
      {"DPKG_FORCE", "security-mac,downgrade,confold"},
      // zypper otherwise fails at once if PackageKit or another zypper is running. dnf waits by default.
      {"ZYPP_LOCK_TIMEOUT", std::to_string(run.timeout)}};
  const auto shell =
      io::start_program({.path = "/bin/sh", .arguments = {"-c", "--", command}, .environment = environment},
                        {.descriptors = {io::null_device, writer.get(), writer.get()},
                         .close_other_descriptors = true,
                         .signals = io::SignalState::reset});
  if (!shell) return pass(shell.error());
  writer.reset();
  copy_output(reader.get(), *shell, job);
  return io::wait_for_exit(*shell);
}

/// apt-get and RPM fail at once if a daily job such as unattended-upgrades holds their lock. After the time limit, the
/// command runs nevertheless, because it may not need the lock.
Status wait_for_package_managers(const Run& run, Job& job) {
  const auto lock = io::held_package_lock();
  if (!lock) return {};
  add_note(job, msg::update::waiting_for_lock(*lock, run.timeout).text());
  // After a cancel, the node can leave standby, so the command must not start.
  const auto is_cancelled = [] { return load_run().value_or(Run{}).state == State::cancelled; };
  if (!wait_until([&] { return is_cancelled() || !io::held_package_lock(); }, std::chrono::seconds(run.timeout), 500ms))
    add_note(job, "Warning: " + msg::update::still_locked().text());
  return is_cancelled() ? fail(msg::update::cancelled()) : Status{};
}

/// apt-get refuses to run while the journal of dpkg has entries, whose names are numbers.
bool was_dpkg_interrupted() {
  std::error_code ignored;
  return std::ranges::any_of(
      std::filesystem::directory_iterator("/var/lib/dpkg/updates", ignored),
      [](const auto& entry) { return parse_uint(entry.path().filename().string()).has_value(); });
}

std::vector<ProgramCall> program_calls(const std::string& command) {
  std::vector<ProgramCall> calls;
  for (const auto& simple : script_scan::parse_shell(command)) {
    auto& call = calls.emplace_back(ProgramCall{.is_conditional = simple.is_conditional});
    for (const auto& word : simple.words) {
      auto& text = call.words.emplace_back();
      for (const auto& part : word) text += part.text;
    }
  }
  return calls;
}

void find_restart_needs(const Run& run, Job& job) {
  job.needs_reboot = job.needs_reboot || needs_reboot();
  const auto outdated = find_outdated_services();
  job.has_replaced_daemons = outdated.has_relevo_daemon;
  if (!outdated.others.empty() && !run.reboots(job))
    add_note(job,
             "Warning: " +
                 msg::update::services_outdated(join({outdated.others.begin(), outdated.others.end()}, ", ")).text());
}

}  // namespace

Status run_user_command(const Run& run, Job& job) {
  if (auto waited = wait_for_package_managers(run, job); !waited) return waited;
  if (was_dpkg_interrupted() && !io::held_package_lock()) {
    add_note(job, msg::update::finishing_dpkg().text());
    // This fails for a package that is only partly unpacked. It still clears the journal, so apt-get can repair that.
    (void)run_unattended("dpkg --configure -a", run, job);
  }
  const auto calls = program_calls(run.command);
  for (int runs = 1;; ++runs) {
    const auto status = run_unattended(run.command, run, job);
    if (!status) return pass(status.error());
    const auto outcome = judge_exit_status(calls, *status, runs);
    if (!outcome.error.empty()) return fail(outcome.error);
    job.needs_reboot = job.needs_reboot || outcome.needs_reboot;
    if (!outcome.must_repeat) break;
    add_note(job, msg::update::repeating_command(*status).text());
  }
  find_restart_needs(run, job);
  return {};
}

}  // namespace relevo::cli::update

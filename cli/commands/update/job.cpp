// Runs the administrator's command, the trial starts, the reboot or the restart of the daemons.
#include "cli/commands/update/job.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "cli/commands/update/local_state.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "cli/support/replaced_program.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/local_time.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/update.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::update {
namespace {

/// Unlike run_tool(), it has no time limit. The coordinator has one for each phase.
io::ChildResult run_to_end(const std::string& name, const Strings& arguments) {
  io::ChildSpec spec;
  spec.program = name == "relevo" ? io::installation().tool : find_tool(name).value_or(name);
  spec.arguments = arguments;
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C.UTF-8"}, {"HOME", "/root"}};
  spec.output_limit = 1U << 20;
  return io::run_and_wait(spec);
}

Status program_failure(const std::string& name, const Strings& arguments, const io::ChildResult& result) {
  return fail(msg::update::program_failed(name + " " + join(arguments, " "),
                                          result.started ? verbatim(trim(result.err)) : result.error));
}

Status run_checked(const std::string& name, const Strings& arguments) {
  const auto result = run_to_end(name, arguments);
  return result.exit_code == 0 ? Status{} : program_failure(name, arguments, result);
}

/// Debian creates /run/reboot-required for a new kernel only if unattended-upgrades is installed.
bool has_kernel_newer_than_boot() {
  struct sysinfo system{};
  ::sysinfo(&system);
  const auto booted = io::local_now().at.seconds - system.uptime;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator("/boot", ignored)) {
    const auto name = entry.path().filename().string();
    struct stat file{};
    if ((name.starts_with("vmlinu") || name.starts_with("Image")) && ::stat(entry.path().c_str(), &file) == 0 &&
        file.st_ctime > booted)
      return true;
  }
  return false;
}

bool needs_reboot() {
  return io::file_exists("/run/reboot-required") || io::file_exists("/run/reboot-needed") ||
         has_kernel_newer_than_boot() || run_to_end("needs-restarting", {"-r"}).exit_code == 1;
}

bool has_replaced_daemons() {
  const auto pids = words(run_tool("systemctl", {"show", "--value", "--property=MainPID", "relevo-membershipd",
                                                 "relevo-resmgrd", "relevo-hostd-helper"})
                              .value_or(""));
  return std::ranges::any_of(pids, [](const std::string& pid) {
    return runs_replaced_program(static_cast<pid_t>(parse_int(pid).value_or(0)));
  });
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

Status run_update_command(const std::string& command, Job& job) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return fail(msg::update::program_failed("sh", io::errno_text(errno)));
  io::Fd reader(ends[0]), writer(ends[1]);
  const auto shell = io::start_program(
      {.path = "/bin/sh", .arguments = {"-c", "--", command}, .environment = {{"DEBIAN_FRONTEND", "noninteractive"}}},
      {.descriptors = {io::null_device, writer.get(), writer.get()},
       .close_other_descriptors = true,
       .signals = io::SignalState::reset});
  if (!shell) return pass(shell.error());
  writer.reset();
  copy_output(reader.get(), *shell, job);
  if (const int code = io::wait_for_exit(*shell); code != 0) return fail(msg::update::command_failed(code));
  job.needs_reboot = needs_reboot();
  job.has_replaced_daemons = has_replaced_daemons();
  return {};
}

Status run_trials(const std::string& node, Job& job) {
  const Strings arguments{"drill", "--all", "--kind", "trial", "--to", node, "--json"};
  const auto result = run_to_end("relevo", arguments);
  const auto answer = resmgr::read_json(result.out);
  if (answer && answer->contains("trials") && hostd::decode_into(answer->at("trials"), job.trials)) return {};
  return program_failure("relevo", arguments, result);
}

Status start_daemons() { return run_checked("systemctl", {"start", "relevo-membershipd", "relevo-resmgrd"}); }

/// `cluster stop` releases DLM, and refuses if the stop would cost quorum or leave the watchdog armed.
Status stop_cluster_and(const Strings& systemctl_arguments) {
  if (auto stopped = run_checked("relevo", {"cluster", "stop"}); !stopped) return stopped;
  auto done = run_checked("systemctl", systemctl_arguments);
  if (!done) (void)start_daemons();
  return done;
}

Status execute(const Run& run, Job& job) {
  switch (job.kind) {
    case JobKind::trial:
      return run_trials(run.current, job);
    case JobKind::command:
      return run_update_command(run.command, job);
    case JobKind::reboot:
      return stop_cluster_and({"reboot"});
    case JobKind::restart_daemons:
      return stop_cluster_and({"restart", "relevo-hostd"}).and_then(start_daemons);
    case JobKind::start_daemons:
      return start_daemons();
    default:
      return fail(msg::update::release_too_old(run.current));
  }
}

}  // namespace

Status perform_job() {
  auto lock = lock_state();
  const auto run = lock ? load_run() : pass(lock.error());
  auto job = run ? load_job() : pass(run.error());
  if (!job) return pass(job.error());
  // A restart of the unit must not run the command again.
  if (job->id.empty() || job->state != JobState::ordered) return {};
  job->state = JobState::running;
  if (auto saved = save_job(*job); !saved) return saved;
  lock->reset();
  const auto done = execute(*run, *job);
  job->state = done ? JobState::succeeded : JobState::failed;
  if (!done) job->error = done.error().reason;
  const auto result_lock = lock_state();
  return save_job(*job);
}

}  // namespace relevo::cli::update

// Switching hosts on and off from outside. What the host does inside is guest.cpp.
#include "cli/lab/machine.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "cli/lab/booting.hpp"
#include "cli/lab/faults.hpp"
#include "cli/lab/guest.hpp"
#include "cli/lab/namespaces.hpp"
#include "cli/lab/network.hpp"
#include "cli/lab/power_switch.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/self.hpp"
#include "common/base/text.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

constexpr int report_fd = 3;  // where the keeper says "ready" or what went wrong

/// Everything that the pipe brings until it is closed, for at most 20 s.
Result<std::string> read_report(int fd) {
  std::string text;
  std::array<char, 1024> buffer{};
  pollfd ready{fd, POLLIN, 0};
  while (::poll(&ready, 1, 20000) > 0) {
    const auto n = ::read(fd, buffer.data(), buffer.size());
    if (n <= 0) return text;
    text.append(buffer.data(), static_cast<std::size_t>(n));
  }
  return fail(msg::lab::keeper_timed_out());
}

Status start_keeper(const Lab& lab, const Host& host) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return fail(msg::lab::pipe_failed(io::errno_text(errno)));
  const io::Fd reader(pipe[0]);
  io::Fd writer(pipe[1]);
  static_assert(report_fd == 3, "the pipe is the descriptor after the standard streams");
  const auto started =
      io::start_detached({.path = self_path(), .name = "relevo", .arguments = {"lab", "keeper", lab.name, host.name}},
                         {.descriptors = {io::null_device, io::null_device, io::null_device, writer.get()},
                          .close_other_descriptors = true,
                          .directory = "/"});
  if (!started) return fail(msg::lab::host_start_failed(host.name, started.error().reason));
  writer.reset();
  const auto report = read_report(reader.get());
  if (!report) return fail(msg::lab::host_start_failed(host.name, report.error().reason));
  if (*report == "ready") return {};
  return fail(msg::lab::host_start_failed(host.name, report->empty() ? msg::lab::keeper_exited() : verbatim(*report)));
}

void report_and_close(std::string_view text) {
  static_cast<void>(!::write(report_fd, text.data(), text.size()));
  ::close(report_fd);
}

}  // namespace

Status switch_on(const Lab& lab, const Host& host) {
  if (machine_of(lab, host)) return fail(ErrorKind::exists, msg::lab::host_already_on(host.name));
  unplug(lab, host);  // leftovers of a host that died by itself
  auto done = plug_in(lab, host);
  if (done) done = apply_faults(lab);
  if (done) done = start_keeper(lab, host);
  if (!done) unplug(lab, host);
  return done && boots_systemd(lab, host) ? wait_for_boot(lab, host) : done;
}

Status switch_off(const Lab& lab, const Host& host) {
  const auto machine = machine_of(lab, host);
  if (!machine) return fail(ErrorKind::not_found, msg::lab::host_already_off(host.name));
  cut_cables(lab, host);
  send_signal(machine->init, SIGKILL);
  const auto gone = [&] { return !is_alive(machine->init) && !is_alive(machine->keeper); };
  if (!wait_until(gone, std::chrono::seconds(10), std::chrono::milliseconds(1)))
    return fail(ErrorKind::timeout, msg::lab::power_off_timed_out(host.name));
  return {};
}

int keeper_main(const std::vector<std::string>& args) {
  if (args.size() != 2) return exit_usage;
  ::fcntl(report_fd, F_SETFD, FD_CLOEXEC);
  ::prctl(PR_SET_NAME, "relevo-keeper");
  const auto lab = load(args[0]);
  const auto host = lab ? find_host(*lab, args[1]) : Result<Host>(pass(lab.error()));
  if (!host) {
    report_and_close(host.error().message);
    return exit_failed;
  }
  const auto power = make_power_socket();
  const auto init = power ? start_guest(*lab, *host, power->get()) : Result<pid_t>(pass(power.error()));
  const auto first = init ? identify(*init) : std::nullopt;
  const auto self = identify(::getpid());
  if (!first || !self) {
    report_and_close(init ? msg::lab::init_exited().text() : init.error().message);
    return exit_failed;
  }
  if (auto saved = save_machine(*lab, *host, {*first, *self}); !saved) {
    report_and_close(saved.error().message);
    return exit_failed;
  }
  report_and_close("ready");
  serve_power_switch(*lab, *host, *power, *init);
  int status = 0;
  while (::waitpid(*init, &status, 0) < 0 && errno == EINTR) continue;
  // Also when the host ended itself (reboot, a fence agent's power-off): a dead host answers no packet.
  cut_cables(*lab, *host);
  unplug(*lab, *host);
  return exit_ok;
}

}  // namespace relevo::cli::lab

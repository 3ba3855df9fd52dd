// Switching hosts on and off from outside. What the host does inside is guest.cpp.
#include "cli/lab/machine.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

#include "cli/lab/background_command.hpp"
#include "cli/lab/booting.hpp"
#include "cli/lab/faults.hpp"
#include "cli/lab/guest.hpp"
#include "cli/lab/namespaces.hpp"
#include "cli/lab/network.hpp"
#include "cli/lab/power_switch.hpp"
#include "cli/lab/simulated_watchdog.hpp"
#include "cli/support/exit_codes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

Status start_keeper(const Lab& lab, const Host& host) {
  const auto started = start_background_command({"lab", "keeper", lab.name, host.name});
  return started ? Status{} : fail(msg::lab::host_start_failed(host.name, started.error().reason));
}

/// Serves the host's power switch and watchdog. Returns true if the watchdog has expired, and false if the host's init
/// process has exited.
bool serve_host(const Lab& lab, const Host& host, const io::Fd& power, SimulatedWatchdog& watchdog, pid_t init) {
  const io::Fd init_pidfd(static_cast<int>(::syscall(SYS_pidfd_open, init, 0)));
  while (init_pidfd.valid()) {
    // Only nodes listen on the socket. On other hosts, poll() would report the unconnected socket continuously.
    std::vector<pollfd> watched{{init_pidfd.get(), POLLIN, 0},
                                {host.role == Host::Role::node ? power.get() : -1, POLLIN, 0}};
    for (const int fd : watchdog.descriptors()) watched.push_back({fd, POLLIN, 0});
    if (::poll(watched.data(), watched.size(), watchdog.poll_timeout()) < 0) continue;
    if (watched[0].revents != 0) break;
    watchdog.serve();
    if (watchdog.has_expired()) return true;
    if (watched[1].revents != 0) serve_power_request(lab, host, power);
  }
  return false;
}

}  // namespace

Status switch_on(const Lab& lab, const Host& host) {
  if (machine_of(lab, host)) return fail(ErrorKind::exists, msg::lab::host_already_on(host.name));
  // The keeper of a host that has just reset itself may still be removing its network namespace.
  if (const auto previous = recorded_machine(lab.name, host.name))
    wait_until([&] { return !is_alive(previous->keeper); }, std::chrono::seconds(10));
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
  SimulatedWatchdog watchdog(*lab, *host);
  const auto init = power ? start_guest(*lab, *host, power->get(), watchdog) : Result<pid_t>(pass(power.error()));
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
  watchdog.attach(*init);
  report_and_close("ready");
  const bool has_expired = serve_host(*lab, *host, *power, watchdog, *init);
  if (has_expired) {
    ::kill(*init, SIGKILL);
    cut_cables(*lab, *host);
  }
  int status = 0;
  while (::waitpid(*init, &status, 0) < 0 && errno == EINTR) continue;
  // reboot(2) in a PID namespace reports a restart as SIGHUP. A node that fences itself uses that call.
  const bool is_reset = has_expired || (watchdog.exists() && WIFSIGNALED(status) && WTERMSIG(status) == SIGHUP);
  if (is_reset) record_reset(*lab, *host);
  // Also when the host ended itself (reboot, a fence agent's power-off): a dead host answers no packet.
  cut_cables(*lab, *host);
  unplug(*lab, *host);
  if (is_reset && !watchdog.stays_off()) power_on_in_background(*lab, *host);
  return exit_ok;
}

}  // namespace relevo::cli::lab

// The verbs power-off, power-on, pause and resume.
#include "cli/lab/power.hpp"

#include <algorithm>

#include "cli/lab/machine.hpp"
#include "cli/lab/processes.hpp"
#include "cli/lab/start_cluster.hpp"
#include "cli/lab/verb.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

using Words = std::vector<std::string>;

Result<Machine> running_machine(const Lab& lab, const Host& host) {
  if (auto machine = machine_of(lab, host)) return *machine;
  return fail(ErrorKind::not_found, msg::lab::host_off(host.name, lab.name));
}

/// One host named by the first word, under the lab's lock.
Command host_command(const char* name, const char* summary, Usage usage,
                     const std::function<Status(const Lab&, const Host&)>& work) {
  return lab_command(name, summary, std::move(usage), [work](const Lab& lab, const Words& words) -> Status {
    const auto host = find_host(lab, words[0]);
    if (!host) return pass(host.error());
    auto lock = Lock::take(lab.name, std::chrono::seconds(60));
    if (!lock) return pass(lock.error());
    return work(lab, *host);
  });
}

}  // namespace

bool is_paused(const Machine& machine) {
  const auto inmates = processes_of(machine.init);
  return !inmates.empty() &&
         std::all_of(inmates.begin(), inmates.end(), [](const auto& inmate) { return inmate.state == 'T'; });
}

CommandTable power_commands() {
  return {
      host_command("power-off", "Simulate a power failure of a host",
                   Usage("NODE", 1, 1,
                         "Simulate a power failure: disconnect a host and kill all its processes.\n\n"
                         "Example:\n"
                         "  relevo lab power-off nodo1"),
                   switch_off),
      host_command("power-on", "Power a host on",
                   Usage("NODE", 1, 1,
                         "Power a host on. The host keeps its files in /etc and /var.\n"
                         "If the host is a node, the cluster starts on it, unless the lab was created with --bare.\n\n"
                         "Example:\n"
                         "  relevo lab power-on nodo1"),
                   [](const Lab& lab, const Host& host) -> Status {
                     if (auto done = switch_on(lab, host); !done) return done;
                     if (lab.bare || host.role != Host::Role::node) return {};
                     return start_cluster_on(lab, host);
                   }),
      host_command("pause", "Suspend all processes of a host",
                   Usage("NODE", 1, 1,
                         "Suspend all processes of a host with SIGSTOP.\n"
                         "The host keeps its addresses and still responds to ping.\n\n"
                         "Example:\n"
                         "  relevo lab pause nodo1"),
                   [](const Lab& lab, const Host& host) -> Status {
                     const auto machine = running_machine(lab, host);
                     if (!machine) return pass(machine.error());
                     return stop_all(machine->init);
                   }),
      host_command("resume", "Resume the processes of a paused host",
                   Usage("NODE", 1, 1,
                         "Resume all processes of a paused host with SIGCONT.\n\n"
                         "Example:\n"
                         "  relevo lab resume nodo1"),
                   [](const Lab& lab, const Host& host) -> Status {
                     const auto machine = running_machine(lab, host);
                     if (!machine) return pass(machine.error());
                     continue_all(machine->init);
                     return {};
                   })};
}

}  // namespace relevo::cli::lab

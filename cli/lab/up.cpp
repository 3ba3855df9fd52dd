// `relevo lab up`: the order in which a lab is built, and its undoing when a step fails.
#include <sys/mount.h>
#include <sys/random.h>

#include <array>
#include <cerrno>

#include "cli/lab/interrupt.hpp"
#include "cli/lab/lifecycle.hpp"
#include "cli/lab/machine.hpp"
#include "cli/lab/network.hpp"
#include "cli/lab/shared_disks.hpp"
#include "cli/lab/start_cluster.hpp"
#include "cli/lab/store.hpp"
#include "cli/lab/verb.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

/// One tmpfs for the lab's records and disks: overlays can always be stacked on it, and it goes with one umount.
Status make_folder(const Lab& lab) {
  const auto folder = folder_of(lab.name);
  if (auto made = io::make_directories(folder, 0711); !made) return made;
  if (::mount("tmpfs", folder.c_str(), "tmpfs", MS_NODEV, "mode=0711") != 0)
    return fail(ErrorKind::permission, msg::general::context(folder, io::errno_text(errno)));
  return {};
}

Status make_key(const Lab& lab) {
  std::array<char, 256> key{};
  if (::getrandom(key.data(), key.size(), 0) != static_cast<ssize_t>(key.size()))
    return fail(msg::cli::random_bytes_failed(io::errno_text(errno)));
  return io::write_file_durably(folder_of(lab.name) + "/authkey", {key.data(), key.size()}, 0400);
}

Status build(Lab& lab, const std::function<void(const std::string&)>& tell) {
  if (auto done = make_folder(lab); !done) return done;
  if (auto done = save(lab); !done) return done;
  if (auto done = make_key(lab); !done) return done;
  if (auto done = build_switch(lab); !done) return done;
  if (auto done = create_shared_disks(lab); !done) return done;
  for (const auto& host : hosts_of(lab)) {
    if (auto done = switch_on(lab, host); !done) return done;
    tell(fmt::format("{:<7} {:<18} {}", host.name, namespace_of(lab, host), address_of(host, 0)));
    if (interrupted()) return fail(msg::lab::interrupted());
  }
  if (!lab.bare)
    if (auto done = start_cluster(lab, tell); !done) return done;
  if (interrupted()) return fail(msg::lab::interrupted());
  lab.ready = true;
  return save(lab);
}

Status check(const Lab& lab) {
  if (auto named = check_lab_name(lab.name); !named) return named;
  return check_vip(lab);
}

int run_up(const Arguments& args) {
  Lab lab;
  lab.name = lab_name(args);
  lab.nodes = args.number("nodes", lab.nodes);
  lab.links = args.number("links", lab.links);
  lab.vip = args.value("vip");
  lab.bare = args.has("bare");
  lab.systemd = args.has("systemd");
  lab.dns = args.has("dns");
  lab.disks = args.number("disk", lab.disks);
  if (args.has("watchdog")) lab.watchdog = args.number("watchdog", 1);
  if (lab.bare && !lab.vip.empty()) return print_usage_error(msg::lab::vip_needs_cluster());
  defer_interrupts();
  const auto up = bring_up(lab, [](const std::string& line) { print_line(line); });
  if (interrupted() && !up) return print_error(Error(msg::lab::creation_interrupted()));
  if (!up) return print_error(up.error());
  say("Lab '{}' is up. Try: relevo lab exec{} nodo1 -- {}", lab.name, lab.name == "lab" ? "" : " --name " + lab.name,
      lab.bare ? "ip address" : "relevo status");
  return exit_ok;
}

}  // namespace

Status bring_up(Lab lab, const std::function<void(const std::string&)>& tell) {
  if (auto checked = check(lab); !checked) return checked;
  if (auto rights = check_rights(); !rights) return rights;
  sweep();
  auto lock = Lock::take(lab.name, std::chrono::seconds(10));
  if (!lock) return pass(lock.error());
  // sweep() skips a lab whose lock is busy, so the remains of a killed command may still be here.
  if (!is_orphan(lab.name)) return fail(ErrorKind::exists, msg::lab::already_exists(lab.name));
  static_cast<void>(take_down(lab.name));  // namespaces whose records are gone
  auto built = build(lab, tell);
  if (!built) {
    static_cast<void>(take_down(lab.name));
    lock->remove();
  }
  return built;
}

Command up_command() {
  return Command(
      "up", "Create a simulated cluster and a client on this machine", run_up,
      Usage("[--nodes N] [--links N] [--vip ADDR/PREFIX] [--bare] [--dns] [--systemd] [--watchdog[=MIN]] [--disk N]", 0,
            0,
            "Create simulated nodes and a client on this machine, and start a cluster on the nodes.\n"
            "The nodes are named nodo1, nodo2, and so on. The lab does not change the network\n"
            "of this machine.\n\n"
            "Example:\n"
            "  relevo lab up --vip 172.31.0.100/16",
            {name_option,
             number_option("--nodes N", "Create N nodes (default: 3)", 1, max_nodes),
             number_option("--links N", "Connect the hosts with N separate networks (default: 1)", 1, max_lab_links),
             {"--vip ADDR/PREFIX", "Create a virtual IP resource named VIP"},
             {"--bare", "Create only the hosts, without configuring or starting a cluster"},
             {"--systemd", "Use systemd as the init system of each lab node, and install Relevo's unit files"},
             {"--dns", "Add a name server that resolves www.example.com to the virtual IP"},
             number_option("--watchdog[=N]",
                           "Add simulated watchdogs; --watchdog=N sets their minimum timeout to N seconds (default: 1)",
                           1, max_lab_watchdog_timeout),
             number_option("--disk N", "Attach N shared disks to the nodes (/dev/lab-disk1, /dev/lab-disk2, and so on)",
                           1, max_lab_disks)}));
}

}  // namespace relevo::cli::lab

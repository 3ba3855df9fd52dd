// The order matters: the mounts are made with full privileges, and the user namespace then locks them.
#include "cli/diagnosis/trial/sandbox/boot.hpp"

#include <sched.h>
#include <sys/prctl.h>

#include <algorithm>
#include <csignal>

#include "cli/admin/files/disk/installer.hpp"
#include "cli/admin/files/disk/reader.hpp"
#include "cli/diagnosis/trial/sandbox/file_systems.hpp"
#include "cli/diagnosis/trial/sandbox/network.hpp"
#include "cli/diagnosis/trial/sandbox/starts.hpp"
#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::cli::trial {
namespace {

/// Leaves only journald, the units of the order, and their own dependencies.
void configure_systemd(const Setup& setup, const Order& order) {
  const std::string units = "/etc/systemd/system/";
  for (const auto& entry : entries_of("/run/systemd"))
    if (entry.filename() != "system") setup.clear(entry);
  for (const auto* path : {"/run/log/journal", "/etc/fstab", "/etc/crypttab"}) setup.clear(path);
  // The host has reached these targets long ago.
  for (const auto& name : words("sysinit basic sockets timers paths slices swap cryptsetup local-fs local-fs-pre "
                                "remote-fs remote-fs-pre network network-pre network-online nss-lookup nss-user-lookup "
                                "time-set time-sync multi-user graphical getty")) {
    for (const auto* directory : {"/etc", "/run", "/lib", "/usr/lib", "/usr/local/lib"})
      for (const auto* suffix : {"wants", "requires", "d"})
        if (const auto path = fmt::format("{}/systemd/system/{}.target.{}", directory, name, suffix);
            io::file_exists(path))
          setup.clear(path);
    setup.put_file(units + name + ".target", "[Unit]\nDefaultDependencies=no\n");
  }
  for (const auto& name :
       words("networking NetworkManager NetworkManager-wait-online systemd-networkd systemd-networkd-wait-online "
             "systemd-remount-fs systemd-tmpfiles-setup relevo-resmgrd relevo-membershipd relevo-files@")) {
    setup.clear(units + name + ".service.d");
    setup.put_file(units + name + ".service",
                   "[Unit]\nDefaultDependencies=no\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=true\n");
  }
  setup.put_link(units + "systemd-journald-audit.socket", "/dev/null");
  setup.put_file("/etc/systemd/journald.conf.d/zz-relevo.conf",
                 "[Journal]\nStorage=volatile\nRuntimeMaxUse=16M\nReadKMsg=no\nForwardToSyslog=no\n");
  setup.put_file(units + "relevo-trial.target",
                 "[Unit]\nWants=systemd-journald.service systemd-journald-dev-log.socket dbus.socket basic.target "
                 "network.target\n");
  std::string references = "[Unit]\n";
  for (const auto& step : order.steps)
    for (const auto& unit : step.units) {
      // This drop-in is also the permission that the start guard requires.
      setup.put_file(unit_guard::drop_in_path(unit), unit.ends_with(".service") ? "[Service]\nRestart=no\n" : "");
      references += "Before=" + unit + "\n";
    }
  // systemd forgets the result of an inactive unit unless another unit refers to it.
  setup.put_file(units + "relevo-trial.target.d/units.conf",
                 references + "DefaultDependencies=no\nAfter=systemd-journald.service\n");
}

/// Installs the files of a sync in the overlays, as the host would install them.
void install_files(const Setup& setup, const Order& order) {
  if (order.files.scope.paths.empty()) return;
  const files::Installer installer("/run/relevo-trial-files", "/run/relevo-trial-files/saved", "trial");
  const auto installed = files::read_disk(order.files.scope)
                             .and_then([&](const auto& disk) { return installer.prepare(disk, order.files); })
                             .and_then([&](const auto&) { return installer.complete(); });
  if (!installed) setup.finish({Obstacle::no_isolation, installed.error().reason});
}

/// Every ID maps to itself, so the files keep their owners. The process loses all capabilities over the host.
void drop_privileges(const Setup& setup, const Order& order, int channel) {
  setup.require(::unshare(CLONE_NEWUSER) == 0, "user namespace");
  char byte = mapping_request;
  setup.require(::write(channel, &byte, 1) == 1 && ::read(channel, &byte, 1) == 1, "uid_map");
  // The kernel also charges these to root on the host, which has 128 instances by default.
  const auto instances = std::min<std::size_t>(32, 80 / order.overlap);
  setup.require(write_text("/proc/sys/user/max_inotify_instances", std::to_string(instances)) &&
                    write_text("/proc/sys/user/max_inotify_watches", std::to_string(4096 / order.overlap)),
                "inotify limits");
  setup.require(::unshare(CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWUTS) == 0, "network namespace");
}

Outcome observe(const Order& order, const FileSystems& files, const Network& network) {
  auto outcome = start_resources(order);
  network.add_findings(outcome);
  const auto unit = std::ranges::find_if(order.steps, [](const Step& step) { return !step.units.empty(); });
  if (const auto path = files.used_full_path(); !path.empty() && outcome.reason.empty() && unit != order.steps.end()) {
    outcome.reason = msg::trial::file_system_full(path);
    outcome.failed_resource = unit->resource;
  }
  if (const auto path = files.used_excluded_path(); !path.empty()) {
    outcome.obstacle = Obstacle::storage;
    outcome.reason = verbatim(path);
  }
  return outcome;
}

}  // namespace

void boot(const Order& order, const relevo::doctor::LocalMounts& mounts, const std::string& cgroup, int channel) {
  const Setup setup(channel);
  setup.require(::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0, "prctl");
  setup.require(write_text(cgroup + "/cgroup.procs", "0") && ::unshare(CLONE_NEWCGROUP) == 0, "cgroup namespace");
  Network network(setup);
  const FileSystems files(setup, mounts, order);
  install_files(setup, order);
  configure_systemd(setup, order);
  network.write_files(order.host_entries);
  files.apply_flags();
  drop_privileges(setup, order, channel);
  network.configure();

  // The observer still runs the host's program file. This keeps other processes from opening it through /proc.
  setup.require(::prctl(PR_SET_DUMPABLE, 0) == 0, "prctl");
  const auto observer = ::fork();
  setup.require(observer >= 0, "fork");
  if (observer == 0) setup.finish(observe(order, files, network));
  for (const auto* program : {"/usr/lib/systemd/systemd", "/lib/systemd/systemd"})
    io::exec_program({.path = program,
                      .arguments = {"--unit=relevo-trial.target", "--log-target=journal", "--show-status=no"},
                      .inherit_environment = false,
                      .environment = {{"container", "relevo-trial"}}});
  setup.finish({Obstacle::no_isolation, msg::trial::systemd_failed()});
}

}  // namespace relevo::cli::trial

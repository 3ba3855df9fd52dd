// The text of a host's own files.
#include "cli/lab/guest_files.hpp"

#include "cli/support/self.hpp"

namespace relevo::cli::lab {
namespace {

std::string hosts_file(const Lab& lab, const Host& self) {
  auto text = fmt::format("127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n");
  for (const auto& host : hosts_of(lab))
    text += fmt::format("{} {} {}\n", address_of(host, 0), full_name(host), host.name);
  // With a DNS host the service's name must come from it, as in the tutorial.
  if (!lab.dns) text += fmt::format("{} www.example.com www\n", vip_address(lab));
  if (self.role == Host::Role::node)
    for (std::uint32_t link = 1; link < lab.links; ++link)
      text += fmt::format("{} {}-link{}\n", address_of(self, link), self.name, link);
  return text;
}

std::string resolv_conf(const Lab& lab) {
  if (!lab.dns) return "# This lab has no name server. To add one, create the lab with 'relevo lab up --dns'.\n";
  return "search example.com\nnameserver 172.31.0.10\noptions timeout:1 attempts:2\n";
}

/// A substitute for systemctl. It handles only the cluster services, under their Relevo and their compatible names.
constexpr const char* systemctl = R"(#!/bin/sh
# This lab host does not run systemd. This substitute for systemctl handles only the cluster services.
set -f
verb= units= now= code=0
for word; do
  case $word in
    --now) now=yes ;;
    -*) ;;
    *) if [ "$verb" ]; then units="$units ${word%.service}"; else verb=$word; fi ;;
  esac
done
[ "$units" ] || { echo "This lab host does not run systemd. Specify a cluster service: corosync, pacemaker or pcsd." >&2; exit 1; }
for unit in $units; do
  case $unit in
    corosync | relevo-membershipd) program=relevo-membershipd ;;
    pacemaker | relevo-resmgrd) program=relevo-resmgrd ;;
    pcsd | relevo-hostd) program=relevo-hostd ;;
    *) echo "Unit $unit.service could not be found. This lab host has only the cluster services." >&2; exit 4 ;;
  esac
  pid=$(pidof $program) && state=active || state=inactive
  [ $program = relevo-hostd ] || [ -e /var/lib/relevo/enabled ] && boot=enabled || boot=disabled
  case $verb:$program:$state in
    status:*:active) printf '%s.service: %s\n     Active: active (running), process %s\n       Boot: %s\n' $unit $program "$pid" $boot ;;
    status:*) printf '%s.service: %s\n     Active: inactive (dead)\n       Boot: %s\n' $unit $program $boot; code=3 ;;
    is-active:*) echo $state; [ $state = active ] || code=3 ;;
    is-enabled:*) echo $boot; [ $boot = enabled ] || code=1 ;;
    start:*:active | enable:relevo-hostd:* | stop:*:inactive) ;;
    restart:relevo-hostd:*) kill $pid ;;  # relevo-keeper restarts it
    *:relevo-hostd:*) echo "Cannot $verb $unit: this service always runs on a lab host." >&2; code=1 ;;
    stop:*) relevo cluster stop --force >/dev/null || code=1 ;;
    start:* | enable:* | disable:*) relevo cluster $verb >/dev/null || code=1 ;;
    restart:*) relevo cluster stop --force >/dev/null; relevo cluster start >/dev/null || code=1 ;;
    *) echo "'systemctl $verb' requires a lab that was created with --systemd." >&2; exit 1 ;;
  esac
done
[ "$verb$now" != enableyes ] || "$0" start $units || code=1
[ "$verb$now" != disableyes ] || "$0" stop $units || code=1
exit $code
)";

}  // namespace

std::string cluster_conf(const Lab& lab) {
  auto text =
      fmt::format("totem {{\n    version: 2\n    cluster_name: cluster1\n    transport: {}\n}}\n\nnodelist {{\n",
                  lab.links == 1 ? "udp" : "knet");
  for (const auto& host : hosts_of(lab)) {
    if (host.role != Host::Role::node) continue;
    text += "    node {\n";
    for (std::uint32_t link = 0; link < lab.links; ++link)
      text += fmt::format("        ring{}_addr: {}\n", link, address_of(host, link));
    text += fmt::format("        name: {}\n        nodeid: {}\n    }}\n\n", full_name(host), host.number);
  }
  text += "}\n\nquorum {\n    provider: corosync_votequorum\n";
  if (lab.nodes == 2) text += "    two_node: 1\n";
  return text +
         "}\n\nlogging {\n    to_logfile: yes\n    logfile: /var/log/relevo/cluster.log\n"
         "    to_syslog: no\n    timestamp: on\n}\n";
}

std::vector<GuestFile> guest_files(const Lab& lab, const Host& host, const std::string& key) {
  std::vector<GuestFile> files = {{"/etc/hostname", full_name(host) + "\n", 0644},
                                  {"/etc/hosts", hosts_file(lab, host), 0644},
                                  {"/etc/resolv.conf", resolv_conf(lab), 0644}};
  if (host.role == Host::Role::node)
    files.push_back({std::string(guest_programs) + "/fence_relevo_lab",
                     fmt::format("#!/bin/sh\nexec '{}' lab fence-agent \"$@\"\n", self_path()), 0755});
  if (host.role == Host::Role::node && !lab.systemd)
    files.push_back({std::string(guest_programs) + "/systemctl", systemctl, 0755});
  if (host.role == Host::Role::node && !lab.bare) {
    files.push_back({"/etc/relevo/cluster.conf", cluster_conf(lab), 0644});
    files.push_back({"/etc/relevo/authkey", key, 0400});
  }
  return files;
}

}  // namespace relevo::cli::lab

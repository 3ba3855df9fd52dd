// Source: firewalld(1) and ufw-framework(8).
#include "cli/support/firewall.hpp"

#include <algorithm>

#include "cli/support/glob.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/firewall.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli {

Firewall local_firewall() {
  // systemd keeps this link while a unit is active. Without systemd, the daemon writes a PID file.
  const auto units = glob_paths("/run/systemd/units/invocation:firewall[d].service");
  if (!units.empty() || io::file_exists("/run/firewalld.pid"))
    return {Firewall::Kind::firewalld, io::file_exists("/usr/lib/firewalld/services/relevo.xml") ||
                                           io::file_exists("/etc/firewalld/services/relevo.xml")};
  const auto settings = split(io::read_file("/etc/ufw/ufw.conf", 1U << 16).value_or(""), '\n');
  if (std::ranges::count(settings, "ENABLED=yes") == 0) return {};
  return {Firewall::Kind::ufw, io::file_exists("/etc/ufw/applications.d/relevo")};
}

UserMessage firewall_hint(const UserMessage& error, const Firewall& firewall) {
  const auto udp = error.find(msg::hosts::udp_port);
  const auto number = parse_uint((udp.empty() ? error.find(msg::hostd::connect_failed) : udp).argument("port").text());
  if (!number) return {};
  const ListeningPort port{*number, !udp.empty()};
  if (firewall.kind != Firewall::Kind::none) return msg::firewall::open_port(firewall_command(firewall, port));
  return msg::firewall::open_port_in_either(firewall_command({Firewall::Kind::firewalld}, port),
                                            firewall_command({Firewall::Kind::ufw}, port));
}

}  // namespace relevo::cli

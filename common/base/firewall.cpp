// The profiles that these commands name are in packaging/firewall.
#include "common/base/firewall.hpp"

#include <fmt/format.h>

namespace relevo {

std::string firewall_command(const Firewall& firewall, ListeningPort port) {
  const bool is_in_profile = port.is_udp ? port.number >= 5405 && port.number <= 5412 : port.number == 2224;
  const bool uses_profile = firewall.has_profile && is_in_profile;
  const auto name = uses_profile ? "relevo" : fmt::format("{}/{}", port.number, port.is_udp ? "udp" : "tcp");
  if (firewall.kind == Firewall::Kind::firewalld)
    return fmt::format("firewall-cmd --permanent --add-{}={} && firewall-cmd --reload",
                       uses_profile ? "service" : "port", name);
  return firewall.kind == Firewall::Kind::ufw ? "ufw allow " + name : "";
}

}  // namespace relevo

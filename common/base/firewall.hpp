// The commands that open a port in firewalld or ufw.
#pragma once

#include <cstdint>
#include <string>

namespace relevo {

/// The firewall of a host. Hosts exchange the numbers of `kind`, so they must not change.
struct Firewall {
  enum class Kind : std::uint8_t { none = 0, firewalld = 1, ufw = 2 };
  Kind kind = Kind::none;
  bool has_profile = false;  ///< Relevo's service file or application profile is installed
};

/// A port that Relevo listens on.
struct ListeningPort {
  std::uint64_t number = 0;
  bool is_udp = false;
};

/// Returns the command that opens the port, or an empty string if there is no firewall.
/// For a default port, the command enables Relevo's profile, which also opens the other ports of a node.
[[nodiscard]] std::string firewall_command(const Firewall& firewall, ListeningPort port);

}  // namespace relevo

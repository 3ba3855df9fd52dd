// Translates the command of a vrrp_script into built-in checks, which need no program of the host.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/import/keepalived/commands/simulation.hpp"

namespace relevo::cli::keepalived {

/// The built-in checks for one command.
struct Translation {
  /// The command passes exactly if all of them pass. It is empty if no built-in checks have that meaning.
  std::vector<Probe> probes;
  /// The script also sends a request of `probes` to the virtual IP while its node holds it, as kubeadm's does.
  bool omits_virtual_ip_request = false;
  bool finds_itself = false;  ///< the pattern of pgrep matches the shell that runs the check
  bool operator==(const Translation&) const = default;
};

/// Translates a command for /bin/sh. `virtual_ips` has the addresses that the check guards, without prefix lengths.
[[nodiscard]] Translation translate_check(const std::string& command, const Words& virtual_ips,
                                          const ReadScript& read_script);

/// Returns the built-in check that is most similar to the first test in the command or in a script that it calls.
/// Returns nothing if it recognizes no test. The meaning can differ, so the result is only advice for the user.
[[nodiscard]] std::optional<Probe> closest_check(const std::string& command, const Words& virtual_ips,
                                                 const ReadScript& read_script);

}  // namespace relevo::cli::keepalived

// The status of the virtual IPs, as `relevo vip` shows it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/edit/vip/priorities.hpp"

namespace relevo::cli::reports {

/// The status of one virtual IP.
struct VipStatus {
  std::string address;                ///< the IP address, or the name of an imported instance that has only scripts
  std::string id, node, state;        ///< the resource ID, the active node (or empty), and the state
  std::int64_t since = 0;             ///< the time of the last start, in Unix seconds; 0 if unknown
  std::string unit_id{};              ///< the result of failover_unit_id(); equal for addresses that move together
  std::vector<std::string> checks{};  ///< the checks from `relevo vip check`, in display form
  std::vector<edit::vip::NodePriority> priorities{};
  std::string via{};                   ///< the parameter of that name
  std::optional<bool> is_confirmed{};  ///< whether the provider sends the traffic to `node`; set only with a hook
  std::string hook_error{};
};
/// Returns the status of all virtual IPs and of the imported instances without an address.
[[nodiscard]] std::vector<VipStatus> vip_statuses(session::Session& session);
/// Finds an address from the command line, which may have a prefix length and any valid notation.
/// Returns null if it is not a configured virtual IP.
[[nodiscard]] const VipStatus* find_address(const std::vector<VipStatus>& all, const std::string& input);

/// Returns the text output: each address with its node, followed by its checks or priorities.
/// `now` is in Unix seconds.
[[nodiscard]] std::vector<std::string> status_lines(const std::vector<VipStatus>& all, std::int64_t now);
/// Returns one element of the output of `relevo vip --json`.
[[nodiscard]] nlohmann::json to_json(const VipStatus& status);

/// Prints the status of all virtual IPs as text. Adds a warning if the cluster needs `relevo vip repair`.
void print_vip_status(session::Session& session);
/// Prints a warning if fencing is enabled without a fence device.
void warn_if_fencing_blocks(session::Session& session);

}  // namespace relevo::cli::reports

// The status of the virtual IPs, as `relevo vip` shows it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "cli/access/session.hpp"
#include "cli/vip/standing.hpp"

namespace relevo::cli::vip {

/// The status of one virtual IP.
struct Shared {
  std::string address;                ///< the IP address, or the name of an imported instance that has only scripts
  std::string id, server, state;      ///< the resource ID, the active node (or empty), and the state
  std::int64_t since = 0;             ///< the time of the last start, in Unix seconds; 0 if unknown
  std::string together{};             ///< the result of moving_id(); equal for addresses that move together
  std::vector<std::string> checks{};  ///< the checks from `relevo vip check`, in display form
  std::vector<Standing> standings{};
};
/// Returns the status of all IPaddr2 resources and of the imported instances without an address.
[[nodiscard]] std::vector<Shared> addresses_in(access::Session& session);
/// Finds an address from the command line, which may have a prefix length and any valid notation.
/// Returns null if it is not a configured virtual IP.
[[nodiscard]] const Shared* find_address(const std::vector<Shared>& all, const std::string& typed);

/// Returns the text output: each address with its node, followed by its checks or priorities.
/// `now` is in Unix seconds.
[[nodiscard]] std::vector<std::string> lines_of(const std::vector<Shared>& all, std::int64_t now);
/// Returns one element of the output of `relevo vip --json`.
[[nodiscard]] nlohmann::json to_json(const Shared& shared);

}  // namespace relevo::cli::vip

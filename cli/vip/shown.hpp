// The addresses that servers share, as `relevo vip` tells of them.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "cli/access/session.hpp"
#include "cli/vip/standing.hpp"

namespace relevo::cli::vip {

struct Shared {
  std::string address;  ///< or a name, where scripts bring one that the servers do not have themselves
  std::string id, server, state;
  std::int64_t since = 0;
  std::string together{};             ///< the same for addresses that move together
  std::vector<std::string> checks{};  ///< that 'relevo vip' was told, as they were typed
  std::vector<Standing> standings{};
};
[[nodiscard]] std::vector<Shared> addresses_in(access::Session& session);
/// The one that somebody has typed, with or without its length and in any spelling; null: it is not shared.
[[nodiscard]] const Shared* find_address(const std::vector<Shared>& all, const std::string& typed);

/// For people: who has it, then what there is to say about that. `now`: seconds since 1970.
[[nodiscard]] std::vector<std::string> lines_of(const std::vector<Shared>& all, std::int64_t now);
[[nodiscard]] nlohmann::json to_json(const Shared& shared);

}  // namespace relevo::cli::vip

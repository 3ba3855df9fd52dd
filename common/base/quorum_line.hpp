// Formats the membership and quorum state as one line. `systemctl status` shows this line for both daemons.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string>

#include "common/base/view.hpp"

namespace relevo {

/// Returns a line such as "ring 1.2a of nodes 1, 2; quorate: 2 of 2 expected votes, 2 needed".
inline std::string quorum_line(const QuorumView& view) {
  std::vector<std::uint32_t> members;
  members.reserve(view.members.size());
  for (const auto node : view.members) members.push_back(node.value);
  return fmt::format("ring {} of node{} {}; {}", to_string(view.ring), members.size() == 1 ? "" : "s",
                     fmt::join(members, ", "), view.reason);
}

}  // namespace relevo

// Formats the membership and quorum state as one line. `systemctl status` shows this line for both daemons.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string>

#include "common/base/view.hpp"
#include "common/message/codes/quorum.hpp"

namespace relevo {

/// Returns a line such as "ring ID 1.2a, nodes 1, 2; quorate: 2 of 2 expected votes, 2 needed".
inline std::string quorum_line(const QuorumView& view) {
  std::vector<std::uint32_t> members;
  members.reserve(view.members.size());
  for (const auto node : view.members) members.push_back(node.value);
  const auto ring = to_string(view.ring);
  const auto nodes = fmt::format("{}", fmt::join(members, ", "));
  const auto line = members.size() == 1 ? msg::quorum::status_one_node(ring, nodes, view.reason)
                                        : msg::quorum::status_nodes(ring, nodes, view.reason);
  return line.text();
}

}  // namespace relevo

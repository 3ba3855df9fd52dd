// Sending a resource somewhere, or away from somewhere, by a constraint that is easily found and taken away again.
// Ids and forms as crm_resource makes them: other programs look for them.
#pragma once

#include <chrono>
#include <string>

#include "cli/verbs/change.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::verbs {

/// Both names must be there: see lookup.hpp.
struct Placing {
  std::string resource, node;
  bool promoted = false;  ///< only the promoted role
  std::string until{};    ///< end_of(...); empty = until it is taken away
};

/// `2026-11-21 11:49:24Z`, the form of the end in a constraint.
[[nodiscard]] std::string end_of(WallTime now, std::chrono::milliseconds lifetime);

/// To the node. A ban from it, and where it was sent before, are forgotten.
[[nodiscard]] Change prefer(const Asked& asked, const Placing& placing);
/// Away from the node. Says in `warnings` what that means.
[[nodiscard]] Change ban(const Asked& asked, const Placing& placing);
/// Whether ban() has kept it from that node.
[[nodiscard]] bool is_banned(const cib::Document& document, const Placing& placing);

struct Release {
  std::string resource;
  std::string node{};         ///< only what concerns this node; empty = all
  bool promoted = false;      ///< only what concerns the promoted role
  bool only_expired = false;  ///< only what has ended by itself
  WallTime now{};
};
/// Takes away what the two made. `info` names each of them.
[[nodiscard]] Change release(const Asked& asked, const Release& wanted);

}  // namespace relevo::cli::verbs

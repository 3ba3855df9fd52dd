// keepalived's arithmetic of priorities, and who holds an address by it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/keepalived/values.hpp"
#include "common/base/address.hpp"

namespace relevo::cli::keepalived {

/// One check as it counts for one address on one server.
struct Part {
  CheckId check;
  Weight weight;
  Place at;  ///< where it is used
};

/// A server that may hold the address.
struct Candidate {
  std::string server;
  int base = 100;  ///< 255: ignores all weights
  bool nopreempt = false;
  Address source;  ///< decides between equals at the start
  std::vector<Part> parts;
};

/// What is wrong on one server.
struct Trouble {
  bool is_down = false;
  std::set<CheckId> failed;
  std::map<std::string, std::int64_t> numbers;  ///< in tracked files; others say 0
};

struct Standing {
  bool may_hold = true;
  int priority = 0;
  bool is_hurt = false;  ///< a check with points is in its worse state
};
[[nodiscard]] Standing standing(const Candidate& candidate, const Trouble& trouble);

/// The number that is published for the server: the highest holds the address. Nothing: it must not.
/// `checks_decide`: a failed check outweighs every priority.
[[nodiscard]] std::optional<int> published(const Candidate& candidate, const Trouble& trouble, bool checks_decide);

/// Which of two equal servers gets an address that neither has: that with the greater address of its own.
[[nodiscard]] bool wins_draw(const Candidate& one, const Candidate& other);

/// Position of the server that holds the address, when `holder` had it before. `troubles` are as many as candidates.
[[nodiscard]] std::optional<std::size_t> next_holder(const std::vector<Candidate>& candidates,
                                                     const std::vector<Trouble>& troubles,
                                                     std::optional<std::size_t> holder, bool checks_decide);

}  // namespace relevo::cli::keepalived

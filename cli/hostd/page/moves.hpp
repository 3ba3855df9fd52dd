// The journal tells what stopped and what started; people want to know what went where, and why. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "resmgr/journal/journal.hpp"

namespace relevo::cli::hostd::page {

struct Move {
  std::string resource, from, to;
  std::size_t start = 0;              ///< the journal's entry that ends it
  std::optional<std::size_t> stop{};  ///< the one that began it; nothing when its node was lost
  std::optional<std::size_t> cause{};
  std::string why{};        ///< in the words of the cause
  std::string why_there{};  ///< `n2 was the only one left`; empty: not known
  /// How long it was missing: from its failure, the death of its node or the beginning of its stop to the end of its
  /// start. 0: not known.
  std::int64_t out_ms = 0;
  bool is_typical = false;  ///< it waited for nothing but agents and fence devices: the next one will take as long
};

/// In their order. A resource that starts again where it was has not moved. `notice`: how long a node is dead before
/// anybody knows; the journal cannot say that.
[[nodiscard]] std::vector<Move> moves_in(const std::vector<journal::Entry>& past, Duration notice);

/// As the page gets it, without the resource.
[[nodiscard]] nlohmann::json move_json(const Move& move);

}  // namespace relevo::cli::hostd::page

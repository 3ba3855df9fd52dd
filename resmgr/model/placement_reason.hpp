// The reasons for which the scheduler chose a node for a start. The ID is sent with the start and stored in the event
// history, so it must never change. The message is only displayed.
#pragma once

#include <array>
#include <string_view>

#include "common/message/codes/model.hpp"

namespace relevo::model {

/// One placement reason.
struct PlacementReason {
  std::string_view id;
  MessageCode<1> message;  ///< its argument is the node's name
};

inline constexpr PlacementReason only_eligible{"only", msg::model::placed_only_eligible};
inline constexpr PlacementReason highest_score{"score", msg::model::placed_highest_score};
inline constexpr PlacementReason most_capacity{"capacity", msg::model::placed_most_capacity};
inline constexpr PlacementReason least_load{"load", msg::model::placed_least_load};
inline constexpr PlacementReason first_by_name{"name", msg::model::placed_first_by_name};
inline constexpr PlacementReason colocated{"with", msg::model::placed_colocated};
inline constexpr std::array placement_reasons{only_eligible, highest_score, most_capacity,
                                              least_load,    first_by_name, colocated};

/// The meta attribute of a start that holds the ID. Every release returns it with the result.
inline constexpr const char* placement_reason_attribute = "relevo_choice";

/// Returns why `node` was chosen, or an empty message for an ID that this release does not know.
[[nodiscard]] inline UserMessage placement_reason_message(std::string_view id, std::string_view node) {
  for (const auto& reason : placement_reasons)
    if (reason.id == id) return reason.message(node);
  return {};
}

}  // namespace relevo::model

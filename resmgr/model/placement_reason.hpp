// The reasons for which the scheduler chose a node for a start. The ID is sent with the start and stored in the event
// history, so it must never change. The text is only displayed.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace relevo::model {

/// One placement reason.
struct PlacementReason {
  std::string_view id;
  std::string_view text;  ///< the text that follows the node's name
};

inline constexpr PlacementReason only_eligible{"only", "was the only one left"};
inline constexpr PlacementReason highest_score{"score", "had the highest score"};
inline constexpr PlacementReason most_capacity{"capacity", "had the most free capacity"};
inline constexpr PlacementReason least_load{"load", "ran the fewest resources"};
inline constexpr PlacementReason first_by_name{"name", "was the first of equals"};
inline constexpr PlacementReason colocated{"with", "has what it must run with"};
inline constexpr std::array placement_reasons{only_eligible, highest_score, most_capacity,
                                              least_load,    first_by_name, colocated};

/// The meta attribute of a start that holds the ID. Every release returns it with the result.
inline constexpr const char* placement_reason_attribute = "relevo_choice";

/// Returns a sentence such as `n2 was the only one left`, or an empty string for an ID that this release does not know.
[[nodiscard]] inline std::string placement_reason_text(std::string_view id, std::string_view node) {
  for (const auto& reason : placement_reasons)
    if (reason.id == id) return std::string(node).append(" ").append(reason.text);
  return {};
}

}  // namespace relevo::model

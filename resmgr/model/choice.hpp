// The reasons for which the scheduler chose a node for a start. The ID is sent with the start and stored in the event
// history, so it must never change. The text is only displayed.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace relevo::model {

/// One placement reason.
struct Choice {
  std::string_view id;
  std::string_view words;  ///< the text that follows the node's name
};

inline constexpr Choice only_one_left{"only", "was the only one left"};
inline constexpr Choice highest_score{"score", "had the highest score"};
inline constexpr Choice most_room{"capacity", "had the most free capacity"};
inline constexpr Choice least_load{"load", "ran the fewest resources"};
inline constexpr Choice first_of_equals{"name", "was the first of equals"};
inline constexpr Choice with_leader{"with", "has what it must run with"};
inline constexpr std::array choices{only_one_left, highest_score, most_room, least_load, first_of_equals, with_leader};

/// The meta attribute of a start that holds the ID. Every release returns it with the result.
inline constexpr const char* choice_attribute = "relevo_choice";

/// Returns a sentence such as `n2 was the only one left`, or an empty string for an ID that this release does not know.
[[nodiscard]] inline std::string choice_text(std::string_view id, std::string_view node) {
  for (const auto& choice : choices)
    if (choice.id == id) return std::string(node).append(" ").append(choice.words);
  return {};
}

}  // namespace relevo::model

// Why a resource was started on one node and not on another. The id travels with the start and stays in the journal,
// so it is for ever; the words are for people.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace relevo::model {

struct Choice {
  std::string_view id;
  std::string_view words;  ///< they follow the node's name
};

inline constexpr Choice only_one_left{"only", "was the only one left"};
inline constexpr Choice highest_score{"score", "had the highest score"};
inline constexpr Choice most_room{"capacity", "had the most free capacity"};
inline constexpr Choice least_load{"load", "ran the fewest resources"};
inline constexpr Choice first_of_equals{"name", "was the first of equals"};
inline constexpr Choice with_leader{"with", "has what it must run with"};
inline constexpr std::array choices{only_one_left, highest_score, most_room, least_load, first_of_equals, with_leader};

/// The meta attribute of a start that holds the id. Every release gives it back with the result.
inline constexpr const char* choice_attribute = "relevo_choice";

/// `n2 was the only one left`. Empty for an id that this release does not know.
[[nodiscard]] inline std::string choice_text(std::string_view id, std::string_view node) {
  for (const auto& choice : choices)
    if (choice.id == id) return std::string(node).append(" ").append(choice.words);
  return {};
}

}  // namespace relevo::model

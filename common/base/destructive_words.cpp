// The lists of destructive and disruptive words.
#include "common/base/destructive_words.hpp"

#include <algorithm>

#include "common/base/text.hpp"

namespace relevo {
namespace {

std::string_view without_dashes(std::string_view name) {
  return name.substr(std::min(name.find_first_not_of('-'), name.size()));
}

bool is_among_words(std::string_view name, std::string_view list) { return std::ranges::count(words(list), name) != 0; }

}  // namespace

bool is_destructive_word(std::string_view name) {
  name = without_dashes(name);
  // The first list also matches longer names, such as `remove-guest` and `--delete-all`.
  return is_among_words(name.substr(0, name.find('-')), "delete destroy erase force kill purge remove") ||
         is_among_words(name,
                        "clearstate confirm deauth down end fence leave override overwrite prune reboot release "
                        "replace reset retire revoke rm unclone ungroup yes");
}

bool may_suggest(std::string_view typed, std::string_view name) {
  if (is_destructive_word(name)) return false;
  typed = without_dashes(typed);
  name = without_dashes(name);
  if (!is_among_words(name, "ban demote disable restart restore rollback standby stop unblock undo")) return true;
  return typed.starts_with(name.front()) &&
         (edit_distance(typed, name) <= 1 || std::ranges::is_permutation(typed, name));
}

}  // namespace relevo

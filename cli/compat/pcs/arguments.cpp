// Parses `name=value` operands.
#include "cli/compat/pcs/arguments.hpp"

#include <algorithm>

#include "common/message/codes/pcs.hpp"

namespace relevo::cli::pcs {

Result<std::vector<std::pair<std::string, std::string>>> parse_pairs(const std::vector<std::string>& words) {
  std::vector<std::pair<std::string, std::string>> pairs;
  for (const auto& word : words) {
    const auto equals = word.find('=');
    if (equals == std::string::npos) return fail(ErrorKind::invalid, msg::pcs::option_value_missing(word));
    if (equals == 0) return fail(ErrorKind::invalid, msg::pcs::option_name_missing(word));
    const auto name = word.substr(0, equals), value = word.substr(equals + 1);
    const auto same = std::find_if(pairs.begin(), pairs.end(), [&](const auto& pair) { return pair.first == name; });
    if (same == pairs.end())
      pairs.emplace_back(name, value);
    else if (same->second != value)
      return fail(ErrorKind::invalid, msg::pcs::duplicate_option(name, same->second, value));
  }
  return pairs;
}

}  // namespace relevo::cli::pcs

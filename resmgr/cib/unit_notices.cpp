// Selects the message for each word of the notice.
#include "resmgr/cib/unit_notices.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/unit_guard.hpp"

namespace relevo::cib {

std::vector<std::string> manual_copies(std::string_view value) {
  constexpr std::string_view copy = "copy=";
  const auto all = words(value);
  std::vector<std::string> units;
  for (const auto& word : all)
    if (word.starts_with(copy) && std::ranges::count(all, "override=" + word.substr(copy.size())) != 0)
      units.push_back(word.substr(copy.size()));
  return units;
}

void add_unit_notices(std::string_view node, std::string_view value, std::vector<UserMessage>& messages) {
  namespace text = msg::unit_guard;
  constexpr std::pair<std::string_view, MessageCode<2>> kinds[] = {{"override=", text::notice_override},
                                                                   {"permission=", text::notice_permission},
                                                                   {"copy=", text::notice_copy},
                                                                   {"upgrade=", text::notice_upgrade},
                                                                   {"failure=", text::notice_failure}};
  for (const auto& word : words(value))
    for (const auto& [prefix, message] : kinds)
      if (word.starts_with(prefix)) messages.push_back(message(node, word.substr(prefix.size())));
}

}  // namespace relevo::cib

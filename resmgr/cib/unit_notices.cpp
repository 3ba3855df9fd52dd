// Selects the message for each word of the notice.
#include "resmgr/cib/unit_notices.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/unit_guard.hpp"

namespace relevo::cib {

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

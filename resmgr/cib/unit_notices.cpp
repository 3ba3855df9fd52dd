// Selects the message for each word of the notice.
#include "resmgr/cib/unit_notices.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/unit_name.hpp"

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

std::vector<std::string> resources_of_manual_copies(const Document& document, std::string_view value) {
  const auto units = manual_copies(value);
  std::vector<std::string> ids;
  if (units.empty()) return ids;
  for (const auto& found : document.section("resources").select_nodes(".//primitive")) {
    const auto primitive = found.node();
    const ResourceView resource(primitive);
    if (!model::agent_class(resource.agent_class()).uses_systemd ||
        std::ranges::count(units, model::full_unit_name(resource.type())) == 0)
      continue;
    const bool is_in_group = std::string_view(primitive.parent().name()) == "group";
    for (const auto& member : primitive.parent().children("primitive"))
      if (is_in_group || member == primitive) ids.emplace_back(xml::attribute_or(member, "id"));
  }
  return ids;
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

// What of a rule nobody can read, for those who write rules. Not whether it holds: the scheduler asks that.
#pragma once

#include <string_view>
#include <unordered_map>
#include <vector>

#include <pugixml.hpp>

#include "common/message/message.hpp"

namespace relevo::rules {

/// The rules of a document by their ids: read once, asked for every `id-ref`. The document outlives it and does not change.
class RuleIds {
 public:
  explicit RuleIds(const pugi::xml_node& document);
  /// Empty when there is none.
  [[nodiscard]] pugi::xml_node find(std::string_view id) const;

 private:
  std::unordered_map<std::string_view, pugi::xml_node> rules_;
};

/// A message for each part of a `<rule>` that can never hold because it cannot be read (a date, a number, an interval,
/// an id-ref that leads nowhere or back), with the element's path. Rules inside it included; a rule that is only
/// referred to is not looked into.
[[nodiscard]] std::vector<UserMessage> unreadable(const pugi::xml_node& rule, const RuleIds& ids);

}  // namespace relevo::rules

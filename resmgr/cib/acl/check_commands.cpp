// Lists every place from which a check command can come, including references with id-ref.
#include "resmgr/cib/acl/check_commands.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/xml/tree.hpp"

namespace relevo::cib::acl {
namespace {

/// Returns the path and the command of each pair that sets a command, and of each reference to a set with such a pair.
/// A reference can lead to any element, so the whole configuration is searched.
/// A longer name counts too, because `NAME=TEXT` would set the same environment variable of an agent.
std::set<std::pair<std::string, std::string>> check_commands_in(const pugi::xml_node& root, std::string_view name) {
  std::multimap<std::string_view, pugi::xml_node> by_id;
  std::vector<pugi::xml_node> elements{root.child("configuration")};
  bool has_command = false;
  for (std::size_t i = 0; i < elements.size(); ++i) {
    const auto element = elements[i];
    has_command |= xml::attribute_or(element, "name").starts_with(name);
    elements.insert(elements.end(), element.begin(), element.end());
  }
  if (!has_command) return {};
  for (const auto& element : elements)
    if (const auto id = xml::attribute(element, "id")) by_id.emplace(*id, element);
  const auto targets_of = [&](const pugi::xml_node& element) {
    const auto reference = xml::attribute(element, "id-ref");
    if (!reference) return std::vector{element};
    std::vector<pugi::xml_node> targets;
    for (auto [at, end] = by_id.equal_range(*reference); at != end; ++at) targets.push_back(at->second);
    return targets;
  };
  std::set<std::pair<std::string, std::string>> commands;
  const auto add = [&](const pugi::xml_node& place, const pugi::xml_node& pair) {
    // A reference to a pair takes its value, and can give it another name.
    for (const auto& target : targets_of(pair))
      if (xml::attribute_or(xml::attribute(pair, "name") ? pair : target, "name").starts_with(name))
        commands.emplace(xml::path_of(place), xml::attribute_or(target, "value"));
  };
  for (const auto& element : elements) {
    add(element, element);
    if (!xml::attribute(element, "id-ref")) continue;
    for (const auto& set : targets_of(element))
      for (const auto& pair : set.children("nvpair")) add(element, pair);
  }
  return commands;
}

}  // namespace

bool sets_check_command(const pugi::xml_node& before, const pugi::xml_node& after, std::string_view name) {
  const auto commands = check_commands_in(after, name);
  return !commands.empty() && !std::ranges::includes(check_commands_in(before, name), commands);
}

}  // namespace relevo::cib::acl

// Orders attribute sets by precedence, follows their references, and looks up values in them.
#include "resmgr/rules/attribute_reader.hpp"

#include <algorithm>
#include <functional>

#include "common/xml/tree.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::rules {
namespace {

/// Returns the precedence of an attribute set. The set with the higher value wins.
int rank_of_set(const pugi::xml_node& set) {
  // The command line tools write to this set, so it overrides all others.
  if (xml::attribute_or(set, "id") == "cib-bootstrap-options") return model::Score::infinity + 1;
  return model::parse_score(xml::attribute_or(set, "score", "0")).value_or(model::Score(0)).value;
}

/// Returns what `content_of` gives for each set of the owners, by precedence. It omits a set by returning no node.
template <class ContentOf>
std::vector<pugi::xml_node> sets_by_precedence(AttributeReader::Owners owners, std::string_view set_name,
                                               const ContentOf& content_of) {
  std::vector<pugi::xml_node> sets;
  for (const auto& owner : owners)
    for (auto child = owner.last_child(); child; child = child.previous_sibling())
      if (child.name() == set_name)
        if (const pugi::xml_node set = content_of(child)) sets.push_back(set);
  if (sets.size() > 1) std::ranges::stable_sort(sets, std::greater<>(), rank_of_set);
  return sets;
}

/// Returns the element in which an `id-ref` is looked up. For a fragment of a CIB, that is the whole fragment.
pugi::xml_node configuration_around(const pugi::xml_node& element) {
  const auto configuration = element.root().child("cib").child("configuration");
  return configuration ? configuration : element.root();
}

}  // namespace

std::vector<pugi::xml_node> own_sets(const pugi::xml_node& owner, const char* set_name) {
  return sets_by_precedence({owner}, set_name,
                            [](const pugi::xml_node& set) { return set.attribute("id-ref") ? pugi::xml_node() : set; });
}

AttributeReader::AttributeReader(const pugi::xml_node& element) : configuration_(configuration_around(element)) {}

pugi::xml_node AttributeReader::resolve(const pugi::xml_node& element) {
  const auto reference = xml::attribute(element, "id-ref");
  if (!reference) return element;
  // The index costs more than a few searches, and many readers are used for only one element.
  constexpr std::size_t searches_without_index = 4;
  if (++references_ <= searches_without_index)
    return configuration_.find_node([&](const pugi::xml_node& at) { return xml::attribute(at, "id") == reference; });
  if (by_id_.empty())
    configuration_.find_node([this](const pugi::xml_node& at) {
      if (const auto id = xml::attribute(at, "id")) by_id_.emplace(*id, at);
      return false;
    });
  const auto found = by_id_.find(*reference);
  return found == by_id_.end() ? pugi::xml_node() : found->second;
}

std::vector<pugi::xml_node> AttributeReader::sets(Owners owners, const char* set_name) {
  return sets_by_precedence(owners, set_name, [this](const pugi::xml_node& set) { return resolve(set); });
}

std::optional<Setting> AttributeReader::read_pair(const pugi::xml_node& pair, bool is_conditional) {
  const auto target = resolve(pair);
  // A reference may give the target's value another name.
  auto name = xml::attribute(pair, "name");
  if (!name) name = xml::attribute(target, "name");
  const auto value = xml::attribute(target, "value");
  if (!name || !value || *value == "#default") return std::nullopt;
  return Setting{*name, *value, is_conditional};
}

std::optional<Setting> AttributeReader::find_in(const pugi::xml_node& set, std::string_view name) {
  // The controller reads cluster options for most messages, so a pair with another name is skipped early.
  for (const auto& pair : set.children("nvpair"))
    if (xml::attribute_or(pair, "name", name) == name)
      if (const auto setting = read_pair(pair, !set.child("rule").empty()); setting && setting->name == name)
        return setting;
  return std::nullopt;
}

std::vector<Setting> AttributeReader::settings_in(const pugi::xml_node& set) {
  const bool is_conditional = !set.child("rule").empty();
  std::vector<Setting> all;
  for (const auto& pair : set.children("nvpair"))
    if (const auto setting = read_pair(pair, is_conditional)) all.push_back(*setting);
  return all;
}

std::vector<Setting> AttributeReader::settings(Owners owners, const char* set_name) {
  std::vector<Setting> all;
  for (const auto& set : sets(owners, set_name)) {
    const auto more = settings_in(set);
    all.insert(all.end(), more.begin(), more.end());
  }
  return all;
}

std::optional<std::string_view> AttributeReader::unconditional_value(Owners owners, const char* set_name,
                                                                     std::string_view name) {
  for (const auto& set : sets(owners, set_name))
    if (const auto setting = find_in(set, name); setting && !setting->is_conditional) return setting->value;
  return std::nullopt;
}

std::vector<Setting> AttributeReader::possible_values(Owners owners, const char* set_name, std::string_view name) {
  std::vector<Setting> values;
  for (const auto& set : sets(owners, set_name)) {
    const auto setting = find_in(set, name);
    if (!setting) continue;
    values.push_back(*setting);
    if (!setting->is_conditional) break;
  }
  return values;
}

std::string_view AttributeReader::preferred_value(Owners owners, const char* set_name, std::string_view name) {
  const auto values = possible_values(owners, set_name, name);
  return values.empty() ? std::string_view() : values.front().value;
}

std::optional<Setting> AttributeReader::inherited_meta(pugi::xml_node resource, std::string_view name) {
  const auto resources = configuration_.child("resources");
  std::vector<Setting> values;
  for (; resource && resource != resources && values.empty(); resource = resource.parent()) {
    const auto template_id = xml::attribute(resource, "template");
    const auto base = template_id ? xml::child(resources, "template", template_id) : pugi::xml_node();
    values = possible_values({resource, base}, "meta_attributes", name);
  }
  if (values.empty()) values = possible_values({configuration_.child("rsc_defaults")}, "meta_attributes", name);
  return values.empty() ? std::nullopt : std::optional(values.front());
}

}  // namespace relevo::rules

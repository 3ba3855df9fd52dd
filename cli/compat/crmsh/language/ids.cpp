// Derives an ID from the ID of the enclosing element, and matches the parts of an old and a new object.
#include "cli/compat/crmsh/language/ids.hpp"

#include <fmt/format.h>

#include <map>

#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Returns whether the ID consists of the enclosing ID and a number.
bool has_numbered_id(Element element) {
  return has_tag(element, {"resource_set", "acl_permission", "port-mapping", "storage-mapping", "attribute"});
}

bool lacks_id(Element element) {
  if (element.attribute("id") || element.attribute("id-ref")) return false;
  return is_attribute_set(element) || has_numbered_id(element) ||
         std::string_view(element.name()).ends_with("expression") ||
         has_tag(element, {"nvpair", "op", "rule", "duration", "date_spec", "recipient", "fencing-level"});
}

std::string enclosing_id(Element element) {
  auto owner = element.parent();
  while (owner && !owner.attribute("id") && !owner.attribute("uname")) owner = owner.parent();
  return name_of(owner);
}

std::string preferred_id(Element element) {
  if (has_tag(element, {"fencing-level"})) return "fencing";
  std::string suffix = has_tag(element, {"date_expression"}) ? "expression" : element.name();
  if (has_tag(element, {"nvpair"})) suffix = attr(element, "name");
  if (has_tag(element, {"op"})) suffix = attr(element, "name") + "-" + attr(element, "interval");
  auto id = enclosing_id(element) + "-" + suffix;
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; };
  for (char& c : id)
    if (!is_letter(c) && (c < '0' || c > '9') && c != '-') c = '.';
  return is_letter(id.front()) ? id : "_" + id;
}

/// Returns what must be equal for a new element to take the ID of an old one.
Words identity_of(Element element) {
  static const std::map<std::string, std::vector<const char*>> attributes{
      {"nvpair", {"name"}},
      {"op", {"name", "interval"}},
      {"rule", {"score", "score-attribute", "role"}},
      {"expression", {"attribute", "operation", "value"}},
      {"fencing-level", {"target", "devices"}}};
  Words identity{element.name()};
  if (const auto found = attributes.find(element.name()); found != attributes.end())
    for (const auto* name : found->second) identity.push_back(attr(element, name));
  return identity;
}

}  // namespace

void IdGenerator::reserve(Element parent) {
  for (const auto element : descendants_of(parent)) used_.insert(attr(element, "id"));
}

void IdGenerator::release(Element object) {
  for (const auto child : children_of(object)) {
    if (type_of(child) != nullptr || is_reference(child)) continue;
    used_.erase(attr(child, "id"));
    release(child);
  }
}

void IdGenerator::assign(Element parent) {
  for (auto element : descendants_of(parent)) {
    if (!lacks_id(element)) continue;
    const auto id = generate(element);
    element.prepend_attribute("id").set_value(id.c_str());
  }
}

std::string IdGenerator::numbered(const std::string& stem, std::size_t first) {
  auto& number = next_number_.try_emplace(stem, first).first->second;
  for (;;)
    if (auto id = fmt::format("{}-{}", stem, number++); used_.insert(id).second) return id;
}

std::string IdGenerator::generate(Element element) {
  if (has_numbered_id(element)) return numbered(enclosing_id(element), 0);
  const auto id = preferred_id(element);
  if (has_tag(element, {"recipient"})) return numbered(id, 1);
  return used_.insert(id).second ? id : numbered(id, 0);
}

void inherit_ids(Element definition, Element old, const IdSet& taken) {
  std::multimap<Words, Element> unmatched;
  for (const auto child : children_of(old))
    if (!taken.contains(attr(child, "id")) && !child.attribute("id-ref")) unmatched.emplace(identity_of(child), child);
  for (auto child : children_of(definition)) {
    if (is_reference(child) || child.attribute("id-ref")) continue;
    auto match = xml::child(old, child.name(), attr(child, "id"));
    if (const auto [first, last] = unmatched.equal_range(identity_of(child)); !child.attribute("id") && first != last) {
      match = first->second;
      unmatched.erase(first);
      if (lacks_id(child)) child.prepend_copy(match.attribute("id"));
    }
    if (match) inherit_ids(child, match, taken);
  }
}

void set_nvpair(Element set, const std::string& name, const std::string& value) {
  auto pair = set.find_child_by_attribute("nvpair", "name", name.c_str());
  if (!pair) pair = set.append_child("nvpair");
  pair.remove_attribute("id-ref");
  xml::set_attribute(pair, "name", name);
  xml::set_attribute(pair, "value", value);
}

}  // namespace relevo::cli::crmsh

// Extracts the attributes and operations of a resource in display order, and quotes words for the shell.
#include "cli/compat/pcs/resource_parts.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"

namespace relevo::cli::pcs {

TextPairs sorted_pairs(const pugi::xml_node& block) {
  TextPairs pairs;
  for (const auto& pair : block.children("nvpair"))
    pairs.emplace_back(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
  std::sort(pairs.begin(), pairs.end());
  return pairs;
}

TextPairs all_pairs(const pugi::xml_node& owner, const char* tag) {
  TextPairs pairs;
  for (const auto& block : owner.children(tag))
    for (auto& pair : sorted_pairs(block)) pairs.push_back(std::move(pair));
  return pairs;
}

std::vector<pugi::xml_node> sorted_operations(const pugi::xml_node& primitive) {
  const auto operations = primitive.child("operations").children("op");
  std::vector<pugi::xml_node> sorted(operations.begin(), operations.end());
  std::stable_sort(sorted.begin(), sorted.end(), [](const auto& a, const auto& b) {
    return xml::attribute_or(a, "name") < xml::attribute_or(b, "name");
  });
  return sorted;
}

TextPairs operation_pairs(const pugi::xml_node& operation) {
  TextPairs pairs;
  for (const auto* name : {"interval", "description", "start-delay", "interval-origin", "timeout", "enabled",
                           "record-pending", "role", "on-fail"})
    if (const auto value = xml::attribute(operation, name))
      pairs.emplace_back(name, std::string_view(name) == "role" ? edit::canonical_role(*value) : std::string(*value));
  for (auto& pair : all_pairs(operation, "instance_attributes")) pairs.push_back(std::move(pair));
  return pairs;
}

TextPairs attributes_of(const pugi::xml_node& node) {
  TextPairs pairs;
  for (const auto& attribute : node.attributes())
    if (std::string_view(attribute.name()) != "id") pairs.emplace_back(attribute.name(), attribute.value());
  return pairs;
}

std::string shell_quote(const std::string& word) {
  const auto plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("_@%+=:,./-").find(c) != std::string_view::npos;
  };
  if (!word.empty() && std::all_of(word.begin(), word.end(), plain)) return word;
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? std::string("'\"'\"'") : std::string(1, c);
  return quoted + "'";
}

std::string on_one_line(const TextPairs& pairs, bool for_shell) {
  std::string line;
  for (const auto& [name, value] : pairs) {
    const auto word = fmt::format("{}={}", name, value);
    line += (line.empty() ? "" : " ") + (for_shell ? shell_quote(word) : word);
  }
  return line;
}

pugi::xml_node container_of(const pugi::xml_node& bundle) {
  for (const auto* type : {"docker", "podman", "rkt"})
    if (auto found = bundle.child(type)) return found;
  return {};
}

}  // namespace relevo::cli::pcs

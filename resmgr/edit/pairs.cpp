// Writes nvpair sets with the IDs that pcs generates, and validates names.
#include "resmgr/edit/pairs.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/message/codes/edit.hpp"
#include "common/message/codes/model.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {
namespace {

void add_pair(const Draft& draft, pugi::xml_node block, const std::string& name, const std::string& value) {
  const auto id = new_id(draft, fmt::format("{}-{}", xml::attribute_or(block, "id"), name));
  auto pair = block.append_child("nvpair");
  xml::set_attribute(pair, "id", id);
  xml::set_attribute(pair, "name", name);
  xml::set_attribute(pair, "value", value);
}

pugi::xml_node new_block(const Draft& draft, pugi::xml_node owner, const char* tag) {
  const auto id = cib::edit::free_id(draft.document(), fmt::format("{}-{}", xml::attribute_or(owner, "id"), tag));
  auto block = owner.append_child(tag);
  xml::set_attribute(block, "id", id);
  return block;
}

}  // namespace

std::string value_or(const Pairs& pairs, std::string_view name, const std::string& fallback) {
  for (const auto& [key, value] : pairs)
    if (key == name) return value;
  return fallback;
}

void add_block(const Draft& draft, pugi::xml_node owner, const char* tag, Pairs pairs) {
  if (pairs.empty()) return;
  std::sort(pairs.begin(), pairs.end());
  auto block = new_block(draft, owner, tag);
  for (const auto& [name, value] : pairs) add_pair(draft, block, name, value);
}

void update_block(const Draft& draft, pugi::xml_node owner, const char* tag, const Pairs& pairs) {
  std::vector<pugi::xml_node> blocks;
  for (const auto& block : owner.children(tag))
    if (!block.child("rule") && !xml::attribute(block, "id-ref")) blocks.push_back(block);
  for (const auto& [name, value] : pairs) {
    std::vector<pugi::xml_node> found;
    // The pair that takes precedence comes first. A change of any other pair would have no effect.
    for (const auto& block : rules::own_sets(owner, tag))
      for (const auto& pair : block.children("nvpair"))
        if (!block.child("rule") && xml::attribute_or(pair, "name") == name) found.push_back(pair);
    if (value.empty()) {
      for (auto& pair : found) pair.parent().remove_child(pair);
    } else if (!found.empty()) {
      xml::set_attribute(found.front(), "value", value);
    } else {
      if (blocks.empty()) blocks.push_back(new_block(draft, owner, tag));
      add_pair(draft, blocks.front(), name, value);
    }
  }
}

void warn_about_meta(const Pairs& meta, EditResult& change) {
  for (const auto& [name, value] : meta)
    if (auto warning = model::meta_attribute_warning(name, value); !warning.empty())
      change.warnings.push_back(std::move(warning));
}

std::string_view name_for_id(std::string_view name) { return name.substr(0, 20); }

UserMessage invalid_duration_message(std::string_view name, std::string_view value) {
  return msg::model::invalid_value(value, name, msg::model::allowed_duration());
}

UserMessage invalid_name_message(const UserMessage& kind, std::string_view name) {
  const auto is_name_start = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; };
  const auto is_name_part = [&](char c) { return is_name_start(c) || (c >= '0' && c <= '9') || c == '-' || c == '.'; };
  if (name.empty()) return msg::edit::name_empty(kind);
  if (!is_name_start(name.front())) return msg::edit::invalid_name_start(kind, name, name.front());
  const auto wrong = std::find_if_not(name.begin(), name.end(), is_name_part);
  if (wrong == name.end()) return {};
  return msg::edit::invalid_name_character(kind, name, *wrong);
}

}  // namespace relevo::edit

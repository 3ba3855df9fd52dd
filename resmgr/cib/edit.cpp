// Operations for what people ask for; see edit.hpp.
#include "resmgr/cib/edit.hpp"

#include <algorithm>

#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::cib::edit {
namespace {

/// Blocks of the owner that hold always and whose content is their own.
std::vector<pugi::xml_node> plain_blocks(const PairOwner& owner) {
  std::vector<pugi::xml_node> blocks;
  for (auto block = xml::first_element(owner.node); block; block = xml::next_element(block))
    if (block.name() == owner.block && xml::attribute(block, "id") &&
        (owner.set.empty() ? !xml::child(block, "rule") : xml::attribute(block, "id") == owner.set))
      blocks.push_back(block);
  return blocks;
}

pugi::xml_node find_pair(const pugi::xml_node& block, std::string_view name) {
  for (auto pair = xml::child(block, "nvpair"); pair; pair = pair.next_sibling("nvpair"))
    if (xml::attribute_or(pair, "name") == name && xml::attribute(pair, "id")) return pair;
  return {};
}

/// Returns the pair of the plain blocks that takes precedence. A change of any other pair would have no effect.
pugi::xml_node effective_pair(const PairOwner& owner, std::string_view name) {
  const auto blocks = plain_blocks(owner);
  for (const auto& block : rules::own_sets(owner.node, owner.block.c_str()))
    if (const auto pair = find_pair(block, name); pair && std::ranges::find(blocks, block) != blocks.end()) return pair;
  return {};
}

std::string id_of(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

pugi::xml_node find_resource(const pugi::xml_node& top, std::string_view id) {
  for (const auto* name : {"primitive", "group", "clone", "master", "bundle", "template"})
    if (auto found = xml::find(top, name, id)) return found;
  return {};
}

/// An element of the configuration with this id, of whatever kind.
bool is_taken(const pugi::xml_node& top, std::string_view id) {
  const std::string_view name = top.name();
  const bool refers = name.ends_with("_ref") || name == "role" || name == "node" || name == "acl_target";
  if (!refers && xml::attribute(top, "id") == id) return true;
  for (auto inner = xml::first_element(top); inner; inner = xml::next_element(inner))
    if (is_taken(inner, id)) return true;
  return false;
}

}  // namespace

std::string free_id(const Document& document, std::string_view wanted) {
  std::string id(wanted);
  for (auto& c : id)
    if (!xml::is_name_char(c) || c == ':') c = '.';
  if (!xml::is_ncname(id)) id.insert(0, "_");
  auto candidate = id;
  for (int n = 1; is_taken(document.configuration(), candidate); ++n) candidate = fmt::format("{}-{}", id, n);
  return candidate;
}

PairOwner section_pairs(const Document& document, std::string_view section) {
  const std::string name(section);
  if (name == "crm_config")
    return {name, document.section(name), name, "", "cluster_property_set", "cib-bootstrap-options"};
  return {name, document.section(section), name, "", "meta_attributes", name + "-meta_attributes"};
}

PairOwner node_pairs(const Document& document, std::string_view node_id, const std::string& block) {
  const auto id = fmt::format("nodes-{}", node_id);
  return {"nodes", xml::child(document.section("nodes"), "node", node_id), "node", std::string(node_id),
          block,   block == "instance_attributes" ? id : id + "-" + block};
}

PairOwner resource_pairs(const Document& document, std::string_view id, const std::string& block) {
  const auto node = find_resource(document.section("resources"), id);
  return {"resources", node, node ? node.name() : "primitive", std::string(id), block, fmt::format("{}-{}", id, block)};
}

std::optional<std::string> pair_value(const PairOwner& owner, std::string_view name) {
  const auto pair = effective_pair(owner, name);
  return pair ? std::optional(std::string(xml::attribute_or(pair, "value"))) : std::nullopt;
}

Operations set_pair(const Document& document, const PairOwner& owner, std::string_view name, std::string_view value) {
  const auto blocks = plain_blocks(owner);
  const auto pair = effective_pair(owner, name);
  const auto block_id = pair              ? id_of(pair.parent())
                        : !blocks.empty() ? id_of(blocks.front())
                                          : free_id(document, owner.set.empty() ? owner.new_block_id : owner.set);
  const auto pair_id = pair ? id_of(pair) : free_id(document, fmt::format("{}-{}", block_id, name));
  const auto owner_id = owner.id.empty() ? "" : fmt::format(" id=\"{}\"", xml::escape(owner.id));
  const auto text = fmt::format("<{0}{1}><{2} id=\"{3}\"><nvpair id=\"{4}\" name=\"{5}\" value=\"{6}\"/></{2}></{0}>",
                                owner.tag, owner_id, owner.block, xml::escape(block_id), xml::escape(pair_id),
                                xml::escape(name), xml::escape(value));
  return {Operation{Verb::modify, owner.section, text}};
}

Operations unset_pair(const PairOwner& owner, std::string_view name) {
  Operations operations;
  for (const auto& block : plain_blocks(owner))
    if (const auto pair = find_pair(block, name))
      operations.push_back({Verb::remove, owner.section, fmt::format("<nvpair id=\"{}\"/>", xml::escape(id_of(pair)))});
  return operations;
}

Operations set_cluster_property(const Document& document, std::string_view name, std::string_view value) {
  return set_pair(document, section_pairs(document, "crm_config"), name, value);
}

Operations set_node_attribute(const Document& document, std::string_view node_id, std::string_view name,
                              std::string_view value) {
  return set_pair(document, node_pairs(document, node_id, "instance_attributes"), name, value);
}

Operations unset_node_attribute(const Document& document, std::string_view node_id, std::string_view name) {
  return unset_pair(node_pairs(document, node_id, "instance_attributes"), name);
}

Operations set_meta_attribute(const Document& document, std::string_view resource, std::string_view name,
                              std::string_view value) {
  return set_pair(document, resource_pairs(document, resource, "meta_attributes"), name, value);
}

Operations unset_meta_attribute(const Document& document, std::string_view resource, std::string_view name) {
  return unset_pair(resource_pairs(document, resource, "meta_attributes"), name);
}

Operations set_instance_attributes(const Document& document, std::string_view resource, const Pairs& pairs) {
  const auto owner = resource_pairs(document, resource, "instance_attributes");
  Operations operations;
  for (const auto& [name, value] : pairs) {
    auto edit = value.empty() ? unset_pair(owner, name) : set_pair(document, owner, name, value);
    operations.insert(operations.end(), std::make_move_iterator(edit.begin()), std::make_move_iterator(edit.end()));
  }
  return operations;
}

Operations set_default(const Document& document, std::string_view section, std::string_view name, std::string_view value) {
  return set_pair(document, section_pairs(document, section), name, value);
}

}  // namespace relevo::cib::edit

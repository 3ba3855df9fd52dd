// Finds nvpairs in attribute sets, and chooses the IDs of new ones.
#include "cli/admin/cib/nvpairs.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::cib_admin {
namespace {

std::string set_id_for_new_nvpair(const cib::Document& document, const cib::edit::PairOwner& owner) {
  if (!owner.set.empty()) return owner.set;
  const auto set = xml::child(owner.node, owner.block, owner.new_block_id);
  return set && !set.child("rule") ? owner.new_block_id : cib::edit::free_id(document, owner.new_block_id);
}

cib::Operation nvpair_operation(const cib::edit::PairOwner& owner, std::string_view set_id, const NvpairKey& key,
                                std::string_view value) {
  const auto owner_id = owner.id.empty() ? "" : fmt::format(" id=\"{}\"", xml::escape(owner.id));
  return {cib::Verb::modify, owner.section,
          fmt::format("<{0}{1}><{2} id=\"{3}\"><nvpair id=\"{4}\" name=\"{5}\" value=\"{6}\"/></{2}></{0}>", owner.tag,
                      owner_id, owner.block, xml::escape(set_id), xml::escape(key.id), xml::escape(key.name),
                      xml::escape(value)),
          /*allow_create=*/owner.tag == "transient_attributes"};
}

}  // namespace

std::vector<pugi::xml_node> find_nvpairs(const cib::edit::PairOwner& owner, const NvpairKey& key) {
  const auto matches = [](const pugi::xml_node& element, const char* attribute, const std::string& wanted) {
    return wanted.empty() || xml::attribute_or(element, attribute) == wanted;
  };
  std::vector<pugi::xml_node> found;
  for (const auto& set : owner.node.children(owner.block.c_str())) {
    if (!matches(set, "id", owner.set) || (set.child("rule") && owner.set.empty() && key.id.empty())) continue;
    for (const auto& nvpair : set.children("nvpair"))
      if (nvpair.attribute("id") && matches(nvpair, "name", key.name) && matches(nvpair, "id", key.id))
        found.push_back(nvpair);
  }
  return found;
}

Result<pugi::xml_node> find_one_nvpair(const cib::edit::PairOwner& owner, const NvpairKey& key) {
  const auto found = find_nvpairs(owner, key);
  if (found.size() <= 1) return found.empty() ? pugi::xml_node() : found.front();
  std::vector<std::string> ids;
  ids.reserve(found.size());
  for (const auto& nvpair : found) ids.emplace_back(xml::attribute_or(nvpair, "id"));
  return fail(ErrorKind::invalid, msg::tool_option::ambiguous_attribute(key.name, join(ids, ", ")));
}

Result<NvpairUpdate> set_nvpair(const cib::Document& document, const cib::edit::PairOwner& owner,
                                const pugi::xml_node& existing, const NvpairKey& key, std::string_view value) {
  if (existing) {
    const std::string set_id(xml::attribute_or(existing.parent(), "id")), id(xml::attribute_or(existing, "id"));
    return NvpairUpdate{nvpair_operation(owner, set_id, {existing.attribute("name").value(), id}, value), set_id, id};
  }
  if (key.name.empty()) return fail(ErrorKind::not_found, msg::pacemaker_tool::attribute_id_not_found(key.id));
  const auto set_id = set_id_for_new_nvpair(document, owner);
  const auto id = key.id.empty() ? cib::edit::free_id(document, set_id + "-" + key.name) : key.id;
  // The operation would rename the attribute that has this ID.
  if (xml::find(owner.node, "nvpair", id)) return fail(ErrorKind::invalid, msg::tool_option::nvpair_id_in_use(id));
  return NvpairUpdate{nvpair_operation(owner, set_id, {key.name, id}, value), set_id, id};
}

cib::Operation remove_nvpair(const cib::edit::PairOwner& owner, const pugi::xml_node& nvpair) {
  return {cib::Verb::remove, owner.section,
          fmt::format("<nvpair id=\"{}\"/>", xml::escape(xml::attribute_or(nvpair, "id")))};
}

std::optional<std::string> incremented(const pugi::xml_node& element, std::string_view name, std::string_view text,
                                       bool needs_value) {
  if (!text.starts_with(name)) return std::nullopt;
  text.remove_prefix(name.size());
  const auto old = xml::attribute(element, name);
  if ((text != "++" && !text.starts_with("+=")) || (needs_value && !old)) return std::nullopt;
  const auto score = [](std::string_view word) { return model::parse_score(word).value_or(model::Score()); };
  return std::to_string((score(old.value_or("0")) + score(text == "++" ? "1" : text.substr(2))).value);
}

}  // namespace relevo::cli::cib_admin

// Parses the statements role, acl_target and acl_group, and expands the XPath shortcuts of a role.
#include <fmt/format.h>

#include <map>

#include "cli/compat/crmsh/language/parsers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

/// A shortcut has the form `NAME[:ARGUMENT...]`. The arguments replace `{0}` and `{1}` in the XPath.
struct AclShortcut {
  const char* name;
  std::size_t arguments;
  const char* xpath;
};

constexpr auto acl_shortcuts = std::to_array<AclShortcut>({
    {"meta", 1, "//primitive[@id='{0}']/meta_attributes"},
    {"meta", 2, "//primitive[@id='{0}']/meta_attributes/nvpair[@name='{1}']"},
    {"params", 1, "//primitive[@id='{0}']/instance_attributes"},
    {"params", 2, "//primitive[@id='{0}']/instance_attributes/nvpair[@name='{1}']"},
    {"utilization", 1, "//primitive[@id='{0}']/utilization"},
    {"location", 1, "//rsc_location[@id='cli-prefer-{0}' and @rsc='{0}']"},
    {"property", 0, "//crm_config/cluster_property_set"},
    {"property", 1, "//crm_config/cluster_property_set/nvpair[@name='{0}']"},
    {"node", 0, "//nodes/node"},
    {"node", 1, "//nodes/node[@uname='{0}']"},
    {"nodeattr", 0, "//nodes/node/instance_attributes"},
    {"nodeattr", 1, "//nodes/node/instance_attributes/nvpair[@name='{0}']"},
    {"nodeutil", 0, "//nodes/node/utilization"},
    {"nodeutil", 1, "//nodes/node/utilization[@uname='{0}']"},
    {"status", 0, "/cib/status"},
    {"cib", 0, "/cib"},
});

/// Returns the XPath for a shortcut, or an empty string if the word is not a shortcut.
std::string expand_shortcut(const std::string& word) {
  auto parts = split(word, ':');
  const auto count = parts.size();
  parts.resize(3);
  for (const auto& shortcut : acl_shortcuts)
    if (parts[0] == shortcut.name && count == shortcut.arguments + 1)
      return fmt::format(fmt::runtime(shortcut.xpath), parts[1], parts[2]);
  return {};
}

void parse_permission(TokenCursor& words, Element permission) {
  static const std::map<std::string, std::string> attributes{
      {"xpath", "xpath"},      {"ref", "reference"},       {"reference", "reference"}, {"tag", "object-type"},
      {"type", "object-type"}, {"attribute", "attribute"}, {"attr", "attribute"}};
  if (!words.at({"read", "write", "deny"})) return words.expected("read|write|deny");
  xml::set_attribute(permission, "kind", to_lower(words.take()));
  words.take_options(permission, {"description"});
  while (!words.done() && !words.at({"read", "write", "deny"})) {
    const auto [prefix, argument] = split_at_colon(words.peek());
    const std::string name = attributes.contains(prefix) ? attributes.at(prefix) : "xpath";
    const auto value = attributes.contains(prefix) ? argument : expand_shortcut(words.peek());
    if (value.empty()) return words.expected("xpath:XPATH|ref:ID|tag:TAG|SHORTCUT");
    if (xml::attribute(permission, name)) return words.expected("read|write|deny");
    xml::set_attribute(permission, name, value);
    words.take();
  }
  if (permission.attribute("attribute") && !permission.attribute("object-type"))
    words.reject(msg::crm::attribute_needs_tag());
  if (!permission.attribute("reference") || !permission.attribute("object-type")) return;
  // A permission has only one selector, so crmsh writes two permissions for `tag:TAG ref:ID`.
  auto by_reference = permission.parent().insert_copy_before(permission, permission);
  by_reference.remove_attribute("object-type");
  by_reference.remove_attribute("attribute");
  permission.remove_attribute("reference");
}

}  // namespace

std::string acl_shortcut_for(const std::string& xpath) {
  // The arguments of a shortcut are the last strings in quotes.
  const auto parts = split(xpath, '\'');
  for (const auto& shortcut : acl_shortcuts) {
    if (parts.size() <= 2 * shortcut.arguments) continue;
    Words word{shortcut.name};
    for (auto left = shortcut.arguments; left > 0; --left) word.push_back(parts[parts.size() - 2 * left]);
    if (!xpath.empty() && expand_shortcut(join(word, ":")) == xpath) return join(word, ":");
  }
  return {};
}

void parse_role(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  words.take_options(object, {"description"});
  if (words.done()) words.expected("read|write|deny");
  while (!words.done()) parse_permission(words, object.append_child("acl_permission"));
}

void parse_acl_target(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  if (words.done()) words.expected("ROLE");
  while (!words.done()) parse_reference(words, object.append_child("role"));
}

}  // namespace relevo::cli::crmsh

// Builds the text of `pcs tag config`, `pcs alert config` and `pcs acl config`.
#include "cli/compat/pcs/tag_alert_acl_text.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::pcs {
namespace {

/// Formats the nvpairs of a set as ` a=1 b="2 3"`, in sorted order.
std::string quoted_pairs(const pugi::xml_node& set) {
  std::vector<std::string> out;
  for (const auto& pair : set.children("nvpair")) {
    const auto value = xml::attribute_or(pair, "value");
    const char* const quote = value.find(' ') == std::string_view::npos ? "" : "\"";
    out.push_back(fmt::format(" {}={}{}{}", xml::attribute_or(pair, "name"), quote, value, quote));
  }
  std::sort(out.begin(), out.end());
  return join(out, "");
}

/// Formats the description, options and meta attributes of an alert or recipient. `indent` is the indentation.
std::string details_text(const pugi::xml_node& node, const std::string& indent) {
  std::string out;
  if (const auto description = xml::attribute(node, "description"))
    out += fmt::format("{}Description: {}\n", indent, *description);
  if (const auto options = quoted_pairs(node.child("instance_attributes")); !options.empty())
    out += fmt::format("{}Options:{}\n", indent, options);
  if (const auto meta = quoted_pairs(node.child("meta_attributes")); !meta.empty())
    out += fmt::format("{}Meta options:{}\n", indent, meta);
  return out;
}

std::string permission_text(const pugi::xml_node& permission) {
  auto out = fmt::format("  Permission: {}", xml::attribute_or(permission, "kind"));
  for (const auto& [attribute, word] : {std::pair("xpath", "xpath"), std::pair("reference", "id"),
                                        std::pair("object-type", "type"), std::pair("attribute", "attribute")})
    if (const auto value = xml::attribute(permission, attribute)) out += fmt::format(" {} {}", word, *value);
  return out + fmt::format(" ({})\n", xml::attribute_or(permission, "id"));
}

}  // namespace

std::string tags_text(const std::vector<pugi::xml_node>& tags) {
  std::string out;
  for (const auto& tag : tags) {
    out += fmt::format("{}\n", xml::attribute_or(tag, "id"));
    for (const auto& member : tag.children("obj_ref")) out += fmt::format("  {}\n", xml::attribute_or(member, "id"));
  }
  return out;
}

std::string alerts_text(const cib::Document& document) {
  std::string out;
  for (const auto& alert : document.section("alerts").children("alert")) {
    out += fmt::format(" Alert: {} (path={})\n{}", xml::attribute_or(alert, "id"), xml::attribute_or(alert, "path"),
                       details_text(alert, "  "));
    if (alert.child("recipient")) out += "  Recipients:\n";
    for (const auto& recipient : alert.children("recipient"))
      out += fmt::format("   Recipient: {} (value={})\n{}", xml::attribute_or(recipient, "id"),
                         xml::attribute_or(recipient, "value"), details_text(recipient, "    "));
  }
  return out;
}

std::string acls_text(const cib::Document& document) {
  const auto options = edit::properties(document);
  const auto enabled = options.find("enable-acl");
  const bool is_on = enabled != options.end() && parse_bool(enabled->second).value_or(false);
  std::string out =
      is_on ? "ACLs are enabled\n\n" : with_typed_names("ACLs are disabled, run 'relevo acl enable' to enable\n\n");
  const auto acls = document.section("acls");
  for (const auto& [element, title] : {std::pair("acl_target", "User"), std::pair("acl_group", "Group")})
    for (const auto& subject : acls.children(element)) {
      out += fmt::format("{}: {}\n  Roles:", title, xml::attribute_or(subject, "id"));
      for (const auto& role : subject.children("role")) out += fmt::format(" {}", xml::attribute_or(role, "id"));
      out += "\n";
    }
  for (const auto& role : acls.children("acl_role")) {
    out += fmt::format("Role: {}\n", xml::attribute_or(role, "id"));
    if (const auto description = xml::attribute(role, "description"))
      out += fmt::format("  Description: {}\n", *description);
    for (const auto& permission : role.children("acl_permission")) out += permission_text(permission);
  }
  return out;
}

}  // namespace relevo::cli::pcs

// Builds pcs commands from CIB elements, with the line breaks of pcs 0.12.
#include "cli/compat/pcs/config_commands.hpp"

#include <set>

#include <fmt/format.h>

#include "cli/compat/pcs/output_format.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "cli/compat/pcs/rule_output.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_conflicts.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::pcs {
namespace {

using CommandLines = std::vector<std::string>;

std::string join_nonempty(std::vector<std::string> parts, std::string_view separator = " ") {
  std::erase(parts, "");
  return join(parts, separator);
}

/// `--` keeps pcs from reading a negative score as an option.
std::string multiline_command(const CommandLines& lines, bool force = false) {
  return (force ? "pcs --force -- " : "pcs -- ") + join_nonempty(lines, " \\\n  ");
}

/// Returns the quoted value of an attribute after `prefix`, or an empty string if the attribute is not set.
std::string attribute_word(const pugi::xml_node& element, std::string_view name, const std::string& prefix = {}) {
  const auto value = xml::attribute(element, name);
  return value ? shell_quote(prefix + std::string(*value)) : "";
}

/// Returns `name=value` for each attribute in the space-separated list that is set.
std::string option_words(const pugi::xml_node& element, std::string_view names) {
  std::vector<std::string> options;
  for (const auto& name : words(names)) options.push_back(attribute_word(element, name, name + "="));
  return join_nonempty(options);
}

std::string member_words(const pugi::xml_node& parent, const char* tag) {
  std::vector<std::string> ids;
  for (const auto& member : parent.children(tag)) ids.push_back(attribute_word(member, "id"));
  return join(ids, " ");
}

std::string keyword_with_pairs(const std::string& keyword, const TextPairs& pairs) {
  return pairs.empty() ? "" : keyword + " " + on_one_line(pairs, true);
}

/// Returns the name of an element or attribute in the subtree that no pcs command can create, or an empty string.
std::string inexpressible_part(const pugi::xml_node& element) {
  const std::string_view tag = element.name(), parent = element.parent().name(),
                         owner = element.parent().parent().name();
  const bool is_open_range = tag == "date_expression" &&
                             xml::attribute_or(element, "operation", "in_range") == "in_range" &&
                             !element.attribute("end") && !element.child("duration");
  const bool takes_rules = parent == "rule" || parent == "rsc_location" || owner.ends_with("_defaults");
  if (tag == "lifetime" || tag == "select" || is_open_range || (tag == "rule" && !takes_rules) ||
      (tag == "resource_set" && parent == "rsc_location"))
    return std::string(tag);
  for (const auto& [name, value] : attributes_of(element))
    if (name == "id-ref" || name.ends_with("-instance") || (name == "value-source" && value != "literal") ||
        (tag == "resource_set" && (name == "ordering" || name == "score" || name == "kind")))
      return name;
  for (auto child = xml::first_element(element); child; child = xml::next_element(child))
    if (auto part = inexpressible_part(child); !part.empty()) return part;
  return {};
}

/// Prints a warning if the result is false.
bool can_recreate(const pugi::xml_node& element) {
  const auto part = inexpressible_part(element);
  if (!part.empty()) print_warning(msg::pcs_config::command_omitted(xml::attribute_or(element, "id"), part));
  return part.empty();
}

constexpr std::string_view rule_option_names = "role score score-attribute";

CommandLines location_lines(const pugi::xml_node& constraint) {
  const auto target =
      attribute_word(constraint, "rsc", "resource%") + attribute_word(constraint, "rsc-pattern", "regexp%");
  const auto rule = constraint.child("rule");
  if (!rule)
    return {join_nonempty({"constraint location add", attribute_word(constraint, "id"), target,
                           attribute_word(constraint, "node"), option_words(constraint, "score")}),
            option_words(constraint, "resource-discovery role")};
  return {fmt::format("constraint location {} rule", target),
          join_nonempty(
              {option_words(rule, "id"), attribute_word(constraint, "id", "constraint-id="),
               option_words(constraint, rule.attribute("role") ? "resource-discovery" : "resource-discovery role"),
               option_words(rule, rule_option_names)}),
          shell_quote(edit::rule_as_argument(rule))};
}

CommandLines constraint_lines(const pugi::xml_node& constraint) {
  const auto type = std::string(constraint.name()).substr(std::string_view("rsc_").size());
  if (type == "location") return location_lines(constraint);
  const auto word = [&](const char* name) { return attribute_word(constraint, name); };
  auto options = option_words(constraint, "id symmetrical require-all score kind influence node-attribute loss-policy");
  // A missing score means 0 in the CIB, but INFINITY on the command line.
  if (type == "colocation" && !constraint.attribute("score")) options += " score=0";
  if (constraint.child("resource_set")) {
    CommandLines lines{"constraint " + type};
    for (const auto& set : constraint.children("resource_set"))
      lines.push_back(join_nonempty(
          {"set", member_words(set, "resource_ref"), option_words(set, "sequential require-all action role")}));
    lines.push_back(join_nonempty({"setoptions", options, option_words(constraint, "ticket")}));
    return lines;
  }
  if (type == "ticket")
    return {join_nonempty({"constraint ticket add", word("ticket"), word("rsc-role"), word("rsc")}), options};
  if (type == "colocation")
    return {join_nonempty({"constraint colocation add", word("rsc-role"), word("rsc"), "with", word("with-rsc-role"),
                           word("with-rsc")}),
            options};
  // A missing then-action means the first action in the CIB, but start on the command line.
  const auto then_action = word(constraint.attribute("then-action") ? "then-action" : "first-action");
  return {join_nonempty({"constraint order", word("first-action"), word("first"), "then", then_action, word("then")}),
          options};
}

CommandLines alert_lines(const std::string& command, const pugi::xml_node& element) {
  return {command + " " + option_words(element, "path value id"), option_words(element, "description"),
          keyword_with_pairs("options", all_pairs(element, "instance_attributes")),
          keyword_with_pairs("meta", all_pairs(element, "meta_attributes"))};
}

}  // namespace

std::string constraint_commands(const std::vector<pugi::xml_node>& constraints) {
  std::vector<std::string> commands;
  const auto forced =
      constraints.empty() ? std::set<pugi::xml_node>() : edit::constraints_needing_force(constraints.front().parent());
  for (const auto& constraint : constraints) {
    if (!can_recreate(constraint)) continue;
    const bool force = forced.contains(constraint);
    commands.push_back(multiline_command(constraint_lines(constraint), force));
    for (auto rule = constraint.child("rule").next_sibling("rule"); rule; rule = rule.next_sibling("rule"))
      commands.push_back(
          multiline_command({"constraint rule add " + attribute_word(constraint, "id"),
                             join_nonempty({option_words(rule, "id"), option_words(rule, rule_option_names)}),
                             shell_quote(edit::rule_as_argument(rule))},
                            force));
  }
  return command_list_text(commands);
}

std::string defaults_commands(const std::string& command, const std::vector<pugi::xml_node>& sets) {
  std::vector<std::string> commands;
  for (const auto& set : sets)
    if (can_recreate(set))
      commands.push_back(multiline_command(
          {command + " set create " + option_words(set, "id score"), keyword_with_pairs("meta", sorted_pairs(set)),
           set.child("rule") ? "rule " + shell_quote(edit::rule_as_argument(set.child("rule"))) : ""}));
  return command_list_text(commands);
}

std::string property_commands(const pugi::xml_node& set) {
  if (!can_recreate(set)) return {};
  std::string pairs;
  for (const auto& pair : sorted_pairs(set))
    if (!edit::cluster_maintained_properties().contains(pair.first)) pairs += " \\\n  " + on_one_line({pair}, true);
  return pairs.empty() ? pairs : fmt::format("pcs property set --force --{}\n", pairs);
}

std::string tag_commands(const std::vector<pugi::xml_node>& tags) {
  std::vector<std::string> commands;
  commands.reserve(tags.size());
  for (const auto& tag : tags)
    commands.push_back(
        multiline_command({fmt::format("tag create {} {}", attribute_word(tag, "id"), member_words(tag, "obj_ref"))}));
  return command_list_text(commands);
}

std::string alert_commands(const pugi::xml_node& alerts) {
  std::vector<std::string> commands;
  for (const auto& alert : alerts.children("alert")) {
    if (!can_recreate(alert)) continue;
    commands.push_back(multiline_command(alert_lines("alert create", alert)));
    std::set<std::string_view> values;
    for (const auto& recipient : alert.children("recipient")) {
      const bool is_duplicate = !values.insert(xml::attribute_or(recipient, "value")).second;
      commands.push_back(multiline_command(alert_lines("alert recipient add " + attribute_word(alert, "id"), recipient),
                                           is_duplicate));
    }
  }
  return command_list_text(commands);
}

std::string node_commands(const std::string& command, const pugi::xml_node& nodes, const char* tag) {
  std::vector<std::string> commands;
  for (const auto& node : nodes.children("node"))
    for (const auto& set : node.children(tag))
      if (set.child("nvpair") && can_recreate(set))
        commands.push_back(
            multiline_command({command + " " + attribute_word(node, "uname"), on_one_line(sorted_pairs(set), true)}));
  return command_list_text(commands);
}

}  // namespace relevo::cli::pcs

// Describes and edits location, colocation, ordering and ticket constraints for the web UI.
#include "cli/hostd/api/constraints.hpp"

#include <array>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/explain.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/rule_format.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr std::array editable_names{"node", "score", "kind"};
constexpr const char* kinds = "Mandatory/Optional/Serialize";

pugi::xml_node find_constraint(const cib::Document& document, const std::string& id) {
  return document.section("constraints").find_child_by_attribute("id", id.c_str());
}

/// Returns the `kind` of an ordering constraint. Older configurations have a `score` instead, where 0 means Optional.
std::string kind_of(const pugi::xml_node& order) {
  const std::string_view score = xml::attribute_or(order, "score", "INFINITY");
  return std::string(xml::attribute_or(order, "kind", score == "0" ? "Optional" : "Mandatory"));
}

/// Returns the expression and the score of each rule of a location constraint.
json rule_values(const std::string& resource, const pugi::xml_node& constraint) {
  std::vector<std::string> rules, scores;
  for (const auto& rule : constraint.children("rule")) {
    rules.push_back(edit::rule_as_argument(rule));
    scores.emplace_back(xml::attribute_or(rule, "score", rule.attribute("score-attribute").value()));
  }
  return {{"resource", resource}, {"rule", join(rules, "; ")}, {"score", join(scores, "; ")}};
}

}  // namespace

json describe_constraint(const pugi::xml_node& constraint) {
  const auto word = [&](const char* name, const char* otherwise = "") {
    return std::string(xml::attribute_or(constraint, name, otherwise));
  };
  const auto sentence = [](const char* id, json values, const UserMessage& message) {
    return json{{"id", id}, {"values", std::move(values)}, {"text", message.text()}};
  };
  const std::string_view type = constraint.name();
  const auto resource = word(type == "rsc_order" ? "then" : "rsc", word("rsc-pattern").c_str());
  if (constraint.child("resource_set"))
    return sentence("sets", {{"kind", type.substr(4)}}, msg::api::constraint_with_sets(type.substr(4)));
  if (constraint.child("rule"))
    return sentence("rule", rule_values(resource, constraint), msg::api::constraint_with_rule(resource));
  const auto score = word("score", "INFINITY");
  const bool is_negative = score.starts_with('-'), is_mandatory = score.ends_with("INFINITY");
  if (type == "rsc_location") {
    const auto amount = is_negative ? score.substr(1) : score;
    return sentence(is_negative ? "avoids" : "prefers",
                    {{"resource", resource}, {"node", word("node")}, {"score", amount}},
                    is_negative ? msg::api::constraint_avoids(resource, word("node"), amount)
                                : msg::api::constraint_prefers(resource, word("node"), amount));
  }
  if (type == "rsc_colocation") {
    const auto message = is_negative ? msg::api::constraint_apart(resource, word("with-rsc"))
                                     : msg::api::constraint_together(resource, word("with-rsc"));
    return sentence(is_negative    ? is_mandatory ? "apart" : "rather_apart"
                    : is_mandatory ? "with"
                                   : "rather_with",
                    {{"resource", resource}, {"other", word("with-rsc")}, {"score", score}},
                    is_mandatory ? message : msg::api::constraint_optional(message, score));
  }
  if (type == "rsc_order") {
    const auto strength = kind_of(constraint), action = word("then-action", "start");
    const auto message = msg::api::constraint_order(resource, action, word("first"));
    return sentence(action != "start"         ? "order"
                    : strength == "Mandatory" ? "after"
                                              : "rather_after",
                    {{"resource", resource}, {"other", word("first")}, {"kind", strength}},
                    strength == "Mandatory" ? message : msg::api::constraint_order_kind(message, strength));
  }
  return sentence("ticket", {{"resource", resource}, {"ticket", word("ticket")}},
                  msg::api::constraint_ticket(resource, word("ticket")));
}

json editable_attributes(const cib::Document& document, const std::string& id) {
  const auto constraint = find_constraint(document, id);
  const std::string_view type = constraint.name();
  auto values = json::object();
  if (type == "rsc_order") values["kind"] = kind_of(constraint);
  // Rules and resource sets have their own scores, which the web UI does not edit.
  if (constraint.child("rule") || constraint.child("resource_set")) return values;
  if (type == "rsc_location") values["node"] = xml::attribute_or(constraint, "node");
  if (type == "rsc_location" || type == "rsc_colocation")
    values["score"] = xml::attribute_or(constraint, "score", "INFINITY");
  return values;
}

edit::EditResult edit_constraint(const edit::EditContext& context, const std::string& id, const json& args) {
  edit::EditResult change;
  edit::Draft draft(context.document);
  auto constraint = find_constraint(draft.document(), id);
  if (!constraint) {
    change.add_error(msg::explain::constraint_not_found(id));
    return change;
  }
  const auto known = editable_attributes(context.document, id);
  for (const auto* name : editable_names) {
    const auto word = args.find(name);
    if (word == args.end()) continue;
    const auto value = word->get<std::string>();
    if (!known.contains(name))
      change.add_error(msg::api::attribute_not_editable(id, name));
    else if (value.empty())
      change.add_error(msg::api::attribute_required(id, name), name);
    else
      edit::check_options(change, {{name, value}}, {{"node", ""}, {"score", ""}, {"kind", kinds}});
    if (std::string_view(name) == "kind") constraint.remove_attribute("score");
    xml::set_attribute(constraint, name, value);
  }
  if (change.errors.empty()) change.operations = draft.operations();
  return change;
}

std::string edit_xml(const cib::Document& document, const std::string& id, const json& args) {
  const auto constraint = find_constraint(document, id);
  if (!constraint) return {};
  auto element = fmt::format("<{} id=\"{}\"", constraint.name(), xml::escape(id));
  for (const auto* name : editable_names)
    if (const auto word = args.find(name); word != args.end())
      element += fmt::format(" {}=\"{}\"", name, xml::escape(word->get<std::string>()));
  return element + "/>";
}

}  // namespace relevo::cli::hostd::api

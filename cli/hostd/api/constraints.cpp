// Describes, creates and edits location, colocation, ordering and ticket constraints for the web UI.
#include "cli/hostd/api/constraints.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/clone_requests.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/clone_request.hpp"
#include "common/message/codes/explain.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/constraints.hpp"
#include "resmgr/edit/location.hpp"
#include "resmgr/edit/rule_format.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr std::array editable_names{"node", "score", "kind"};
constexpr const char* kinds = "Mandatory/Optional/Serialize";

/// An attribute that gives the role or the action of one resource of a constraint.
struct Qualifier {
  std::string_view element;
  const char* member;     ///< its name in a request
  const char* attribute;  ///< its name in the CIB
  const char* resource;   ///< the attribute that names the resource
  const char* choices;
};
constexpr std::array qualifiers{
    Qualifier{"rsc_location", "role", "role", "rsc", location_roles},
    Qualifier{"rsc_colocation", "role", "rsc-role", "rsc", colocation_roles},
    Qualifier{"rsc_colocation", "other_role", "with-rsc-role", "with-rsc", colocation_roles},
    Qualifier{"rsc_order", "other_action", "first-action", "first", order_actions},
    Qualifier{"rsc_order", "action", "then-action", "then", order_actions},
};

/// Returns the role in an attribute by its current name, or an empty string if it applies to all instances.
std::string role_in(const pugi::xml_node& element, const char* attribute) {
  auto role = edit::canonical_role(xml::attribute_or(element, attribute));
  return role == "Started" ? std::string() : role;
}

/// Returns the action in an attribute of an ordering constraint. `then-action` defaults to `first-action`.
std::string action_in(const pugi::xml_node& order, const char* attribute) {
  return std::string(xml::attribute_or(order, attribute, xml::attribute_or(order, "first-action", "start")));
}

std::string effective_value(const pugi::xml_node& constraint, const Qualifier& qualifier) {
  if (qualifier.element == "rsc_order") return action_in(constraint, qualifier.attribute);
  const auto role = role_in(constraint, qualifier.attribute);
  // The scheduler applies a location constraint for the unpromoted role to all instances.
  return role.empty() || (qualifier.element == "rsc_location" && role == "Unpromoted") ? "Started" : role;
}

UserMessage with_role(const std::string& resource, const std::string& role) {
  return role.empty() ? verbatim(resource) : msg::clone_request::constraint_with_role(resource, role);
}

/// Returns the members of each resource set with its role or action, such as `db-clone (Promoted); VIP web`.
std::string sets_text(const pugi::xml_node& constraint) {
  std::vector<std::string> sets;
  for (const auto& set : constraint.children("resource_set")) {
    std::vector<std::string> ids;
    for (const auto& member : set.children("resource_ref")) ids.emplace_back(xml::attribute_or(member, "id"));
    sets.push_back(
        with_role(join(ids, " "), std::string(xml::attribute_or(set, "action", role_in(set, "role")))).text());
  }
  return join(sets, "; ");
}

/// Returns the attributes that an edit writes, by their names in the CIB.
edit::Pairs edited_attributes(const cib::Document& document, const pugi::xml_node& constraint, const json& args) {
  edit::Pairs attributes, qualified;
  for (const auto* name : editable_names)
    if (args.contains(name)) attributes.emplace_back(name, args[name].get<std::string>());
  bool differs = false;
  for (const auto& one : qualifiers) {
    if (one.element != constraint.name()) continue;
    const auto current = effective_value(constraint, one), value = args.value(one.member, current);
    differs = differs || value != current;
    qualified.emplace_back(one.attribute, one.element == "rsc_order" ? value : edit::role_for_schema(document, value));
  }
  // Both sides are written, because the default of one action is the other action.
  if (differs) attributes.insert(attributes.end(), qualified.begin(), qualified.end());
  return attributes;
}

void set_attributes(pugi::xml_node constraint, const edit::Pairs& attributes) {
  for (const auto& [name, value] : attributes) {
    if (name == "kind") constraint.remove_attribute("score");
    xml::set_attribute(constraint, name, value);
  }
}

pugi::xml_node find_constraint(const cib::Document& document, const std::string& id) {
  return document.section("constraints").find_child_by_attribute("id", id.c_str());
}

/// Returns the `kind` of an ordering constraint. Older configurations have a `score` instead, where 0 means Optional.
std::string kind_of(const pugi::xml_node& order) {
  const std::string_view score = xml::attribute_or(order, "score", "INFINITY");
  return std::string(xml::attribute_or(order, "kind", score == "0" ? "Optional" : "Mandatory"));
}

/// Returns the expression, the score and the role of each rule of a location constraint.
json rule_values(const std::string& resource, const pugi::xml_node& constraint) {
  std::vector<std::string> rules, scores, roles;
  for (const auto& rule : constraint.children("rule")) {
    rules.push_back(edit::rule_as_argument(rule));
    scores.emplace_back(xml::attribute_or(rule, "score", rule.attribute("score-attribute").value()));
    const auto role = role_in(rule.attribute("role") ? rule : constraint, "role");
    roles.push_back(role.empty() ? "Started" : role);
  }
  if (std::ranges::count(roles, roles.front()) == std::ssize(roles)) roles.resize(roles.front() == "Started" ? 0 : 1);
  return {
      {"resource", resource}, {"rule", join(rules, "; ")}, {"score", join(scores, "; ")}, {"role", join(roles, "; ")}};
}

}  // namespace

json describe_constraint(const pugi::xml_node& constraint) {
  const auto word = [&](const char* name, const char* otherwise = "") {
    return std::string(xml::attribute_or(constraint, name, otherwise));
  };
  const auto sentence = [](const char* id, json values, const UserMessage& message) {
    // A role is listed only if the constraint has one.
    for (const auto* name : {"role", "other_role"})
      if (values.value(name, "").empty()) values.erase(name);
    return json{{"id", id}, {"values", std::move(values)}, {"text", message.text()}};
  };
  const std::string_view type = constraint.name();
  const auto resource = word(type == "rsc_order" ? "then" : "rsc", word("rsc-pattern").c_str());
  if (constraint.child("resource_set"))
    return sentence("sets", {{"kind", type.substr(4)}, {"sets", sets_text(constraint)}},
                    msg::api::constraint_with_sets(type.substr(4)));
  if (constraint.child("rule")) {
    const auto values = rule_values(resource, constraint);
    return sentence("rule", values, msg::api::constraint_with_rule(with_role(resource, values.value("role", ""))));
  }
  const auto score = word("score", "INFINITY");
  const bool is_negative = score.starts_with('-'), is_mandatory = score.ends_with("INFINITY");
  const auto role = role_in(constraint, type == "rsc_location" ? "role" : "rsc-role");
  const auto subject = with_role(resource, role);
  if (type == "rsc_location") {
    const auto amount = is_negative ? score.substr(1) : score;
    return sentence(is_negative ? "avoids" : "prefers",
                    {{"resource", resource}, {"node", word("node")}, {"score", amount}, {"role", role}},
                    is_negative ? msg::api::constraint_avoids(subject, word("node"), amount)
                                : msg::api::constraint_prefers(subject, word("node"), amount));
  }
  if (type == "rsc_colocation") {
    const auto other = word("with-rsc"), other_role = role_in(constraint, "with-rsc-role");
    const auto message = is_negative ? msg::api::constraint_apart(subject, with_role(other, other_role))
                                     : msg::api::constraint_together(subject, with_role(other, other_role));
    return sentence(
        is_negative    ? is_mandatory ? "apart" : "rather_apart"
        : is_mandatory ? "with"
                       : "rather_with",
        {{"resource", resource}, {"other", other}, {"score", score}, {"role", role}, {"other_role", other_role}},
        is_mandatory ? message : msg::api::constraint_optional(message, score));
  }
  if (type == "rsc_order") {
    const auto strength = kind_of(constraint), other = word("first");
    const auto action = action_in(constraint, "then-action"), other_action = action_in(constraint, "first-action");
    json values{{"resource", resource}, {"other", other}, {"kind", strength}};
    auto message = msg::api::constraint_order(resource, action, other);
    if (action != "start" || other_action != "start") {
      values.update({{"action", action}, {"other_action", other_action}});
      message = msg::clone_request::constraint_actions(other_action, other, action, resource);
    }
    return sentence(action != "start"         ? "order"
                    : strength == "Mandatory" ? "after"
                                              : "rather_after",
                    std::move(values),
                    strength == "Mandatory" ? message : msg::api::constraint_order_kind(message, strength));
  }
  return sentence("ticket", {{"resource", resource}, {"ticket", word("ticket")}, {"role", role}},
                  msg::api::constraint_ticket(subject, word("ticket")));
}

std::optional<std::string> location_id_by_role(const cib::Document& document, const ChangeRequest& request) {
  if (request.action != "prefer") return std::nullopt;
  const auto resource = request.arg("resource"), node = request.arg("node"), role = request.arg("role");
  bool has_roles = !role.empty();
  std::string id;
  for (const auto& location : document.section("constraints").children("rsc_location")) {
    if (xml::attribute_or(location, "rsc") != resource || xml::attribute_or(location, "node") != node) continue;
    has_roles = has_roles || role_in(location, "role") == "Promoted";
    if (edit::canonical_role(xml::attribute_or(location, "role")) == role) id = xml::attribute_or(location, "id");
  }
  if (!has_roles) return std::nullopt;
  // Reusing the ID makes a repeated request change nothing. `resource clear` would delete one that starts with `cli-`.
  if (!id.empty() && !id.starts_with("cli-")) return id;
  const auto suffix = role.empty() ? request.arg("score") : role;
  return edit::new_id(edit::Draft(document), fmt::format("location-{}-{}-{}", resource, node, suffix));
}

edit::EditResult create_constraint(const edit::EditContext& context, const ChangeRequest& request) {
  const auto resource = request.arg("resource"), other = request.arg("other"), score = request.arg("score");
  const bool is_location = request.action == "prefer", is_order = request.action == "after";
  const std::string_view element = is_location ? "rsc_location" : is_order ? "rsc_order" : "rsc_colocation";
  edit::EditResult change;
  for (const auto& one : qualifiers)
    if (one.element == element)
      check_role_or_action(context.document, std::string_view(one.member).starts_with("other") ? other : resource,
                           one.member, request.arg(one.member), one.choices, change);
  if (!change.errors.empty()) return change;
  if (is_order) {
    const auto kind = request.arg("kind");
    return edit::add_ordering(context, {other, request.arg("other_action")}, {resource, request.arg("action")},
                              kind.empty() ? edit::Options{} : edit::Options{{"kind", kind}});
  }
  const auto role = request.arg("role");
  if (!is_location) {
    change = edit::colocate(context, {resource, role}, {other, request.arg("other_role")}, score, {});
    if ((request.action == "apart") != score.starts_with('-'))
      change.add_error(msg::api::colocation_score_sign(), "score");
    return change;
  }
  const edit::Preference preference{request.arg("node"), score};
  const auto id = location_id_by_role(context.document, request);
  if (!id) return edit::prefer(context, {resource}, {preference}, false);
  if (role.empty()) return edit::add_location(context, *id, {resource}, preference, {});
  // The command accepts a role only with --force. The role was checked above.
  return edit::add_location({context.document, true, context.live}, *id, {resource}, preference,
                            {{"role", edit::role_for_schema(context.document, role)}});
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
  for (const auto& one : qualifiers)
    if (one.element == type && is_promotable_clone(document, constraint.attribute(one.resource).value()))
      values[one.member] = effective_value(constraint, one);
  return values;
}

edit::EditResult edit_constraint(const edit::EditContext& context, const std::string& id, const json& args) {
  edit::EditResult change;
  edit::Draft draft(context.document);
  const auto constraint = find_constraint(draft.document(), id);
  if (!constraint) {
    change.add_error(msg::explain::constraint_not_found(id));
    return change;
  }
  const auto known = editable_attributes(context.document, id);
  for (const auto& [name, word] : args.items()) {
    if (name == "id") continue;
    const auto value = word.get<std::string>();
    const auto qualifier = std::ranges::find_if(qualifiers, [&, member = name](const Qualifier& one) {
      return one.element == constraint.name() && one.member == member;
    });
    if (!known.contains(name))
      change.add_error(msg::api::attribute_not_editable(id, name));
    else if (value.empty())
      change.add_error(msg::api::attribute_required(id, name), name);
    else if (qualifier == qualifiers.end())
      edit::check_options(change, {{name, value}}, {{"node", ""}, {"score", ""}, {"kind", kinds}});
    else if (json(value) != known[name])
      edit::check_options(change, {{name, value}}, {{name, qualifier->choices}});
  }
  if (!change.errors.empty()) return change;
  set_attributes(constraint, edited_attributes(context.document, constraint, args));
  change.operations = draft.operations();
  return change;
}

ConstraintXml edit_xml(const cib::Document& document, const std::string& id, const json& args) {
  const auto constraint = find_constraint(document, id);
  if (!constraint) return {};
  const bool replaces = args.contains("kind") && constraint.attribute("score");
  pugi::xml_document text;
  auto element = replaces ? text.append_copy(constraint) : text.append_child(constraint.name());
  xml::set_attribute(element, "id", id);
  set_attributes(element, edited_attributes(document, constraint, args));
  return {std::string(trim(xml::print(element, xml::Style::compact))), replaces};
}

}  // namespace relevo::cli::hostd::api

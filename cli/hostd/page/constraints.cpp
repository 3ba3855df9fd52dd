// Describes and edits location, colocation, ordering and ticket constraints for the web UI.
#include "cli/hostd/page/constraints.hpp"

#include <array>

#include <fmt/format.h>

#include "cli/verbs/constraint_parts.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::hostd::page {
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

}  // namespace

json constraint_said(const pugi::xml_node& constraint) {
  const auto word = [&](const char* name, const char* otherwise = "") {
    return std::string(xml::attribute_or(constraint, name, otherwise));
  };
  const auto said = [](const char* id, json values, std::string text) {
    return json{{"id", id}, {"values", std::move(values)}, {"text", std::move(text)}};
  };
  const std::string_view type = constraint.name();
  const auto resource = word(type == "rsc_order" ? "then" : "rsc", word("rsc-pattern").c_str());
  if (constraint.child("resource_set"))
    return said("sets", {{"kind", type.substr(4)}}, fmt::format("{} of several resources", type.substr(4)));
  if (constraint.child("rule"))
    return said("rule", {{"resource", resource}}, fmt::format("{} goes where a rule says", resource));
  const auto score = word("score", "INFINITY");
  const bool is_below = score.starts_with('-'), is_firm = score.ends_with("INFINITY");
  if (type == "rsc_location") {
    const auto amount = is_below ? score.substr(1) : score;
    return said(is_below ? "avoids" : "prefers", {{"resource", resource}, {"node", word("node")}, {"score", amount}},
                fmt::format("{} {} {} with {}", resource, is_below ? "avoids" : "prefers", word("node"), amount));
  }
  if (type == "rsc_colocation") {
    const auto text = fmt::format("{} runs {} {}", resource, is_below ? "apart from" : "with", word("with-rsc"));
    return said(is_below  ? is_firm ? "apart" : "rather_apart"
                : is_firm ? "with"
                          : "rather_with",
                {{"resource", resource}, {"other", word("with-rsc")}, {"score", score}},
                is_firm ? text : fmt::format("{} if it can ({})", text, score));
  }
  if (type == "rsc_order") {
    const auto strength = kind_of(constraint), action = word("then-action", "start");
    const auto text = fmt::format("{} {}s after {}", resource, action, word("first"));
    return said(action != "start"         ? "order"
                : strength == "Mandatory" ? "after"
                                          : "rather_after",
                {{"resource", resource}, {"other", word("first")}, {"kind", strength}},
                strength == "Mandatory" ? text : fmt::format("{} ({})", text, strength));
  }
  return said("ticket", {{"resource", resource}, {"ticket", word("ticket")}},
              fmt::format("{} needs the ticket {}", resource, word("ticket")));
}

json editable(const cib::Document& document, const std::string& id) {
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

verbs::Change edit_constraint(const verbs::Asked& asked, const std::string& id, const json& words) {
  verbs::Change change;
  verbs::Draft draft(asked.document);
  auto constraint = find_constraint(draft.document(), id);
  if (!constraint) {
    change.refuse(fmt::format("there is no constraint '{}'", id));
    return change;
  }
  const auto known = editable(asked.document, id);
  for (const auto* name : editable_names) {
    const auto word = words.find(name);
    if (word == words.end()) continue;
    const auto value = word->get<std::string>();
    if (!known.contains(name))
      change.refuse(fmt::format("'{}' has no {} that could be changed", id, name));
    else if (value.empty())
      change.refuse(fmt::format("'{}' cannot be without a {}", id, name), name);
    else
      verbs::check_options(change, {{name, value}}, {{"node", ""}, {"score", ""}, {"kind", kinds}});
    if (std::string_view(name) == "kind") constraint.remove_attribute("score");
    xml::set_attribute(constraint, name, value);
  }
  if (change.refusals.empty()) change.operations = draft.operations();
  return change;
}

std::string edit_xml(const cib::Document& document, const std::string& id, const json& words) {
  const auto constraint = find_constraint(document, id);
  if (!constraint) return {};
  auto element = fmt::format("<{} id=\"{}\"", constraint.name(), xml::escape(id));
  for (const auto* name : editable_names)
    if (const auto word = words.find(name); word != words.end())
      element += fmt::format(" {}=\"{}\"", name, xml::escape(word->get<std::string>()));
  return element + "/>";
}

}  // namespace relevo::cli::hostd::page

// Builds and finds cli-prefer-* and cli-ban-* constraints. Source: the output of crm_resource 2.1.5 on CIB files.
#include "resmgr/edit/move_constraints.hpp"

#include <fmt/format.h>

#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::edit {
namespace {

std::string prefer_id(const std::string& resource) { return "cli-prefer-" + resource; }
std::string ban_id(const std::string& resource, const std::string& node) {
  return fmt::format("cli-ban-{}-on-{}", resource, node);
}

/// The IDs of the elements inside a constraint that has a lifetime.
struct RuleIds {
  std::string rule, expression, end;
};

/// Returns the XML of the constraint. One with a lifetime has a rule that tests the node name and the date.
std::string location_text(const MoveRequest& request, const std::string& id, const RuleIds& ids, const char* score) {
  pugi::xml_document document;
  auto location = document.append_child("rsc_location");
  xml::set_attribute(location, "id", id);
  xml::set_attribute(location, "rsc", request.resource);
  xml::set_attribute(location, "role", request.promoted ? "Promoted" : "Started");
  if (request.until.empty()) {
    xml::set_attribute(location, "node", request.node);
    xml::set_attribute(location, "score", score);
    return xml::print(location, xml::Style::compact);
  }
  auto rule = location.append_child("rule");
  xml::set_attribute(rule, "id", ids.rule);
  xml::set_attribute(rule, "score", score);
  xml::set_attribute(rule, "boolean-op", "and");
  auto node = rule.append_child("expression");
  xml::set_attribute(node, "id", ids.expression);
  xml::set_attribute(node, "attribute", "#uname");
  xml::set_attribute(node, "operation", "eq");
  xml::set_attribute(node, "value", request.node);
  xml::set_attribute(node, "type", "string");
  auto end = rule.append_child("date_expression");
  xml::set_attribute(end, "id", ids.end);
  xml::set_attribute(end, "operation", "lt");
  xml::set_attribute(end, "end", request.until);
  return xml::print(location, xml::Style::compact);
}

/// Appends an operation that deletes the location constraint, if it exists.
void remove_location_if_exists(EditResult& change, const cib::Document& document, const std::string& id) {
  if (id_exists(document, id))
    change.operations.push_back(
        {cib::Verb::remove, "constraints", fmt::format("<rsc_location id=\"{}\"/>", xml::escape(id))});
}

/// Returns the node of a move or ban constraint, from its `node` attribute or from its rule.
std::string_view node_of(const pugi::xml_node& location) {
  if (const auto node = xml::attribute(location, "node")) return *node;
  return xml::attribute_or(location.child("rule").child("expression"), "value");
}

bool has_expired(const pugi::xml_node& location, WallTime now) {
  const auto end = rules::parse_date(xml::attribute_or(location.child("rule").child("date_expression"), "end"));
  return end && end->seconds <= now.seconds;
}

}  // namespace

bool is_banned(const cib::Document& document, const MoveRequest& request) {
  return id_exists(document, ban_id(request.resource, request.node));
}

std::string expiry_time(WallTime now, std::chrono::milliseconds lifetime) {
  const auto at = rules::calendar(WallTime{now.seconds + lifetime.count() / 1000});
  return fmt::format("{:04}-{:02}-{:02} {:02}:{:02}:{:02}Z", at.year, at.month, at.monthday, at.hour, at.minute,
                     at.second);
}

EditResult prefer(const EditContext& context, const MoveRequest& request) {
  EditResult change;
  const auto id = prefer_id(request.resource);
  remove_location_if_exists(change, context.document, id);
  remove_location_if_exists(change, context.document, ban_id(request.resource, request.node));
  const RuleIds ids{"cli-prefer-rule-" + request.resource, "cli-prefer-expr-" + request.resource,
                    "cli-prefer-lifetime-end-" + request.resource};
  change.operations.push_back({cib::Verb::create, "constraints", location_text(request, id, ids, "INFINITY")});
  return change;
}

EditResult ban(const EditContext& context, const MoveRequest& request) {
  EditResult change;
  const auto id = ban_id(request.resource, request.node);
  remove_location_if_exists(change, context.document, id);
  const RuleIds ids{id + "-rule", id + "-expr", id + "-lifetime"};
  change.operations.push_back({cib::Verb::create, "constraints", location_text(request, id, ids, "-INFINITY")});
  const auto warning = request.promoted ? msg::edit::promotion_ban_created : msg::edit::ban_created;
  change.warnings.push_back(warning(id, request.resource, request.node));
  return change;
}

EditResult clear_move_constraints(const EditContext& context, const ClearRequest& wanted) {
  EditResult change;
  for (const auto& location : context.document.section("constraints").children("rsc_location")) {
    const std::string id(xml::attribute_or(location, "id"));
    const auto node = node_of(location);
    const bool is_move_constraint =
        id == prefer_id(wanted.resource) || id == ban_id(wanted.resource, std::string(node));
    const bool is_any_node = wanted.node.empty() || (wanted.any_move && id == prefer_id(wanted.resource));
    if (!is_move_constraint || (!is_any_node && node != wanted.node)) continue;
    if (wanted.promoted && xml::attribute_or(location, "role") != "Promoted") continue;
    if (wanted.only_expired && !has_expired(location, wanted.now)) continue;
    remove_location_if_exists(change, context.document, id);
    change.info.push_back(msg::edit::removing_move_constraint(id));
  }
  return change;
}

}  // namespace relevo::edit

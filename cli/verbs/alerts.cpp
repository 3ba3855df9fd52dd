// Validates edits of alerts and recipients and turns them into CIB operations.
#include "cli/verbs/alerts.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/constraint_parts.hpp"
#include "cli/verbs/draft.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

/// Applies the settings to an alert or recipient. `target` names the attribute for wish.target: path or value.
void write_wish(const Draft& draft, pugi::xml_node node, const char* target, const AlertWish& wish) {
  if (wish.target) xml::set_attribute(node, target, *wish.target);
  if (wish.description && wish.description->empty()) node.remove_attribute("description");
  if (wish.description && !wish.description->empty()) xml::set_attribute(node, "description", *wish.description);
  update_block(draft, node, "instance_attributes", wish.options);
  update_block(draft, node, "meta_attributes", wish.meta);
}

/// Warns about unknown meta attributes and about a timeout that cannot be parsed.
void check_alert_meta(Change& change, const AlertWish& wish) {
  for (const auto& [name, value] : wish.meta) {
    if (name != "timeout" && name != "timestamp-format" && name != "enabled")
      change.warnings.push_back(
          fmt::format("nobody knows the meta option '{}': there are 'enabled', 'timeout', 'timestamp-format'", name));
    if (name == "timeout" && !value.empty() && !parse_duration(value)) change.warnings.push_back(bad_time(name, value));
  }
}

/// Adds a forceable error if another recipient of the alert has the same value. Each event would be sent twice.
void check_value(const Asked& asked, Change& change, const pugi::xml_node& alert, const AlertWish& wish) {
  for (const auto& other : alert.children("recipient"))
    if (wish.target && xml::attribute_or(other, "value") == *wish.target && xml::attribute_or(other, "id") != wish.id)
      change.object(asked, fmt::format("Recipient '{}' in alert '{}' already exists", *wish.target,
                                       xml::attribute_or(alert, "id")));
}

/// Deletes the elements with the tag `element` and the given IDs. `kind` names them in error messages.
Change remove_from_alerts(const Asked& asked, const std::vector<std::string>& ids, const char* element,
                          const char* kind) {
  Change change;
  Draft draft(asked.document);
  for (const auto& id : ids) {
    auto found = xml::find(draft.section("alerts"), element, id);
    if (found)
      found.parent().remove_child(found);
    else
      change.refuse(fmt::format("{} '{}' does not exist", kind, id));
  }
  change.operations = draft.operations();
  return change;
}

}  // namespace

Change create_alert(const Asked& asked, const AlertWish& wish) {
  Change change;
  Draft draft(asked.document);
  check_alert_meta(change, wish);
  if (!wish.target || wish.target->empty()) change.refuse("required option 'path' is missing");
  if (!wish.id.empty()) check_new_id(draft, change, wish.id);
  auto alert = draft.section("alerts").append_child("alert");
  xml::set_attribute(alert, "id", wish.id.empty() ? new_id(draft, "alert") : wish.id);
  write_wish(draft, alert, "path", wish);
  change.operations = draft.operations();
  return change;
}

Change update_alert(const Asked& asked, const AlertWish& wish) {
  Change change;
  Draft draft(asked.document);
  check_alert_meta(change, wish);
  auto alert = xml::child(draft.section("alerts"), "alert", wish.id);
  if (!alert) {
    change.refuse(fmt::format("alert '{}' does not exist", wish.id));
    return change;
  }
  if (wish.target && wish.target->empty()) change.refuse("an alert needs a 'path'");
  write_wish(draft, alert, "path", wish);
  change.operations = draft.operations();
  return change;
}

Change remove_alerts(const Asked& asked, const std::vector<std::string>& ids) {
  return remove_from_alerts(asked, ids, "alert", "alert");
}

Change add_recipient(const Asked& asked, const std::string& id, const AlertWish& wish) {
  Change change;
  Draft draft(asked.document);
  check_alert_meta(change, wish);
  auto alert = xml::child(draft.section("alerts"), "alert", id);
  if (!alert) change.refuse(fmt::format("alert '{}' does not exist", id));
  if (!wish.target || wish.target->empty()) change.refuse("required option 'value' is missing");
  if (!change.refusals.empty()) return change;
  check_value(asked, change, alert, wish);
  if (!wish.id.empty()) check_new_id(draft, change, wish.id);
  auto recipient = alert.append_child("recipient");
  xml::set_attribute(recipient, "id", wish.id.empty() ? new_id(draft, fmt::format("{}-recipient", id)) : wish.id);
  write_wish(draft, recipient, "value", wish);
  change.operations = draft.operations();
  return change;
}

Change update_recipient(const Asked& asked, const AlertWish& wish) {
  Change change;
  Draft draft(asked.document);
  check_alert_meta(change, wish);
  auto recipient = xml::find(draft.section("alerts"), "recipient", wish.id);
  if (!recipient) change.refuse(fmt::format("recipient '{}' does not exist", wish.id));
  if (wish.target && wish.target->empty()) change.refuse("a recipient needs a 'value'");
  if (!change.refusals.empty()) return change;
  check_value(asked, change, recipient.parent(), wish);
  write_wish(draft, recipient, "value", wish);
  change.operations = draft.operations();
  return change;
}

Change remove_recipients(const Asked& asked, const std::vector<std::string>& ids) {
  return remove_from_alerts(asked, ids, "recipient", "recipient");
}

}  // namespace relevo::cli::verbs

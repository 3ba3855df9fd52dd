// Validates edits of alerts and recipients and turns them into CIB operations.
#include "resmgr/edit/alerts.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/value_removal.hpp"

namespace relevo::edit {
namespace {

/// Applies the settings to an alert or recipient. `target` names the attribute for spec.target: path or value.
void apply_alert_spec(const Draft& draft, pugi::xml_node node, const char* target, const AlertSpec& spec,
                      EditResult& change) {
  if (spec.target && !spec.target->empty()) xml::set_attribute(node, target, *spec.target);
  if (spec.description && spec.description->empty()) node.remove_attribute("description");
  if (spec.description && !spec.description->empty()) xml::set_attribute(node, "description", *spec.description);
  update_values(draft, node, "instance_attributes", spec.options, change);
  update_values(draft, node, "meta_attributes", spec.meta, change);
}

/// Warns about unknown meta attributes and about a timeout that cannot be parsed.
void check_alert_meta(EditResult& change, const AlertSpec& spec) {
  for (const auto& [name, value] : spec.meta) {
    if (name != "timeout" && name != "timestamp-format" && name != "enabled")
      change.warnings.push_back(msg::edit::unknown_alert_meta_option(name));
    if (name == "timeout" && !value.empty() && !parse_duration(value))
      change.warnings.push_back(invalid_duration_message(name, value));
  }
}

/// Adds a forceable error if another recipient of the alert has the same value. Each event would be sent twice.
void check_duplicate_recipient(const EditContext& context, EditResult& change, const pugi::xml_node& alert,
                               const AlertSpec& spec) {
  for (const auto& other : alert.children("recipient"))
    if (spec.target && xml::attribute_or(other, "value") == *spec.target && xml::attribute_or(other, "id") != spec.id)
      change.add_forceable_error(context, msg::edit::recipient_exists(*spec.target, xml::attribute_or(alert, "id")));
}

/// Deletes the elements with the tag `element` and the given IDs. `missing` is the error for an unknown ID.
EditResult remove_from_alerts(const EditContext& context, const std::vector<std::string>& ids, const char* element,
                              MessageCode<1> missing) {
  EditResult change;
  Draft draft(context.document);
  for (const auto& id : ids) {
    auto found = xml::find(draft.section("alerts"), element, id);
    if (found)
      found.parent().remove_child(found);
    else
      change.add_error(missing(id));
  }
  change.operations = draft.operations();
  return change;
}

}  // namespace

EditResult create_alert(const EditContext& context, const AlertSpec& spec) {
  EditResult change;
  Draft draft(context.document);
  check_alert_meta(change, spec);
  if (!spec.target || spec.target->empty()) change.add_error(msg::edit::required_option_missing("path"));
  if (!spec.id.empty()) check_new_id(draft, change, spec.id);
  auto alert = draft.section("alerts").append_child("alert");
  xml::set_attribute(alert, "id", spec.id.empty() ? new_id(draft, "alert") : spec.id);
  apply_alert_spec(draft, alert, "path", spec, change);
  change.operations = draft.operations();
  return change;
}

EditResult update_alert(const EditContext& context, const AlertSpec& spec) {
  EditResult change;
  Draft draft(context.document);
  check_alert_meta(change, spec);
  auto alert = xml::child(draft.section("alerts"), "alert", spec.id);
  if (!alert) {
    change.add_error(msg::edit::alert_missing(spec.id));
    return change;
  }
  if (spec.target && spec.target->empty()) change.warnings.push_back(msg::pcs_config::alert_path_kept(spec.id));
  apply_alert_spec(draft, alert, "path", spec, change);
  change.operations = draft.operations();
  return change;
}

EditResult remove_alerts(const EditContext& context, const std::vector<std::string>& ids) {
  return remove_from_alerts(context, ids, "alert", msg::edit::alert_missing);
}

std::string new_alert_id(const cib::Document& document, const std::string& base) {
  return new_id(Draft(document), base);
}

EditResult set_alert(const EditContext& context, const AlertSpec& spec, const std::string& recipient) {
  EditResult change;
  Draft draft(context.document);
  auto alert = xml::child(draft.section("alerts"), "alert", spec.id);
  if (!alert) {
    check_new_id(draft, change, spec.id);
    alert = draft.section("alerts").append_child("alert");
    xml::set_attribute(alert, "id", spec.id);
  }
  apply_alert_spec(draft, alert, "path", spec, change);
  if (!recipient.empty() && !alert.find_child_by_attribute("recipient", "value", recipient.c_str())) {
    while (alert.child("recipient")) alert.remove_child("recipient");
    auto added = alert.append_child("recipient");
    xml::set_attribute(added, "id", new_id(draft, spec.id + "-recipient"));
    xml::set_attribute(added, "value", recipient);
  }
  change.operations = draft.operations();
  return change;
}

EditResult add_recipient(const EditContext& context, const std::string& id, const AlertSpec& spec) {
  EditResult change;
  Draft draft(context.document);
  check_alert_meta(change, spec);
  auto alert = xml::child(draft.section("alerts"), "alert", id);
  if (!alert) change.add_error(msg::edit::alert_missing(id));
  if (!spec.target || spec.target->empty()) change.add_error(msg::edit::required_option_missing("value"));
  if (!change.errors.empty()) return change;
  check_duplicate_recipient(context, change, alert, spec);
  if (!spec.id.empty()) check_new_id(draft, change, spec.id);
  auto recipient = alert.append_child("recipient");
  xml::set_attribute(recipient, "id", spec.id.empty() ? new_id(draft, fmt::format("{}-recipient", id)) : spec.id);
  apply_alert_spec(draft, recipient, "value", spec, change);
  change.operations = draft.operations();
  return change;
}

EditResult update_recipient(const EditContext& context, const AlertSpec& spec) {
  EditResult change;
  Draft draft(context.document);
  check_alert_meta(change, spec);
  auto recipient = xml::find(draft.section("alerts"), "recipient", spec.id);
  if (!recipient) change.add_error(msg::edit::recipient_missing(spec.id));
  if (spec.target && spec.target->empty()) change.add_error(msg::edit::recipient_value_empty());
  if (!change.errors.empty()) return change;
  check_duplicate_recipient(context, change, recipient.parent(), spec);
  apply_alert_spec(draft, recipient, "value", spec, change);
  change.operations = draft.operations();
  return change;
}

EditResult remove_recipients(const EditContext& context, const std::vector<std::string>& ids) {
  return remove_from_alerts(context, ids, "recipient", msg::edit::recipient_missing);
}

}  // namespace relevo::edit

// Calls the functions in resmgr/edit for cluster properties, fencing levels and alerts.
#include "cli/hostd/api/settings_changes.hpp"

#include "cli/hostd/api/settings_lists.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/alerts.hpp"
#include "resmgr/edit/fencing_levels.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::hostd::api {
namespace {

edit::EditResult refused_edit(const UserMessage& reason, const std::string& field) {
  edit::EditResult change;
  change.add_error(reason, field);
  return change;
}

edit::EditResult level_change(const ChangeRequest& request, const edit::EditContext& context) {
  if (request.arg("level").empty()) return refused_edit(msg::http_api::change_level_missing(request.arg("id")), "");
  const auto target = edit::read_fence_target(request.arg("target"));
  if (!target) return refused_edit(target.error().reason, "target");
  auto devices = split(request.arg("devices"), ',');
  if (request.action == "level_delete")
    return edit::remove_fencing_levels(context, request.arg("level"), &*target, devices);
  for (auto& device : devices) device = std::string(trim(device));
  return edit::add_fencing_level(context, request.arg("level"), *target, devices);
}

edit::AlertSpec alert_spec(const ChangeRequest& request, const char* target_member) {
  const auto given = [&](const char* name) {
    return request.args.contains(name) ? std::optional(request.arg(name)) : std::nullopt;
  };
  return {request.arg("id"), given(target_member), given("description"), request.parameters(), {}};
}

edit::EditResult maintenance_change(const edit::EditContext& context, bool is_enabled) {
  auto change = edit::set_properties(context, {{"maintenance-mode", is_enabled ? "true" : "false"}});
  if (is_enabled) change.warnings.push_back(msg::http_api::change_maintenance_note());
  return change;
}

}  // namespace

ChangeRequest with_level_members(ChangeRequest request, const cib::Document& document) {
  if (request.action != "level_delete") return request;
  const auto level = document.section("fencing-topology").find_child_by_attribute("id", request.arg("id").c_str());
  request.args["level"] = xml::attribute_or(level, "index");
  request.args["target"] = level_target(level);
  request.args["devices"] = xml::attribute_or(level, "devices");
  return request;
}

std::optional<edit::EditResult> settings_change(const ChangeRequest& request, const edit::EditContext& context) {
  const auto& action = request.action;
  if (action == "property") return edit::set_properties(context, {{request.arg("name"), request.arg("value")}});
  if (action == "properties") return edit::set_properties(context, request.parameters());
  if (action == "cluster_maintenance") return maintenance_change(context, true);
  if (action == "cluster_unmaintenance") return maintenance_change(context, false);
  if (action == "level_add" || action == "level_delete")
    return level_change(with_level_members(request, context.document), context);
  if (action == "alert_create") return edit::create_alert(context, alert_spec(request, "path"));
  if (action == "alert_update") return edit::update_alert(context, alert_spec(request, "path"));
  if (action == "alert_delete") return edit::remove_alerts(context, {request.arg("id")});
  if (action == "recipient_add")
    return edit::add_recipient(context, request.arg("alert"), alert_spec(request, "value"));
  if (action == "recipient_delete") return edit::remove_recipients(context, {request.arg("id")});
  return std::nullopt;
}

}  // namespace relevo::cli::hostd::api

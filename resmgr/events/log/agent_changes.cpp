// Decides from the description of a change, because rebuilding the configuration of each entry would be too slow.
#include "resmgr/events/log/agent_changes.hpp"

#include <algorithm>

#include "common/message/codes/change.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/cib/maintained_properties.hpp"
#include "resmgr/events/log/legacy_text.hpp"

namespace relevo::events {

AgentChanges::AgentChanges(const cib::Document& document, const std::vector<Entry>& history)
    : state_(manifest::Objects(document)) {
  for (const auto& element : manifest::subtree(document.section("resources")))
    resources_.emplace(element.attribute("id").value());
  add_drbd_constraints(document.section("constraints"));
  // The undo patch of a deletion has the whole constraint.
  for (const auto& entry : history)
    for (const auto& text : entry.undo)
      if (pugi::xml_document patch; text.find("<rsc_location") != std::string::npos && patch.load_string(text.c_str()))
        add_drbd_constraints(patch.document_element());
}

void AgentChanges::add_drbd_constraints(const pugi::xml_node& top) {
  for (const auto& element : manifest::subtree(top))
    if (const manifest::Key key{manifest::Kind::constraint, element.attribute("id").value()};
        manifest::is_drbd_constraint({key, element}))
      drbd_constraints_.insert(key.name);
}

bool AgentChanges::is_agent_value(const UserMessage& item) const {
  using manifest::Kind;
  if (item.argument("name").empty()) return false;
  const auto object = legacy_text(item.argument("object")), name = legacy_text(item.argument("name"));
  // A description names neither the kind of the object nor the type of the set.
  const auto kind = resources_.contains(object) ? Kind::resource : Kind::node;
  if (object == legacy_text(msg::change::cluster()) &&
      (state_.is_state({Kind::properties}, "cluster_property_set", name) || name == "last-lrm-refresh"))
    return true;
  return std::ranges::any_of(std::array{"instance_attributes", "meta_attributes", "utilization"},
                             [&](const char* set_type) { return state_.is_state({kind, object}, set_type, name); });
}

bool AgentChanges::is_about_drbd_constraint(const UserMessage& item) const {
  return drbd_constraints_.contains(legacy_text(item.argument("object")));
}

bool AgentChanges::contains(const Entry& change) const {
  if (change.client == cib::resource_manager_client) return true;
  // An earlier release does not skip these changes, so its undo of one is itself a change of state.
  const bool is_undo = change.client == "undo";
  const bool writes_values = is_undo || change.client == "crm_attribute" || change.client == "crm_resource";
  const bool writes_constraints = is_undo || change.client == "cibadmin";
  // A description omits the records. An agent can record a name without changing its value, and a command records
  // that it owns a transient attribute.
  const auto changes_record = [&](std::string_view id) {
    return change.description == std::vector{msg::change::structure_only()} && change.undo.size() == 1 &&
           change.undo.front().starts_with("<diff") && change.undo.front().find(id) != std::string::npos;
  };
  if (changes_record(cib::temporary_records_id) || (writes_values && changes_record(manifest::agent_record_id)))
    return true;
  return !change.description.empty() && std::ranges::all_of(change.description, [&](const UserMessage& item) {
    return (writes_values && is_agent_value(item)) || (writes_constraints && is_about_drbd_constraint(item));
  });
}

}  // namespace relevo::events

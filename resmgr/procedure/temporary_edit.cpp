// Builds temporary edits, and records what is needed to remove them.
#include "resmgr/procedure/temporary_edit.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/procedure.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::procedure {
namespace {

constexpr std::string_view target_role = "target-role", stopped_role = "Stopped";

std::optional<std::string> own_role(const cib::Document& document, const std::string& resource) {
  return cib::edit::pair_value(cib::edit::resource_pairs(document, resource, "meta_attributes"), target_role);
}

bool has_stopped_role(const cib::Document& document, const std::string& resource) {
  return equals_ignoring_case(own_role(document, resource).value_or(""), stopped_role);
}

/// Parses the XML of an operation that resmgr/edit has built. The result belongs to `storage`.
pugi::xml_node element_of(const std::string& text, pugi::xml_document& storage) {
  storage.load_string(text.c_str());
  return storage.first_child();
}

pugi::xml_node find_location(const cib::Document& document, std::string_view id) {
  return xml::child(document.section("constraints"), "rsc_location", id);
}

}  // namespace

Result<TemporaryEdit> TemporaryEdit::stop(const cib::Document& document, const std::vector<std::string>& resources,
                                          LocalTime now) {
  TemporaryEdit temporary;
  for (const auto& resource : resources) temporary.set_stopped(document, resource);
  // The target-role of a member or of its template can override that of the group or clone.
  const auto applied = cib::apply(document, {temporary.operations_, "", "", "", now.at});
  if (!applied) return pass(applied.error());
  const auto cluster = scheduler::read_cluster_state(applied->document, now.at, now.utc_offset);
  for (const auto& resource : resources) {
    const auto index = scheduler::find_resource(cluster, resource);
    if (!index) continue;
    for (const auto member : scheduler::primitives_of(cluster, *index))
      if (const auto& row = cluster.resources[member];
          row.element && row.options.target_role != scheduler::Role::stopped)
        temporary.set_stopped(document, std::string(row.id));
  }
  return temporary;
}

void TemporaryEdit::set_stopped(const cib::Document& document, const std::string& resource) {
  if (has_stopped_role(document, resource) || std::ranges::count(roles_, resource, &ChangedRole::resource) > 0) return;
  roles_.push_back({resource, own_role(document, resource)});
  for (auto& operation : cib::edit::set_meta_attribute(document, resource, target_role, stopped_role))
    operations_.push_back(std::move(operation));
}

TemporaryEdit TemporaryEdit::prefer(const cib::Document& document, const std::string& resource, const std::string& node,
                                    bool promoted) {
  TemporaryEdit temporary;
  for (const auto& operation : edit::prefer({document}, edit::MoveRequest{resource, node, promoted}).operations) {
    pugi::xml_document storage;
    const auto location = element_of(operation.xml, storage);
    if (operation.verb == cib::Verb::create) {
      temporary.add_constraint(location);
      continue;
    }
    const std::string id(xml::attribute_or(location, "id"));
    temporary.replaced_.push_back({id, xml::print(find_location(document, id), xml::Style::compact)});
    temporary.operations_.push_back(operation);
  }
  return temporary;
}

TemporaryEdit TemporaryEdit::ban(const cib::Document& document, const std::string& resource, const std::string& node,
                                 bool promoted) {
  // The ban has the ID of `resource ban`, so that `resource clear` removes it after the command was killed.
  // If that ID is in use, the existing ban belongs to the administrator and must remain.
  pugi::xml_document storage;
  const auto location = element_of(edit::ban({document}, {resource, node, promoted}).operations.back().xml, storage);
  xml::set_attribute(location, "id", cib::edit::free_id(document, xml::attribute_or(location, "id")));
  TemporaryEdit temporary;
  temporary.add_constraint(location);
  return temporary;
}

void TemporaryEdit::add_location(const cib::Document& document, const std::string& wanted_id,
                                 const std::string& resource, const std::string& node) {
  pugi::xml_document storage;
  const auto location = storage.append_child("rsc_location");
  xml::set_attribute(location, "id", cib::edit::free_id(document, wanted_id));
  xml::set_attribute(location, "rsc", resource);
  xml::set_attribute(location, "node", node);
  xml::set_attribute(location, "score", "INFINITY");
  add_constraint(location);
}

void TemporaryEdit::add_constraint(const pugi::xml_node& location) {
  added_.push_back({std::string(xml::attribute_or(location, "id")), xml::print(location, xml::Style::compact)});
  operations_.push_back({cib::Verb::create, "constraints", added_.back().xml});
}

bool TemporaryEdit::is_own(const cib::Document& current, const Constraint& constraint) const {
  if (confirmations_.has_element(current, constraint.id)) return false;
  pugi::xml_document storage;
  const auto created = element_of(constraint.xml, storage), found = find_location(current, constraint.id);
  return std::all_of(created.attributes_begin(), created.attributes_end(), [&](const pugi::xml_attribute& attribute) {
    return xml::attribute_or(found, attribute.name()) == attribute.value();
  });
}

Operations TemporaryEdit::removal(const cib::Document& current) const {
  Operations operations;
  for (const auto& role : roles_) {
    if (!has_stopped_role(current, role.resource) || confirmations_.has_role(current, role.resource)) continue;
    for (auto& operation : role.previous
                               ? cib::edit::set_meta_attribute(current, role.resource, target_role, *role.previous)
                               : cib::edit::unset_meta_attribute(current, role.resource, target_role))
      operations.push_back(std::move(operation));
  }
  for (const auto& constraint : added_)
    if (is_own(current, constraint))
      operations.push_back(
          {cib::Verb::remove, "constraints", fmt::format("<rsc_location id=\"{}\"/>", xml::escape(constraint.id))});
  return operations;
}

Operations TemporaryEdit::reversal(const cib::Document& current) const {
  auto operations = removal(current);
  // If another client has changed, confirmed or deleted the added constraint, the older constraints are out of date.
  if (!std::ranges::all_of(added_, [&](const Constraint& added) { return is_own(current, added); })) return operations;
  for (const auto& [id, text] : replaced_)
    if (std::ranges::count(added_, id, &Constraint::id) > 0 || !find_location(current, id))
      operations.push_back({cib::Verb::create, "constraints", text});
  return operations;
}

Status TemporaryEdit::check_roles_unchanged(const cib::Document& current) const {
  for (const auto& role : roles_)
    if (edit::find_resource(current, role.resource) && !has_stopped_role(current, role.resource))
      return fail(msg::procedure::role_changed(role.resource));
  return {};
}

Status TemporaryEdit::check_temporary(const cib::Document& current) const {
  for (const auto& role : roles_)
    if (confirmations_.has_role(current, role.resource)) return fail(msg::procedure::role_changed(role.resource));
  for (const auto& constraint : added_)
    if (confirmations_.has_element(current, constraint.id))
      return fail(msg::procedure::constraint_confirmed(constraint.id));
  return {};
}

Error TemporaryEdit::with_remaining_settings(const Error& cause, bool is_certain) const {
  std::vector<UserMessage> settings;
  std::vector<std::string> commands;
  for (const auto& role : roles_) {
    settings.push_back(msg::procedure::temporary_role(role.resource));
    commands.push_back(
        fmt::format("relevo resource meta {} target-role={}", role.resource, role.previous.value_or("")));
  }
  for (const auto& constraint : added_) {
    settings.push_back(msg::procedure::temporary_constraint(constraint.id));
    commands.push_back("relevo constraint delete " + constraint.id);
  }
  if (settings.empty()) return cause;
  const auto message = is_certain ? msg::procedure::remains : msg::procedure::may_remain;
  return {message(cause.reason, join_messages(settings, ", "), join(commands, "; ")), cause.kind};
}

}  // namespace relevo::procedure

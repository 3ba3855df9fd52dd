// Builds the configuration of each phase, and stores the differences between them.
#include "cli/plans/service/phases.hpp"

#include <algorithm>

#include "cli/plans/service/placement.hpp"
#include "cli/plans/service/removal.hpp"
#include "cli/plans/service/status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"

namespace relevo::cli::service {
namespace {

std::string patch_between(const cib::Document& from, const cib::Document& to) {
  return cib::difference(from.root(), to.root(), false).value_or("");
}

/// The attribute has a set of its own, which overrides the administrator's values without changing them.
void set_temporarily(pugi::xml_node resource, const char* name, const char* value) {
  const auto id = edit::vip::id_of(resource) + temporary_set_suffix;
  auto set = edit::vip::element(resource, "meta_attributes", id);
  xml::set_attribute(set, "score", "INFINITY");
  const auto pair = edit::vip::element(set, "nvpair", id + "-" + name);
  xml::set_attribute(pair, "name", name);
  xml::set_attribute(pair, "value", value);
}

Names resources_to_stop(const Service& current, const Service& wanted) {
  const bool changes_file_system = current.definition.file_system != wanted.definition.file_system;
  Names ids;
  for (const auto& unit : current.units)
    if (changes_file_system || wanted.unit_with_id(unit.id) == nullptr) ids.push_back(unit.id);
  if (changes_file_system && !current.file_system_id.empty()) ids.push_back(current.file_system_id);
  // A health check could fail without those units, which would move the service.
  if (!ids.empty()) ids.insert(ids.end(), current.check_ids.begin(), current.check_ids.end());
  return ids;
}

cib::Document stop_configuration(const cib::Document& document, const Service& current, const Service& wanted) {
  auto copy = document.clone();
  for (const auto& id : resources_to_stop(current, wanted)) {
    const auto resource = resource_element(copy, id);
    set_temporarily(resource, "target-role", "Stopped");
    // A stopped member would stop all later ones.
    if (!wanted.units.empty() && current.definition.file_system == wanted.definition.file_system)
      resource.parent().append_move(resource);
  }
  set_clone_colocations(copy, current, "0");
  return copy;
}

Names resources_to_start(const procedure::Observation& state, const Service& current, const cib::Document& target,
                         const Service& wanted) {
  const auto node = status_of(state, current).node;
  const auto stopped = resources_to_stop(current, wanted);
  auto ids = wanted.parts();
  std::erase_if(ids, [&](const std::string& id) {
    const auto parameters = [&](const cib::Document& document) {
      const auto set = resource_element(document, id).child("instance_attributes");
      return set ? xml::print(set) : std::string();
    };
    if (is_listed(stopped, id) || parameters(state.document()) != parameters(target)) return false;
    // An unchanged check that was already failing says nothing about the change.
    return is_listed(current.check_ids, id) ||
           std::ranges::any_of(state.active(id, node), &procedure::ActiveInstance::is_running);
  });
  return ids;
}

/// Returns `target` with the members in `starting` behind the last member of their group that keeps running.
cib::Document in_trial_order(const procedure::Observation& state, const Service& current, const cib::Document& target,
                             const Service& wanted, const Names& starting) {
  auto copy = target.clone();
  if (current.units.empty() || current.definition.file_system != wanted.definition.file_system) return copy;
  for (const auto& found : copy.section("resources").select_nodes(".//group")) {
    auto group = found.node();
    if (owner_of(group) != wanted.definition.name) continue;
    std::vector<pugi::xml_node> delayed;
    for (auto member : edit::primitives_in(group)) {
      const auto id = edit::vip::id_of(member);
      if (is_listed(starting, id))
        delayed.push_back(member);
      else if (!is_listed(wanted.check_ids, id) && !state.active(id).empty())
        for (const auto& one : delayed) member = group.insert_move_after(one, member);
    }
  }
  return copy;
}

cib::Document trial_configuration(const procedure::Observation& state, const Service& current,
                                  const cib::Document& target, const Service& wanted, const Names& starting) {
  auto copy = in_trial_order(state, current, target, wanted, starting);
  for (const auto& id : starting) set_temporarily(resource_element(copy, id), "critical", "false");
  auto group = resource_element(copy, wanted.group_id);
  for (const auto& id : current.address_ids)
    if (group && !resource_element(copy, id) && !state.active(id).empty())
      group.prepend_copy(resource_element(state.document(), id));
  return copy;
}

/// critical=false on a member protects only the members before it. An address outside the group, with the other
/// services on it, would still follow the group or the new clone to another node.
void protect_addresses(const cib::Document& trial, const Service& current, const Service& wanted) {
  const auto is_outside = [&](const std::string& id) { return top_level_id(trial, id) != wanted.group_id; };
  if (!wanted.group_id.empty() && std::ranges::any_of(wanted.address_ids, is_outside))
    set_temporarily(resource_element(trial, wanted.group_id), "critical", "false");
  if (current.units.empty()) set_clone_colocations(trial, wanted, "0");
}

}  // namespace

std::vector<Phase> plan_phases(const procedure::Observation& state, const Service& current, const cib::Document& target,
                               const Service& wanted, const StartPlace& place) {
  std::vector<Phase> phases;
  auto previous = state.document().clone();
  const auto add = [&](Phase::Kind kind, cib::Document next, const Names& resources) {
    phases.push_back({kind, patch_between(previous, next), patch_between(next, previous), resources});
    previous = std::move(next);
  };
  if (const auto stopped = resources_to_stop(current, wanted); !stopped.empty())
    add(Phase::Kind::stop, stop_configuration(state.document(), current, wanted), stopped);
  const auto starting = resources_to_start(state, current, target, wanted);
  auto watched = starting;
  if (current.definition.everywhere != wanted.definition.everywhere)
    for (const auto& unit : wanted.units) watched.push_back(unit.id);
  if (!place.node.empty() ||
      (!starting.empty() && (place.keeps_addresses || !status_of(state, current).node.empty()))) {
    auto trial = trial_configuration(state, current, target, wanted, starting);
    prefer_start_node(trial, wanted, place.node);
    if (place.keeps_addresses) protect_addresses(trial, current, wanted);
    add(Phase::Kind::trial, std::move(trial), watched);
  }
  auto last = target.clone();
  // An interrupted addition may have left the constraint.
  prefer_start_node(last, wanted, "");
  add(Phase::Kind::final, std::move(last), watched);
  return phases;
}

std::vector<cib::Operation> preview_operations(const procedure::Observation& state, const Service& current,
                                               const cib::Document& target, const Service& wanted,
                                               const std::string& start_node) {
  const auto trial = in_trial_order(state, current, target, wanted, resources_to_start(state, current, target, wanted));
  prefer_start_node(trial, wanted, start_node);
  return operations_of(state.document(), {patch_between(state.document(), trial)}).value();
}

Result<std::vector<cib::Operation>> operations_of(const cib::Document& document, const Names& patches) {
  const edit::Draft draft(document);
  for (const auto& text : patches) {
    pugi::xml_document patch;
    if (!patch.load_string(text.c_str())) continue;  // an empty patch
    if (const auto done = cib::apply_patch(draft.document().root(), patch.first_child()); !done)
      return pass(done.error());
  }
  return draft.operations();
}

}  // namespace relevo::cli::service

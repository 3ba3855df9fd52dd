// Tries each node with data in a forecast: first with the temporary constraint, and then without it.
#include "cli/plans/service/placement.hpp"

#include <algorithm>

#include "cli/plans/service/status.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/service_placement.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::cli::service {
namespace {

/// A wrapper such as postgresql.service stays active without its instances, so only those count.
bool has_running_copy(const ServiceUnit& unit, const NodeReport& report) {
  auto members = unit.members;
  std::erase_if(members, [&](const auto& member) { return unit_guard::guard_target(member, unit.name) == member; });
  if (members.empty()) members.push_back(unit.name);
  return std::ranges::any_of(members, [&](const auto& member) {
    return report.states.contains(member) && report.states.at(member).is_active;
  });
}

/// A node of release 0.4.0 does not search for data. Its copy has data if that of another node has.
bool has_local_data(const ServiceUnit& unit, const NodeReport& report, const NodeReports& reports) {
  const auto was_found = [&](const NodeReport& one) { return one.data_units && is_listed(*one.data_units, unit.id); };
  if (report.data_units) return was_found(report);
  return std::ranges::any_of(reports, [&](const auto& one) { return was_found(one.second); });
}

Result<cib::Document> settled_document(const cib::Document& document, const forecast::Conditions& conditions) {
  auto outcome = forecast::predict(document, conditions, {}, forecast::Timing::ignore);
  if (!outcome) return pass(outcome.error());
  return std::move(outcome->document);
}

/// Returns the primitives outside the service that run on a node in `usual`, but not on that node in `changed`.
Names displaced_resources(const Service& service, const procedure::Observation& usual,
                          const procedure::Observation& changed) {
  Names ids;
  for (const auto& instance : usual.all())
    if (!is_listed(service.parts(), instance.primitive) && !is_listed(ids, instance.primitive) &&
        changed.active(instance.primitive, instance.node).empty())
      ids.push_back(instance.primitive);
  return ids;
}

/// Returns the status of the service after a start on `node`. The error says why it cannot start or remain there.
Result<ServiceStatus> try_start_node(const Service& service, const cib::Document& target, const std::string& node,
                                     const forecast::Conditions& conditions) {
  const auto preferred = target.clone();
  prefer_start_node(preferred, service, node);
  const auto usual = settled_document(target, conditions), started = settled_document(preferred, conditions);
  if (!usual || !started) return pass(usual ? started.error() : usual.error());
  const procedure::Observation after_start(*started, conditions.now);
  if (const auto status = status_of(after_start, service); status.node != node || !status.stopped_resource.empty())
    return fail(msg::service_placement::not_allowed(node));
  if (const auto others = displaced_resources(service, {*usual, conditions.now}, after_start); !others.empty())
    return fail(msg::service_placement::moves_others(join(others, ", ")));
  const auto released = started->clone();
  prefer_start_node(released, service, "");
  const auto in_the_end = settled_document(released, conditions);
  if (!in_the_end) return pass(in_the_end.error());
  auto status = status_of({*in_the_end, conditions.now}, service);
  if (status.node != node) return fail(msg::service_placement::prefers_other(status.node));
  return status;
}

}  // namespace

Names nodes_running_beside_data(const Service& current, const Service& wanted, const NodeReports& reports,
                                const std::string& local_node, const std::string& predicted_node) {
  Names nodes;
  for (const auto& entry : reports)
    if (std::ranges::any_of(wanted.units, [&](const ServiceUnit& unit) {
          return !is_listed(current.definition.units, unit.name) && has_running_copy(unit, entry.second) &&
                 has_local_data(unit, entry.second, reports);
        }))
      nodes.push_back(entry.first);
  for (const auto& first : {predicted_node, local_node})
    std::ranges::stable_partition(nodes, [&](const auto& node) { return node == first; });
  return nodes;
}

bool has_clients_on(const std::string& local_node, const Service& current, const Service& wanted,
                    const NodeReports& reports, const std::string& holder) {
  const auto local = reports.find(local_node);
  return current.units.empty() && holder.empty() && !wanted.definition.everywhere && local != reports.end() &&
         std::ranges::any_of(wanted.units, [&](const auto& unit) { return has_running_copy(unit, local->second); });
}

Placement place_beside_data(const Service& current, const Service& wanted, const cib::Document& target,
                            const Prediction& prediction, const Names& data_nodes,
                            const forecast::Conditions& conditions) {
  Placement placement{prediction};
  if (!current.units.empty()) {
    if (!data_nodes.empty() && !is_listed(data_nodes, prediction.address_node))
      placement.obstacle = msg::service_placement::exists_elsewhere(wanted.definition.name, data_nodes.front());
    return placement;
  }
  for (const auto& node : data_nodes) {
    if (node == prediction.address_node) break;
    auto status = try_start_node(wanted, target, node, conditions);
    if (status) {
      placement.start_node = placement.prediction.address_node = node;
      placement.prediction.unit_nodes = std::move(status->unit_nodes);
      break;
    }
    if (placement.obstacle.empty()) placement.obstacle = status.error().reason;
  }
  return placement;
}

void prefer_start_node(const cib::Document& copy, const Service& service, const std::string& node) {
  // Only a service that runs everywhere, behind the address of another resource, has no group.
  const auto& resource = service.group_id.empty() ? service.address_id : service.group_id;
  const auto id = "location-" + resource + temporary_set_suffix;
  if (node.empty()) return edit::vip::remove_by_id(copy.section("constraints"), id);
  const auto location = edit::vip::element(copy.section("constraints"), "rsc_location", id);
  xml::set_attribute(location, "rsc", resource);
  xml::set_attribute(location, "node", node);
  xml::set_attribute(location, "score", "INFINITY");
}

}  // namespace relevo::cli::service

// The checks of an addition or an update that need no access to a host.
#include "cli/plans/service/preconditions.hpp"

#include <algorithm>

#include "cli/plans/service/options.hpp"
#include "cli/plans/service/status.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/check_options.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/doctor/containers.hpp"
#include "resmgr/forecast/fencing.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::cli::service {
namespace {

Status check_fencing(const cib::Document& document, const scheduler::ClusterState& cluster, const Definition& wanted,
                     const std::vector<std::string>& nodes) {
  if (!cluster.can_fence && wanted.file_system) return fail(ErrorKind::invalid, msg::service::fencing_required());
  if (!cluster.can_fence && cluster.options.fencing)
    return fail(ErrorKind::invalid, msg::service::fence_device_missing());
  if (!wanted.file_system) return {};
  const auto failed_devices = forecast::failed_devices(cluster);
  for (const auto& node : nodes)
    if (const auto problem = forecast::fencing_problem(document, cluster, node, failed_devices); !problem.empty())
      return fail(ErrorKind::invalid, msg::service::node_not_fenceable(node, problem));
  return {};
}

/// Returns what `target` lacks in comparison with the node `peer`.
std::vector<UserMessage> differences(const NodeReport& target, const std::string& peer, const NodeReport& reference) {
  std::vector<UserMessage> found;
  for (const auto& [path, exists] : target.files)
    if (!exists && reference.files.contains(path) && reference.files.at(path))
      found.push_back(msg::service::file_missing(path, peer));
  // The cluster starts every member on every node that may run the service. Only those nodes report their sockets.
  for (const auto& [unit, set] : reference.unit_sets)
    for (const auto& member : set.members)
      if (unit_guard::guard_target(member, unit) != member && target.listeners && target.unit_sets.contains(unit) &&
          !is_listed(target.unit_sets.at(unit).members, member))
        found.push_back(msg::service_update::instance_missing(unit, member, peer));
  // A report attributes sockets only to the resources of the service.
  std::set<std::string> resources;
  for (const auto& one : reference.listeners.value_or(takeover::Listeners())) resources.insert(one.resource);
  resources.erase("");
  for (const auto& resource : resources)
    if (const auto conflict = takeover::check_ports(resource, reference.listeners, target.listeners).conflict)
      found.push_back(msg::service::with_remedy(msg::doctor::port_in_use(conflict->protocol, conflict->port, peer),
                                                msg::doctor::fix_port(conflict->port)));
  return found;
}

}  // namespace

Result<Prediction> check_cluster(const cib::Document& document, const Definition& wanted,
                                 const std::vector<cib::Operation>& operations,
                                 const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  Prediction prediction;
  for (const auto& node : cluster.nodes) {
    if (node.kind != scheduler::NodeKind::cluster) continue;
    if (!node.online || node.unclean || node.shutdown) return fail(msg::service::node_offline(node.name));
    if (node.maintenance || cluster.options.maintenance) return fail(msg::service::node_in_maintenance(node.name));
    prediction.nodes.emplace_back(node.name);
  }
  prediction.lacks_fencing = !cluster.options.fencing && prediction.nodes.size() > 1;
  if (const auto fenced = check_fencing(document, cluster, wanted, prediction.nodes); !fenced)
    return pass(fenced.error());
  if (operations.empty()) return prediction;

  const auto changed = cib::apply(document, {operations, "", "", "", now.at});
  if (!changed) return pass(changed.error());
  const auto outcome = forecast::predict(changed->document, conditions, {}, forecast::Timing::ignore);
  if (!outcome) return pass(outcome.error());
  const auto service = find_service(outcome->document, wanted.name);
  if (!service) return pass(service.error());
  auto status = status_of({outcome->document, now}, *service);
  prediction.stopped_resource = status.stopped_resource;
  prediction.address_node = status.node;
  prediction.unit_nodes = std::move(status.unit_nodes);
  return prediction;
}

Status check_change(const procedure::Observation& state, const Service& current, const Prediction& prediction) {
  for (const auto& id : current.parts())
    if (auto managed = procedure::require_managed(state.active(id)); !managed) return managed;
  // The change may be the repair of a service that has failed.
  const bool must_run = current.units.empty() || status_of(state, current).state == "running";
  if (must_run && !prediction.stopped_resource.empty())
    return fail(msg::service::would_not_start(prediction.stopped_resource));
  return {};
}

UnitSets merged_unit_sets(const NodeReports& reports) {
  UnitSets sets;
  for (const auto& [node, report] : reports)
    for (const auto& [unit, set] : report.unit_sets) merge_unit_sets(sets[unit], set);
  return sets;
}

void remove_temporary_bans(const cib::Document& document) {
  auto constraints = document.section("constraints");
  const auto is_ban = [](const pugi::xml_node& one) { return xml::attribute_or(one, "id").starts_with("cli-ban-"); };
  while (const auto ban = constraints.find_child(is_ban)) constraints.remove_child(ban);
}

void refuse_unknown_options(const Request& request, NodeReports& reports) {
  // Such a node reports the check as a syntax error, which would mislead.
  for (auto& [node, report] : reports)
    if (!report.known_options.empty() && !is_listed(report.known_options, check_options_feature) &&
        has_checks_of_release_0_5(request))
      report.problems = {msg::check_options::needs_release()};
  for (auto& [node, report] : reports)
    for (const auto& option : request_options())
      // A node that has not answered lists no options, and already has a problem.
      if (!report.known_options.empty() && !is_listed(report.known_options, option.name) && !option.nodes_may_ignore &&
          !option.values(request).empty())
        report.problems.push_back(msg::service_update::option_unknown_to_node(option.flag()));
}

std::vector<UserMessage> required_unit_problems(const procedure::Observation& state, const Service& current,
                                                const Definition& wanted, const UnitSets& sets) {
  std::vector<UserMessage> problems;
  const bool is_active = !status_of(state, current).unit_nodes.empty();
  for (const auto& [unit, set] : sets)
    for (const auto& required : set.unmanaged) {
      const auto position = std::ranges::find(wanted.units, required);
      // Its guard would keep the required unit from starting with the other one.
      if (position != wanted.units.end() && position > std::ranges::find(wanted.units, unit))
        problems.push_back(msg::service_update::required_too_late(unit, required));
      if (position == wanted.units.end() && is_active && is_listed(current.definition.units, required))
        problems.push_back(msg::service_update::still_required(unit, required, current.definition.name));
    }
  return problems;
}

std::vector<UserMessage> reported_problems(const NodeReports& reports) {
  std::vector<UserMessage> problems;
  for (const auto& [node, report] : reports)
    for (const auto& problem : report.problems) problems.push_back(msg::service::on_node(node, problem));
  return problems;
}

std::vector<UserMessage> compare_nodes(const Definition& wanted, const NodeReports& reports) {
  std::map<std::string, std::map<std::string, std::string>> images;
  for (const auto& [node, report] : reports) images[node] = report.images;
  auto problems = relevo::doctor::image_problems(images);
  const auto first_with_disk =
      std::ranges::find_if(reports, [](const auto& one) { return !one.second.file_system_uuid.empty(); });
  for (const auto& [node, report] : reports) {
    if (wanted.file_system && !report.file_system_uuid.empty() &&
        report.file_system_uuid != first_with_disk->second.file_system_uuid)
      problems.push_back(msg::service::on_node(
          node, msg::service::file_system_differs(wanted.file_system->device, first_with_disk->first)));
    // One comparison that fails is enough, because the other nodes would repeat its findings.
    for (const auto& [peer, reference] : reports) {
      const auto found = peer == node ? std::vector<UserMessage>() : differences(report, peer, reference);
      for (const auto& problem : found) problems.push_back(msg::service::on_node(node, problem));
      if (!found.empty()) break;
    }
  }
  return problems;
}

UserMessage nonlocal_bind_advice(const Definition& wanted, const NodeReports& reports) {
  std::vector<std::string> nodes;
  for (const auto& [node, report] : reports)
    if (!report.allows_nonlocal_bind) nodes.push_back(node);
  if (!wanted.everywhere || nodes.empty()) return {};
  return msg::service::nonlocal_bind(join(nonlocal_bind_settings(wanted), "=1 "), join(nodes, ", "));
}

Names nonlocal_bind_settings(const Definition& wanted) {
  std::set<std::string> settings;
  for (const auto& address : wanted.addresses)
    settings.insert(address.find(':') != std::string::npos ? "net.ipv6.ip_nonlocal_bind" : "net.ipv4.ip_nonlocal_bind");
  return {settings.begin(), settings.end()};
}

}  // namespace relevo::cli::service

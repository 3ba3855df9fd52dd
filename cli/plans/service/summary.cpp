// Chooses the messages from the definitions of a service and from the reports of the nodes.
#include "cli/plans/service/summary.hpp"

#include <algorithm>

#include "cli/plans/service/options.hpp"
#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/local_data.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/doctor/host_comparison.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/takeover/comparison_findings.hpp"

namespace relevo::cli::service {
namespace {

/// Returns whether the unit serves the whole host, and must therefore keep running on every node.
bool is_host_unit(const std::string& unit) {
  return unit.starts_with("systemd-") || is_listed({"containerd", "dbus", "dbus-broker", "docker", "networking",
                                                    "NetworkManager", "podman", "rpcbind", "rsyslog"},
                                                   short_unit_name(unit));
}

/// Returns the primitive that manages the unit, or an empty node.
pugi::xml_node resource_of_unit(const cib::Document& document, const std::string& unit) {
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (const cib::ResourceView view(primitive);
        is_listed(model::unit_members(view.type(), view.own_meta(model::units_attribute)), unit))
      return primitive;
  return {};
}

/// Returns whether the primitive belongs to a service that runs wherever `service` does.
bool runs_with(const cib::Document& document, const pugi::xml_node& primitive, const Service& service) {
  const auto other = find_service(document, owner_of(primitive));
  if (!other || other->definition.everywhere) return other.has_value();
  return !service.definition.everywhere &&
         std::ranges::find_first_of(service.address_ids, other->address_ids) != service.address_ids.end();
}

/// Returns the command that adds `required` before the unit that needs it.
std::string command_that_adds(const Definition& definition, const std::string& required, const std::string& before) {
  auto units = definition.units;
  units.insert(std::ranges::find(units, before), required);
  auto command = "relevo service update " + definition.name;
  for (const auto& unit : units) command += " --unit " + short_unit_name(unit);
  return command;
}

}  // namespace

void Summary::add_node_warnings(const NodeReports& reports) {
  for (const auto& [node, report] : reports)
    for (const auto& warning : report.warnings) warnings.push_back(msg::service::on_node(node, warning));
}

std::vector<UserMessage> owner_differences(const NodeReports& reports) {
  std::vector<UserMessage> differences;
  // Each account is compared with the first node that has reported it.
  std::map<std::string, std::string> first_nodes;
  for (const auto& [node, report] : reports)
    for (const auto& [account, ids] : report.data_owners) {
      const auto& reference = first_nodes.try_emplace(account, node).first->second;
      for (auto& one :
           relevo::doctor::owner_differences({account}, report.data_owners, reports.at(reference).data_owners)) {
        one.reference = reference;
        differences.push_back(takeover::owner_finding(node, one).text());
      }
    }
  return differences;
}

void Summary::add_local_data(const std::string& service, const std::vector<std::string>& paths) {
  takeover::LocalData data{service, takeover::displayed_paths(paths)};
  std::erase_if(data.paths, [&](const auto& path) {
    return std::ranges::any_of(reported_data, [&](const auto& old) { return is_at_or_below(path, old); });
  });
  if (data.paths.empty()) return;
  reported_data.insert(reported_data.end(), data.paths.begin(), data.paths.end());
  warnings.push_back(msg::local_data::warning(data.finding(), takeover::local_files_options(data.paths)));
}

void Summary::add_trials(const NodeReports& reports) {
  add_node_warnings(reports);
  Names passed;
  for (const auto& [node, report] : reports) {
    if (report.has_passed_trial) passed.push_back(node);
    for (const auto& problem : report.problems) warnings.push_back(msg::readiness::not_tried(node, problem));
  }
  if (!passed.empty()) info.push_back(msg::trial::passed_on(join(passed, ", ")));
}

void Summary::add_units(const cib::Document& document, const Service& service, const UnitSets& sets) {
  for (const auto& unit : service.units) {
    if (unit.members.size() > 1)
      info.push_back(
          msg::service_update::members(unit.name, join({unit.members.begin() + 1, unit.members.end()}, ", ")));
    info.push_back(
        msg::service_update::timeouts(unit.name, timeout_text(unit.start_timeout), timeout_text(unit.stop_timeout)));
    if (!sets.contains(unit.name)) continue;
    const auto& set = sets.at(unit.name);
    if (unit.stop_timeout < set.stop_timeout)
      warnings.push_back(msg::service_update::stop_timeout_short(unit.name, timeout_text(set.stop_timeout)));
    for (const auto& member : set.leave_processes) warnings.push_back(msg::service_update::leaves_processes(member));
    for (const auto& required : set.unmanaged)
      if (is_host_unit(required))
        info.push_back(msg::service_update::requires_host_unit(unit.name, required));
      else if (const auto resource = resource_of_unit(document, required); !resource)
        warnings.push_back(msg::service_update::requires_unmanaged(
            unit.name, required, command_that_adds(service.definition, required, unit.name)));
      else if (!runs_with(document, resource, service))
        warnings.push_back(msg::service_update::requires_elsewhere(unit.name, required));
    for (const auto& other : set.attached) {
      if (service.definition.everywhere || is_host_unit(other) || resource_of_unit(document, other)) continue;
      const auto& name = service.definition.name;
      warnings.push_back(other.ends_with(".service")
                             ? msg::service_update::starts_unmanaged(unit.name, other, name, short_unit_name(other))
                             : msg::service_update::starts_unmanaged_trigger(unit.name, other, name));
    }
  }
}

void Summary::add_disruption(const ServiceStatus& current, const Definition& wanted, const std::string& next_node) {
  if (current.unit_nodes.empty()) return;
  if (current.service.definition.file_system != wanted.file_system)
    warnings.push_back(msg::service_update::restarts(wanted.name));
  if (!next_node.empty() && next_node != current.node)
    warnings.push_back(msg::service_update::moves(wanted.name, next_node));
}

void Summary::add_differences(const Definition& before, const Definition& after) {
  const auto old_options = options_of(request_of(before)), new_options = options_of(request_of(after));
  for (const auto& option : old_options)
    if (!is_listed(new_options, option)) info.push_back(msg::service_update::option_removed(option));
  for (const auto& option : new_options)
    if (!is_listed(old_options, option)) info.push_back(msg::service_update::option_added(option));
  if (before.units != after.units && after.units.size() > 1)
    info.push_back(msg::service_update::order(join(after.units, ", ")));
}

void Summary::add_result(const ServiceStatus& status, const NodeReport& active, const UserMessage& bind_advice) {
  const auto& wanted = status.service.definition;
  const auto listens = [&](const auto& test) {
    return active.listeners && std::ranges::any_of(*active.listeners, [&](const takeover::Listener& one) {
             return status.service.unit_with_id(one.resource) != nullptr && test(one);
           });
  };
  info.push_back(msg::service::runs_on(wanted.name, join(status.unit_nodes, ", ")));
  for (const auto& address : wanted.addresses) {
    Names ports;
    if (active.ports.contains(address))
      for (const auto port : active.ports.at(address)) ports.push_back(std::to_string(port));
    info.push_back(ports.empty() ? msg::service::holds_address(status.node, address)
                                 : msg::service::answers(status.node, address, join(ports, ", ")));
    if (ports.empty() && active.udp_ports.empty() && !listens([](const auto& one) { return one.protocol == "UDP"; }))
      warnings.push_back(msg::service::no_port(join(wanted.units, ", "), address));
  }
  // The unit has started on the node with the address, but could not start there again after a failover.
  if (!bind_advice.empty() &&
      listens([](const auto& one) { return one.scope == takeover::listener_scope::virtual_ip; }))
    warnings.push_back(bind_advice);
}

UserMessage Summary::judge_blocked_ports(const Definition& wanted, const NodeReport& active,
                                         const NodeReports& reports) {
  const auto needed = checked_ports(wanted);
  std::set<std::uint16_t> all(active.udp_ports.begin(), active.udp_ports.end());
  for (const auto& [address, ports] : active.ports) all.insert(ports.begin(), ports.end());
  std::vector<UserMessage> errors;
  for (const auto& [node, report] : reports) {
    auto open = all;
    for (const auto& [port, cause] : report.blocked_ports) open.erase(port);
    for (const auto& [port, cause] : report.blocked_ports)
      (open.empty() || needed.contains(port) ? errors : warnings).push_back(cause);
  }
  return join_messages(errors, "\n");
}

}  // namespace relevo::cli::service

// Applies the planned change to a copy of this node's CIB, and runs the checks of `relevo doctor` against that copy.
#include "cli/commands/service/node_checks.hpp"

#include <algorithm>
#include <utility>

#include "cli/commands/service/disk_checks.hpp"
#include "cli/commands/service/reachability.hpp"
#include "cli/commands/service/unit_control.hpp"
#include "cli/diagnosis/doctor/agents.hpp"
#include "cli/diagnosis/doctor/inventory.hpp"
#include "cli/diagnosis/doctor/listeners.hpp"
#include "cli/diagnosis/doctor/local.hpp"
#include "cli/diagnosis/doctor/local_data.hpp"
#include "cli/diagnosis/doctor/storage.hpp"
#include "cli/plans/service/configuration.hpp"
#include "cli/plans/service/creation.hpp"
#include "cli/plans/service/preconditions.hpp"
#include "cli/plans/service/start_problems.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/net/tcp_probe.hpp"
#include "common/systemd/client.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/unit_guard/host/mount_assertions.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::service_command {
namespace {

using relevo::doctor::ResourceCheck;

/// The resources of a service that this node may run.
struct LocalPart {
  std::string node;
  service::Service previous, service;  ///< before and after the change
  std::vector<ResourceCheck> checks{};
  std::set<std::string> virtual_addresses{};
  std::vector<relevo::doctor::StorageResource> storage{};
  service::Names neighbors{};  ///< see service::units_on_same_node()
  doctor::ServiceData data{};  ///< only if the members of the units are known

  [[nodiscard]] bool includes(const std::string& id) const {
    return std::ranges::count(checks, id, &ResourceCheck::id) != 0;
  }
};

Result<LocalPart> plan_local_part(const io::Root& root, const service::NodeRequest& order,
                                  const service::UnitSets& sets = {}) {
  const auto local = doctor::read_local_cib(root);
  if (!local.document || local.node.empty()) return fail(local.error);
  const auto now = io::local_now();
  const auto change = order.action == service::NodeAction::check
                          ? service::add_service(*local.document, order.request, metadata::ask_agent, {}, sets, now)
                          : edit::EditResult();
  if (!change.errors.empty()) return fail(change.errors.front());
  const auto planned = cib::apply(*local.document, {change.operations, "", "", "", now.at});
  if (!planned) return pass(planned.error());
  service::remove_temporary_bans(planned->document);
  const auto found = service::find_service(planned->document, order.service);
  if (!found) return pass(found.error());
  const auto cluster = scheduler::read_cluster_state(planned->document, now.at, now.utc_offset);
  const auto node = scheduler::find_node(cluster, local.node);
  if (!node) return fail(msg::service::node_offline(local.node));

  LocalPart part{local.node,
                 service::service_of(*local.document, order.request).value_or(service::Service()),
                 *found,
                 relevo::doctor::plan_resource_checks(cluster, *node),
                 relevo::doctor::virtual_addresses(cluster, *node),
                 relevo::doctor::plan_storage_checks(cluster, *node)};
  const auto is_unrelated = [&](const auto& resource) { return !service::is_listed(found->parts(), resource.id); };
  std::erase_if(part.checks, is_unrelated);
  std::erase_if(part.storage, is_unrelated);
  part.neighbors = service::units_on_same_node(planned->document, *found, now);
  if (!sets.empty()) part.data = doctor::find_service_data(cluster, *node, order.service);
  return part;
}

void add_takeover_findings(const io::Root& root, const LocalPart& part, service::NodeReport& report) {
  constexpr std::size_t threads = 2;
  const auto deadline = doctor::Clock::now() + 60s;
  relevo::doctor::Hosts hosts;
  auto& facts = hosts[part.node].resources = doctor::check_resources(root, part.checks, threads, deadline);
  for (auto& [id, resource] : facts) {
    if (!resource.is_complete) report.problems.push_back(msg::service::checks_timed_out(id));
    // Only a comparison with the other nodes shows whether the unit needs a file.
    if (part.service.unit_with_id(id) != nullptr)
      for (const auto& [path, file] : resource.files) report.files[path] = file.exists;
    resource.files.clear();
    report.images.insert(resource.images.begin(), resource.images.end());
    // The unit is about to be disabled.
    resource.unit_warning = {};
    if (id == part.service.file_system_id && !part.service.definition.mirror &&
        !std::exchange(resource.agent_error, {}).empty())
      report.problems.push_back(msg::service::agent_missing());
  }
  relevo::doctor::Findings findings;
  relevo::doctor::judge_takeover(hosts, findings);
  // The change itself replaces or deletes the mount assertion. add_mount_assertions() reports one that would stay.
  for (const auto& unit : part.service.definition.units) {
    const auto unmet = msg::doctor::condition_failed("AssertPathIsMountPoint=" + unit_guard::asserted_mount(unit));
    std::erase_if(findings, [&](const auto& one) { return one.evidence.find(msg::doctor::condition_failed) == unmet; });
  }
  for (const auto& one : findings)
    if (!one.resource.empty())
      (one.grade == relevo::doctor::Grade::fail ? report.problems : report.warnings)
          .push_back(msg::service::with_remedy(one.evidence, one.remedy));
  // check_disk() covers the file system.
  for (const auto& resource : part.storage)
    if (part.service.unit_with_id(resource.id) != nullptr)
      for (const auto& one : doctor::gather_storage({resource}, deadline))
        report.warnings.push_back(msg::service::with_remedy(one.evidence, one.remedy));
}

UserMessage gateway_problem(const std::string& gateway) {
  // Without ping, the agent uses fping, and its validation reports if both are missing.
  if (!find_tool("ping")) return {};
  return run_tool("ping", {"-n", "-q", "-c", "1", "-w", "3", gateway}) ? UserMessage()
                                                                       : msg::service::gateway_silent(gateway);
}

bool is_sysctl_set(std::string name) {
  std::ranges::replace(name, '.', '/');
  return trim(io::read_file("/proc/sys/" + name).value_or("")) == "1";
}

/// Adds the members of a unit, and their states.
Status add_unit_set(const service::ServiceUnit& unit, service::NodeReport& report) {
  const auto set = local_unit_set(unit.name, unit.members);
  if (!set) return pass(set.error());
  report.unit_sets[unit.name] = *set;
  // Disabling a unit deletes its aliases. The sender repeats the request with the primary name.
  if (set->members.front() != unit.name)
    report.problems.push_back(msg::service::unit_is_alias(unit.name, set->members.front()));
  for (const auto& member : set->members) {
    const auto state = unit_state(member);
    if (!state) return pass(state.error());
    report.states[member] = *state;
  }
  return {};
}

/// Only a unit that joins the service is refused, so that an update can still repair an existing one.
Status add_start_problems(const LocalPart& part, service::NodeReport& report) {
  const auto show = [](const std::string& name) { return unit_guard::systemctl({"show"}, {name}); };
  for (const auto& unit : part.service.units) {
    if (!part.includes(unit.id) || service::is_listed(part.previous.definition.units, unit.name)) continue;
    const auto problem = service::start_problem(show, unit.name, part.neighbors);
    if (!problem) return pass(problem.error());
    if (!problem->empty()) report.problems.push_back(*problem);
  }
  return {};
}

/// A package can have created an empty database below the mount point of an earlier or a removed file system.
void add_mount_assertions(const LocalPart& part, bool is_forced, service::NodeReport& report) {
  const auto directory_of = [](const service::Service& one) {
    return one.definition.file_system.value_or(service::FileSystem()).directory;
  };
  const auto before = directory_of(part.previous), after = directory_of(part.service);
  for (const auto& unit : part.service.definition.units) {
    const auto asserted = report.asserted_mounts[unit] = unit_guard::asserted_mount(unit);
    if (!asserted.empty() && asserted != after && !service::is_listed(part.previous.definition.units, unit))
      report.problems.push_back(mount_assertion_note(unit));
  }
  if (before.empty() || !after.empty() || is_forced) return;
  // Older files are those that the service had before its file system, and the user asks to return to them.
  if (const auto assertions = unit_guard::assertion_paths(before);
      !assertions.empty() && has_new_files_below_mount(before, assertions.front()))
    report.problems.push_back(msg::mirror_setup::hidden_files(before));
}

std::optional<takeover::Listeners> listeners_of(
    const LocalPart& part, doctor::ActivationOwner activation_owner = doctor::ActivationOwner::systemd) {
  if (!part.includes(part.service.unit_id)) return std::nullopt;
  return doctor::find_listeners(part.checks, part.virtual_addresses, doctor::Clock::now() + 10s, activation_owner);
}

}  // namespace

Result<service::NodeReport> check_node(const io::Root& root, const service::NodeRequest& order) {
  if (!systemd::is_running()) return fail(msg::service::systemd_missing());
  auto part = plan_local_part(root, order);
  if (!part) return pass(part.error());
  const auto wanted = part->service.definition;
  service::NodeReport report;
  for (const auto& unit : part->service.units)
    if (const auto added = add_unit_set(unit, report); !added) return pass(added.error());
  if (!report.problems.empty()) return report;
  // The checks must also cover the members that were just found.
  part = plan_local_part(root, order, report.unit_sets);
  if (!part) return pass(part.error());
  if (const auto added = add_start_problems(*part, report); !added) return pass(added.error());
  report.data_paths = part->data.paths;
  report.data_units = part->data.units;
  report.allows_nonlocal_bind = std::ranges::all_of(service::nonlocal_bind_settings(wanted), is_sysctl_set);
  // The checks may open sockets themselves, so the sockets are listed first.
  report.listeners = listeners_of(*part);
  add_takeover_findings(root, *part, report);
  add_mount_assertions(*part, order.request.force, report);
  if (wanted.file_system) {
    // Even a node that may not run the service must not mount its disk.
    const bool is_mounted_by_cluster = std::ranges::any_of(
        part->checks, [&](const auto& one) { return one.id == part->service.file_system_id && one.is_active; });
    const auto mounted = is_mounted_by_cluster ? part->previous.definition.file_system : std::nullopt;
    // The device of a mirror cannot be opened on the standby node.
    if (!wanted.mirror && (part->includes(part->service.file_system_id) || io::file_exists(wanted.file_system->device)))
      check_disk(*wanted.file_system, mounted.value_or(service::FileSystem()), report);
    report.data_owners =
        doctor::find_data_owners(root, part->checks, wanted.file_system->directory, doctor::Clock::now() + 20s);
  }
  if (!order.request.gateway.empty() && part->includes(part->service.gateway_id) &&
      part->includes(part->service.unit_id))
    if (auto problem = gateway_problem(wanted.gateway); !problem.empty()) report.problems.push_back(std::move(problem));
  return report;
}

Result<service::NodeReport> inspect_node(const io::Root& root, const service::NodeRequest& order) {
  const auto part = plan_local_part(root, order);
  if (!part) return pass(part.error());
  const auto& wanted = part->service.definition;
  service::NodeReport report;
  takeover::Listeners sockets;
  const auto is_listening = [&] {
    sockets = listeners_of(*part, doctor::ActivationOwner::service).value_or(takeover::Listeners());
    if (!order.holds_address) return true;
    auto ports = service::checked_ports(wanted);
    // The start of a health check has already waited for the service.
    bool is_ready = order.is_settled || !ports.empty();
    for (const auto& one : sockets) {
      if (part->service.unit_with_id(one.resource) == nullptr) continue;
      is_ready |= one.protocol == "UDP";
      if (one.protocol == "TCP") ports.insert(one.port);
    }
    report.ports.clear();
    for (const auto& address : wanted.addresses)
      for (const auto port : ports)
        if (const auto target = parse_ip(address, port); target && net::probe_tcp(*target, 1s))
          report.ports[address].push_back(port);
    return is_ready || !report.ports.empty();
  };
  // systemd reports a unit of Type=simple as started before it has opened its sockets.
  (void)wait_until(is_listening, std::min<std::chrono::milliseconds>(wanted.start_timeout.value_or(10s), 2min), 250ms);
  report.listeners = listeners_of(*part);
  report.open_ports = report.ports[wanted.address];
  report.data_paths = doctor::record_service_data(root, order.service).paths;
  // A UDP socket on an ephemeral port belongs to a client.
  constexpr std::uint16_t first_ephemeral_port = 32768;
  for (const auto& one : sockets)
    if (one.protocol == "UDP" && one.port < first_ephemeral_port &&
        part->service.unit_with_id(one.resource) != nullptr &&
        (one.scope == takeover::listener_scope::any || one.scope == takeover::listener_scope::virtual_ip))
      report.udp_ports.push_back(one.port);
  return report;
}

Result<service::NodeReport> connect_from_node(const io::Root& root, const service::NodeRequest& order) {
  const auto part = plan_local_part(root, order);
  if (!part) return pass(part.error());
  service::NodeReport report;
  const auto add = [&](std::uint16_t port, const std::vector<UserMessage>& causes) {
    for (const auto& cause : causes) report.blocked_ports.emplace(port, cause);
  };
  const auto examine_firewall = [&](const service::Names& addresses, std::uint16_t port, bool is_udp) {
    if (part->includes(part->service.unit_id))
      add(port, blocked_ports(part->node, part->checks, addresses, {{port, is_udp}}));
  };
  const auto& addresses = part->service.definition.addresses;
  for (const auto port : order.udp_ports) examine_firewall(addresses, port, true);
  for (const auto& [address, ports] : order.ports) {
    if (!service::is_listed(addresses, address)) continue;
    for (const auto port : ports) {
      examine_firewall({address}, port, false);
      if (!order.holds_address) add(port, unreachable_ports(part->node, order.holder, address, {port}));
    }
  }
  return report;
}

}  // namespace relevo::cli::service_command

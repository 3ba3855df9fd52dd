// Applies the planned change to a copy of this node's CIB, and runs the checks of `relevo doctor` against that copy.
#include "cli/commands/service/node_checks.hpp"

#include <algorithm>
#include <utility>

#include "cli/commands/service/disk_checks.hpp"
#include "cli/commands/service/unit_control.hpp"
#include "cli/doctor/agents.hpp"
#include "cli/doctor/listeners.hpp"
#include "cli/doctor/local.hpp"
#include "cli/doctor/storage.hpp"
#include "cli/service/configuration.hpp"
#include "cli/service/creation.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/service.hpp"
#include "common/net/tcp_probe.hpp"
#include "common/systemd/client.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::service_command {
namespace {

using relevo::doctor::ResourceCheck;

/// The resources of a service that this node may run.
struct LocalPart {
  std::string node;
  service::Service service;
  std::vector<ResourceCheck> checks{};
  std::set<std::string> virtual_addresses{};
  std::vector<relevo::doctor::StorageResource> storage{};

  [[nodiscard]] bool includes(const std::string& id) const {
    return std::ranges::count(checks, id, &ResourceCheck::id) != 0;
  }
};

/// Removes the bans of `relevo resource move` and `relevo vip release`. They are temporary, so the node must be
/// checked.
void remove_temporary_bans(const cib::Document& document) {
  auto constraints = document.section("constraints");
  const auto is_ban = [](const pugi::xml_node& one) { return xml::attribute_or(one, "id").starts_with("cli-ban-"); };
  while (const auto ban = constraints.find_child(is_ban)) constraints.remove_child(ban);
}

Result<LocalPart> plan_local_part(const io::Root& root, const service::Request& request, const std::string& name) {
  const auto local = doctor::read_local_cib(root);
  if (!local.document || local.node.empty()) return fail(local.error);
  const auto change = service::add_service(*local.document, request, metadata::ask_agent);
  if (!change.errors.empty()) return fail(change.errors.front());
  const auto now = io::local_now();
  const auto planned = cib::apply(*local.document, {change.operations, "", "", "", now.at});
  if (!planned) return pass(planned.error());
  remove_temporary_bans(planned->document);
  const auto found = service::find_service(planned->document, name);
  if (!found) return pass(found.error());
  const auto cluster = scheduler::read_cluster_state(planned->document, now.at, now.utc_offset);
  const auto node = scheduler::find_node(cluster, local.node);
  if (!node) return fail(msg::service::node_offline(local.node));

  LocalPart part{local.node, *found, relevo::doctor::plan_resource_checks(cluster, *node),
                 relevo::doctor::virtual_addresses(cluster, *node),
                 relevo::doctor::plan_storage_checks(cluster, *node)};
  const auto is_unrelated = [&](const auto& resource) {
    return resource.id != found->address_id && std::ranges::count(found->primitives, resource.id) == 0;
  };
  std::erase_if(part.checks, is_unrelated);
  std::erase_if(part.storage, is_unrelated);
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
    if (id == part.service.unit_id)
      for (const auto& [path, file] : resource.files) report.files[path] = file.exists;
    resource.files.clear();
    // The unit is about to be disabled.
    resource.unit_warning = {};
    if (id == part.service.file_system_id && !std::exchange(resource.agent_error, {}).empty())
      report.problems.push_back(msg::service::agent_missing());
  }
  relevo::doctor::Findings findings;
  relevo::doctor::judge_takeover(hosts, findings);
  for (const auto& one : findings)
    if (!one.resource.empty())
      (one.grade == relevo::doctor::Grade::fail ? report.problems : report.warnings)
          .push_back(msg::service::with_remedy(one.evidence, one.remedy));
  // check_disk() covers the file system.
  for (const auto& resource : part.storage)
    if (resource.id == part.service.unit_id)
      for (const auto& one : doctor::gather_storage({resource}, deadline))
        report.warnings.push_back(msg::service::with_remedy(one.evidence, one.remedy));
}

UserMessage gateway_problem(const std::string& gateway) {
  // Without ping, the agent uses fping, and its validation reports if both are missing.
  if (!find_tool("ping")) return {};
  return run_tool("ping", {"-n", "-q", "-c", "1", "-w", "3", gateway}) ? UserMessage()
                                                                       : msg::service::gateway_silent(gateway);
}

bool allows_nonlocal_bind(const std::string& address) {
  const bool is_ipv6 = address.find(':') != std::string::npos;
  const auto read = [](const char* path) { return trim(io::read_file(path).value_or("")) == "1"; };
  return read(is_ipv6 ? "/proc/sys/net/ipv6/ip_nonlocal_bind" : "/proc/sys/net/ipv4/ip_nonlocal_bind");
}

std::optional<takeover::Listeners> listeners_of(const LocalPart& part) {
  if (!part.includes(part.service.unit_id)) return std::nullopt;
  return doctor::find_listeners(part.checks, part.virtual_addresses, doctor::Clock::now() + 10s);
}

}  // namespace

Result<service::NodeReport> check_node(const io::Root& root, const service::Request& request,
                                       const service::Definition& wanted) {
  if (!systemd::is_running()) return fail(msg::service::systemd_missing());
  const auto part = plan_local_part(root, request, wanted.name);
  if (!part) return pass(part.error());
  const auto state = unit_state(wanted.unit);
  if (!state) return pass(state.error());
  service::NodeReport report{.problems = control_problems(wanted.unit), .unit = *state};
  report.allows_nonlocal_bind = allows_nonlocal_bind(wanted.address);
  // The checks may open sockets themselves, so the sockets are listed first.
  report.listeners = listeners_of(*part);
  add_takeover_findings(root, *part, report);
  if (wanted.file_system) {
    // Even a node that may not run the service must not mount its disk.
    const bool is_mounted_by_cluster = std::ranges::any_of(
        part->checks, [&](const auto& one) { return one.id == part->service.file_system_id && one.is_active; });
    if (part->includes(part->service.file_system_id) || io::file_exists(wanted.file_system->device))
      check_disk(*wanted.file_system, is_mounted_by_cluster, report);
  }
  if (part->includes(part->service.gateway_id) && part->includes(part->service.unit_id))
    if (auto problem = gateway_problem(wanted.gateway); !problem.empty()) report.problems.push_back(std::move(problem));
  return report;
}

Result<service::NodeReport> inspect_node(const io::Root& root, const service::Request& request,
                                         const service::Definition& wanted, bool holds_address) {
  const auto part = plan_local_part(root, request, wanted.name);
  if (!part) return pass(part.error());
  service::NodeReport report;
  const auto is_listening = [&] {
    report.listeners = listeners_of(*part);
    if (!holds_address) return true;
    std::set<std::uint16_t> ports;
    bool uses_udp = false;
    for (const auto& one : report.listeners.value_or(takeover::Listeners())) {
      if (one.resource != part->service.unit_id) continue;
      uses_udp |= one.protocol == "UDP";
      if (one.protocol == "TCP" && net::probe_tcp(*parse_ip(wanted.address, one.port), 1s)) ports.insert(one.port);
    }
    report.open_ports.assign(ports.begin(), ports.end());
    // The start of a health check has already waited for the service.
    return !ports.empty() || uses_udp || wanted.check.has_value();
  };
  // systemd reports a unit of Type=simple as started before it has opened its sockets.
  (void)wait_until(is_listening, std::min<std::chrono::milliseconds>(wanted.start_timeout.value_or(10s), 2min), 250ms);
  return report;
}

}  // namespace relevo::cli::service_command

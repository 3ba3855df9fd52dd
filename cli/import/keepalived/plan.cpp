// Builds the import plan and renders it as text or JSON. The text has one paragraph for each service, followed by
// the static routes and the findings.
#include "cli/import/keepalived/plan.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/import/keepalived/interfaces.hpp"
#include "cli/import/keepalived/routes.hpp"
#include "cli/import/keepalived/timers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

constexpr std::size_t max_shown_addresses = 6;  ///< the maximum number of addresses listed for one service

/// Formats a duration as seconds without trailing zeros, such as `2` or `0.5`.
std::string seconds_text(Microseconds time) {
  auto text = fmt::format("{}.{:06}", time.count() / 1'000'000, time.count() % 1'000'000);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::string address_text(const VirtualAddress& address) {
  const auto on = address.interface.empty() ? "" : " on " + address.interface;
  return fmt::format("{}/{}{}", address.ip, address.prefix, on);
}

/// Describes how a check with this weight affects the priority or the eligibility of a node.
std::string effect_text(const Weight& weight) {
  if (weight.points == 0)
    return weight.reverse ? "must fail for the node to be eligible" : "must pass for the node to be eligible";
  const int points = weight.reverse ? -weight.points : weight.points;
  return fmt::format("{:+} points while it {}", points, weight.points > 0 ? "passes" : "fails");
}

/// Describes a process check: `process haproxy`, `at least 2 processes haproxy` or `2 to 5 processes haproxy`.
std::string process_text(const Check& check) {
  const auto& [match, min_count, max_count] = check.processes;
  if (max_count) return fmt::format("{} to {} processes {}", min_count, *max_count, check.command);
  return min_count == 1 ? "process " + check.command
                        : fmt::format("at least {} processes {}", min_count, check.command);
}

/// The description of one check for the output.
struct CheckDescription {
  std::string name;
  std::string subject;  ///< the command, process or file that is tested
  std::string effect;   ///< the effect on the priority
};

/// Describes each check of a service once, as the first node that uses it defines it. Omits interface checks.
std::vector<CheckDescription> checks_of(const ImportPlan& plan, const Service& service) {
  std::map<CheckId, CheckDescription> all;
  for (const auto& candidate : service.candidates) {
    const auto node_file = std::find_if(plan.node_files.begin(), plan.node_files.end(),
                                        [&](const NodeFile& one) { return one.name == candidate.node_name; });
    for (const auto& weighted : candidate.checks) {
      if (weighted.check.kind == CheckKind::interface || node_file == plan.node_files.end()) continue;
      const auto check = node_file->configuration.checks.find(weighted.check);
      if (check == node_file->configuration.checks.end()) continue;
      const auto& what = check->second;
      auto subject = weighted.check.kind == CheckKind::process ? process_text(what)
                     : weighted.check.kind == CheckKind::file
                         ? "the number in " + what.command
                         : fmt::format("every {} s: {}", seconds_text(what.interval), what.command);
      auto effect = weighted.check.kind == CheckKind::file && weighted.weight.points != 0
                        ? fmt::format("{:+} points multiplied by that number",
                                      weighted.weight.reverse ? -weighted.weight.points : weighted.weight.points)
                        : effect_text(weighted.weight);
      all.emplace(weighted.check, CheckDescription{weighted.check.name, std::move(subject), std::move(effect)});
    }
  }
  std::vector<CheckDescription> out;
  out.reserve(all.size());
  for (auto& [id, check] : all) out.push_back(std::move(check));
  return out;
}

std::string holder_text(const FailoverScenario& scenario) {
  if (scenario.holder.empty()) return "stopped: no other node may run it";
  if (scenario.holder != scenario.before) return scenario.holder;
  return fmt::format("stays on {}{}", scenario.holder, scenario.reason.empty() ? "" : " (" + scenario.reason + ")");
}

/// Appends the paragraph for one service: its addresses, routes, priorities, checks, scripts and failover scenarios.
void add_service(std::vector<std::string>& lines, const ImportPlan& plan, const Service& service) {
  std::vector<std::string> addresses, servers;
  for (const auto& address : service.addresses)
    if (addresses.size() < max_shown_addresses) addresses.push_back(address_text(address));
  if (service.addresses.size() > max_shown_addresses)
    addresses.push_back(fmt::format("and {} more", service.addresses.size() - max_shown_addresses));
  for (const auto& candidate : service.candidates)
    servers.push_back(fmt::format("{} {}", candidate.node_name, candidate.base_priority));
  lines.push_back(fmt::format("{}: {}", service.name, addresses.empty() ? "no address" : join(addresses, ", ")));
  std::set<std::string> routes;
  for (const auto& instances : service.instances)
    for (const auto* instance : instances)
      for (const auto& route : instance->routes) routes.insert(describe(route).text());
  for (const auto& route : routes) lines.push_back("  route " + route);
  const bool nopreempt = service.candidates.front().nopreempt;
  lines.push_back(fmt::format("  priorities: {}; {}", join(servers, ", "),
                              nopreempt ? "failback is disabled (nopreempt)"
                                        : "the virtual IP fails back to the node with the highest priority"));
  for (const auto& check : checks_of(plan, service))
    lines.push_back(fmt::format("  check {}: {} ({})", check.name, check.subject, check.effect));
  std::set<std::pair<std::string, std::string>> scripts;
  for (const auto* instance : service.instances.front())
    for (const auto& script : instance->scripts) scripts.emplace(script.event, script.command);
  if (service.groups.front() != nullptr)
    for (const auto& script : service.groups.front()->scripts) scripts.emplace(script.event, script.command);
  for (const auto& [event, command] : scripts)
    lines.push_back(fmt::format("  script {}: {}", event.empty() ? "for every state change" : "for " + event, command));

  if (service.candidates.size() == 1) {
    lines.push_back(fmt::format(
        "    only {} can hold this virtual IP. To enable failover, also specify the files of the other nodes",
        service.candidates.front().node_name));
    lines.emplace_back();
    return;
  }
  const auto scenarios = failover_scenarios(service, plan.checks_decide);
  std::size_t width = 0;
  for (const auto& scenario : scenarios) width = std::max(width, scenario.event.size());
  for (const auto& scenario : scenarios)
    lines.push_back(fmt::format("    {:<{}}  {}", scenario.event, width, holder_text(scenario)));
  lines.emplace_back();
}

/// Appends one line for each static route, with the nodes that have it.
void add_static_routes(std::vector<std::string>& lines, const ImportPlan& plan) {
  std::map<std::string, std::string> servers;
  for (const auto& node_file : plan.node_files)
    for (const auto& route : node_file.configuration.routes) {
      auto& names = servers[describe(route).text()];
      names += (names.empty() ? "" : ", ") + node_file.name;
    }
  for (const auto& [route, names] : servers) lines.push_back(fmt::format("route {}: always on {}", route, names));
  if (!servers.empty()) lines.emplace_back();
}

}  // namespace

ImportPlan make_plan(std::vector<NodeFile> servers, bool checks_decide, bool had_fast_timers) {
  ImportPlan plan;
  plan.node_files = std::move(servers);
  plan.checks_decide = checks_decide;
  plan.had_fast_timers = had_fast_timers;
  for (const auto& node_file : plan.node_files) plan.findings.add(node_file.configuration.findings);
  if (plan.findings.has_errors()) return plan;
  assign_zones(plan.node_files);
  plan.services = find_services(plan.node_files);
  for (const auto& node_file : plan.node_files)
    if (node_file.configuration.instances.empty() && !plan.services.empty())
      plan.findings.add(Finding::Kind::warning, {node_file.configuration.file, 0},
                        msg::keepalived::file_without_instance(node_file.name));
  plan.findings.add(analyze_services(plan.services, checks_decide));
  plan.findings.add(route_conflicts(plan));
  if (had_fast_timers && !plan.services.empty() && !wanted_heartbeat_interval(plan.services))
    plan.findings.add(Finding::Kind::note, plan.services.front().instances.front().front()->at,
                      msg::keepalived::heartbeat_interval_reset());
  return plan;
}

std::vector<std::string> plan_lines(const ImportPlan& plan) {
  std::vector<std::string> lines;
  for (const auto& service : plan.services) add_service(lines, plan, service);
  if (!plan.services.empty()) add_static_routes(lines, plan);
  const auto findings = plan.findings.list();
  for (const auto& finding : findings) lines.push_back(to_string(finding));
  if (!findings.empty()) lines.emplace_back();
  for (auto& line : lines) line = escape_control_characters(std::move(line));
  return lines;
}

nlohmann::json plan_json(const ImportPlan& plan, bool changed) {
  auto services = nlohmann::json::array();
  for (const auto& service : plan.services) {
    auto one = nlohmann::json{{"name", service.name},
                              {"returns", !service.candidates.front().nopreempt},
                              {"addresses", nlohmann::json::array()},
                              {"servers", nlohmann::json::array()},
                              {"checks", nlohmann::json::array()},
                              {"outcomes", nlohmann::json::array()}};
    for (const auto& address : service.addresses)
      one["addresses"].push_back(
          {{"address", address.ip}, {"prefix", address.prefix}, {"interface", address.interface}});
    for (const auto& candidate : service.candidates)
      one["servers"].push_back({{"name", candidate.node_name}, {"priority", candidate.base_priority}});
    for (const auto& check : checks_of(plan, service))
      one["checks"].push_back({{"name", check.name}, {"looks_at", check.subject}, {"effect", check.effect}});
    for (const auto& scenario : failover_scenarios(service, plan.checks_decide))
      one["outcomes"].push_back({{"event", scenario.event}, {"holder", scenario.holder}});
    services.push_back(std::move(one));
  }
  auto findings = nlohmann::json::array();
  for (const auto& finding : plan.findings.list())
    findings.push_back({{"kind", severity_name(finding.kind)},
                        {"file", finding.at.file},
                        {"line", finding.at.line},
                        {"text", finding.message.text()}});
  return {{"format", 1},
          {"changed", changed},
          {"refused", plan.findings.has_errors()},
          {"services", std::move(services)},
          {"joins", plan.join_commands},
          {"findings", std::move(findings)}};
}

}  // namespace relevo::cli::keepalived

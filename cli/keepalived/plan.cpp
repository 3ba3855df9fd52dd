// Builds the import plan and renders it as text or JSON. The text has one paragraph for each service, followed by
// the static routes and the findings.
#include "cli/keepalived/plan.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/keepalived/interfaces.hpp"
#include "cli/keepalived/routes.hpp"
#include "cli/keepalived/speed.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

constexpr std::size_t most_shown = 6;  ///< the maximum number of addresses listed for one service

/// Formats a duration as seconds without trailing zeros, such as `2` or `0.5`.
std::string seconds_text(Seconds time) {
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
  if (weight.points == 0) return weight.reverse ? "must fail for a server to hold the address" : "must hold";
  const int points = weight.reverse ? -weight.points : weight.points;
  return fmt::format("{:+} points while it {}", points, weight.points > 0 ? "is well" : "fails");
}

/// Describes a process check: `process haproxy`, `at least 2 processes haproxy` or `2 to 5 processes haproxy`.
std::string process_text(const Check& check) {
  const auto& [match, least, most] = check.processes;
  if (most) return fmt::format("{} to {} processes {}", least, *most, check.command);
  return least == 1 ? "process " + check.command : fmt::format("at least {} processes {}", least, check.command);
}

/// The description of one check for the output.
struct ShownCheck {
  std::string name;
  std::string looks_at;  ///< the command, process or file that is tested
  std::string effect;    ///< the effect on the priority
};

/// Describes each check of a service once, as the first node that uses it defines it. Omits interface checks.
std::vector<ShownCheck> checks_of(const Plan& plan, const Service& service) {
  std::map<CheckId, ShownCheck> all;
  for (const auto& candidate : service.candidates) {
    const auto server = std::find_if(plan.servers.begin(), plan.servers.end(),
                                     [&](const Server& one) { return one.name == candidate.server; });
    for (const auto& part : candidate.parts) {
      if (part.check.kind == CheckKind::interface || server == plan.servers.end()) continue;
      const auto check = server->configuration.checks.find(part.check);
      if (check == server->configuration.checks.end()) continue;
      const auto& what = check->second;
      auto looks_at = part.check.kind == CheckKind::process ? process_text(what)
                      : part.check.kind == CheckKind::file
                          ? "the number in " + what.command
                          : fmt::format("every {} s: {}", seconds_text(what.interval), what.command);
      auto effect = part.check.kind == CheckKind::file && part.weight.points != 0
                        ? fmt::format("{:+} points for each 1 in it",
                                      part.weight.reverse ? -part.weight.points : part.weight.points)
                        : effect_text(part.weight);
      all.emplace(part.check, ShownCheck{part.check.name, std::move(looks_at), std::move(effect)});
    }
  }
  std::vector<ShownCheck> out;
  out.reserve(all.size());
  for (auto& [id, check] : all) out.push_back(std::move(check));
  return out;
}

std::string holder_text(const Outcome& outcome) {
  if (outcome.holder.empty()) return "nobody: no other server may hold it";
  if (outcome.holder != outcome.before) return outcome.holder;
  return fmt::format("stays on {}{}", outcome.holder, outcome.reason.empty() ? "" : " (" + outcome.reason + ")");
}

/// Appends the paragraph for one service: its addresses, routes, priorities, checks, scripts and failover scenarios.
void add_service(std::vector<std::string>& lines, const Plan& plan, const Service& service) {
  std::vector<std::string> addresses, servers;
  for (const auto& address : service.addresses)
    if (addresses.size() < most_shown) addresses.push_back(address_text(address));
  if (service.addresses.size() > most_shown)
    addresses.push_back(fmt::format("and {} more", service.addresses.size() - most_shown));
  for (const auto& candidate : service.candidates)
    servers.push_back(fmt::format("{} {}", candidate.server, candidate.base));
  lines.push_back(fmt::format("{}: {}", service.name, addresses.empty() ? "no address" : join(addresses, ", ")));
  std::set<std::string> routes;
  for (const auto& instances : service.instances)
    for (const auto* instance : instances)
      for (const auto& route : instance->routes) routes.insert(route_text(route));
  for (const auto& route : routes) lines.push_back("  route " + route);
  const bool stays = service.candidates.front().nopreempt;
  lines.push_back(fmt::format("  priorities: {}; {}", join(servers, ", "),
                              stays ? "the address stays where it is when a better server comes back"
                                    : "the address returns to the better server"));
  for (const auto& check : checks_of(plan, service))
    lines.push_back(fmt::format("  check {}: {} ({})", check.name, check.looks_at, check.effect));
  std::set<std::pair<std::string, std::string>> scripts;
  for (const auto* instance : service.instances.front())
    for (const auto& script : instance->scripts) scripts.emplace(script.event, script.command);
  if (service.groups.front() != nullptr)
    for (const auto& script : service.groups.front()->scripts) scripts.emplace(script.event, script.command);
  for (const auto& [event, command] : scripts)
    lines.push_back(fmt::format("  script {}: {}", event.empty() ? "at every change" : "for " + event, command));

  if (service.candidates.size() == 1) {
    lines.push_back(fmt::format("    only {} may hold it: give the files of the other servers, too",
                                service.candidates.front().server));
    lines.emplace_back();
    return;
  }
  const auto outcomes = outcomes_of(service, plan.checks_decide);
  std::size_t width = 0;
  for (const auto& outcome : outcomes) width = std::max(width, outcome.event.size());
  for (const auto& outcome : outcomes)
    lines.push_back(fmt::format("    {:<{}}  {}", outcome.event, width, holder_text(outcome)));
  lines.emplace_back();
}

/// Appends one line for each static route, with the nodes that have it.
void add_fixed_routes(std::vector<std::string>& lines, const Plan& plan) {
  std::map<std::string, std::string> servers;
  for (const auto& server : plan.servers)
    for (const auto& route : server.configuration.routes) {
      auto& names = servers[route_text(route)];
      names += (names.empty() ? "" : ", ") + server.name;
    }
  for (const auto& [route, names] : servers) lines.push_back(fmt::format("route {}: always on {}", route, names));
  if (!servers.empty()) lines.emplace_back();
}

const char* word_for(Finding::Kind kind) {
  return kind == Finding::Kind::error ? "error" : kind == Finding::Kind::warning ? "warning" : "note";
}

}  // namespace

Plan make_plan(std::vector<Server> servers, bool checks_decide, bool was_quick) {
  Plan plan;
  plan.servers = std::move(servers);
  plan.checks_decide = checks_decide;
  plan.was_quick = was_quick;
  for (const auto& server : plan.servers) plan.findings.add(server.configuration.findings);
  if (plan.findings.has_errors()) return plan;
  assign_zones(plan.servers);
  plan.services = find_services(plan.servers);
  for (const auto& server : plan.servers)
    if (server.configuration.instances.empty() && !plan.services.empty())
      plan.findings.add(
          Finding::Kind::warning, {server.configuration.file, 0},
          fmt::format("the file has no vrrp_instance, so {} cannot hold any address. Check that the file is complete",
                      server.name));
  plan.findings.add(judge(plan.services, checks_decide));
  plan.findings.add(route_conflicts(plan));
  if (was_quick && !plan.services.empty() && !wanted_pace(plan.services))
    plan.findings.add(Finding::Kind::note, plan.services.front().instances.front().front()->at,
                      "no advert_int is below 0.3 s any more: the servers look after each other as seldom as usual "
                      "again ('profile: fast' goes from cluster.conf)");
  return plan;
}

std::vector<std::string> plan_lines(const Plan& plan) {
  std::vector<std::string> lines;
  for (const auto& service : plan.services) add_service(lines, plan, service);
  if (!plan.services.empty()) add_fixed_routes(lines, plan);
  const auto findings = plan.findings.list();
  for (const auto& finding : findings)
    lines.push_back(fmt::format("{}: {}: {}", to_string(finding.at), word_for(finding.kind), finding.text));
  if (!findings.empty()) lines.emplace_back();
  for (auto& line : lines) line = visible(std::move(line));
  return lines;
}

nlohmann::json plan_json(const Plan& plan, bool changed) {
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
      one["servers"].push_back({{"name", candidate.server}, {"priority", candidate.base}});
    for (const auto& check : checks_of(plan, service))
      one["checks"].push_back({{"name", check.name}, {"looks_at", check.looks_at}, {"effect", check.effect}});
    for (const auto& outcome : outcomes_of(service, plan.checks_decide))
      one["outcomes"].push_back({{"event", outcome.event}, {"holder", outcome.holder}});
    services.push_back(std::move(one));
  }
  auto findings = nlohmann::json::array();
  for (const auto& finding : plan.findings.list())
    findings.push_back({{"kind", word_for(finding.kind)},
                        {"file", finding.at.file},
                        {"line", finding.at.line},
                        {"text", finding.text}});
  return {{"format", 1},
          {"changed", changed},
          {"refused", plan.findings.has_errors()},
          {"services", std::move(services)},
          {"joins", plan.joins},
          {"findings", std::move(findings)}};
}

}  // namespace relevo::cli::keepalived

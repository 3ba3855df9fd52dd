// Adapts an import plan to the results of the preflight checks on the nodes, and creates the warnings about them.
// The functions are declared in scouting.hpp.
#include <algorithm>
#include <set>

#include "cli/keepalived/scouting.hpp"
#include "cli/keepalived/takeover.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

using Warnings = std::vector<Finding>;

/// Returns the message for a result code in a preflight report.
std::string trouble_text(const std::string& result) {
  if (result == "missing") return "its program is not there";
  if (result == "barred") return "its program may not be executed: chmod +x";
  if (result == "no-user") return "the user or group that should run it does not exist";
  return result == "slow" ? "it takes longer than its timeout" : "it fails now";
}

void warn(Warnings& news, const Place& at, std::string text) {
  news.push_back({Finding::Kind::warning, at, std::move(text)});
}

/// Replaces each interface that the node lacks by the interface that is on the subnet of the address, if there is one.
void fit_interfaces(Server& server, const Report& report, Warnings& news) {
  for (const auto& [what, result] : report.troubles) {
    if (!what.starts_with("nic:")) continue;
    // The entry is `nic:MISSING=REPLACEMENT.`. The final dot keeps the value non-empty if there is no replacement.
    const auto old = what.substr(4), other = result.substr(0, result.size() - 1);
    const auto replace = [&](std::string& name) {
      if (name == old && !other.empty()) name = other;
    };
    Place at{server.configuration.file, 0};
    for (auto& instance : server.configuration.instances) {
      if (instance.interface == old) at = instance.at;
      replace(instance.interface);
      for (auto& address : instance.addresses) replace(address.interface);
      for (auto& use : instance.uses)
        if (use.check.kind == CheckKind::interface) replace(use.check.name);
    }
    warn(news, at,
         other.empty()
             ? fmt::format("{} has no interface {}, and none on the network of the address: it cannot have it",
                           server.name, old)
             : fmt::format("{} has no interface {}: {} is taken, whose network has the address", server.name, old,
                           other));
  }
}

/// Warns if root runs a program that other users can modify, because those users could gain root privileges.
void tell_open(const Server& server, const Report& report, const std::string& name, const Place& at, Warnings& news) {
  if (const auto path = report.troubles.find("open:" + name); path != report.troubles.end())
    warn(
        news, at,
        fmt::format("root runs this on {0}, and others may change {1}: 'chown root {1}; chmod go-w {1}' there, or name "
                    "another user in the file",
                    server.name, path->second));
}

/// Adds warnings for the notify scripts that cannot run on the node or that other users can modify.
void tell_scripts(const Plan& plan, const Server& server, const Report& report, Warnings& news) {
  const auto tell = [&](const std::string& listener, const std::vector<Notify>& scripts) {
    for (const auto& script : scripts) {
      const auto name = fmt::format("{}-{}", plain_name(listener), script.event.empty() ? "any" : script.event);
      tell_open(server, report, name, script.at, news);
      if (const auto trouble = report.troubles.find("script:" + name); trouble != report.troubles.end())
        warn(news, script.at, fmt::format("{} on {}: {}", script.command, server.name, trouble_text(trouble->second)));
    }
  };
  for (const auto& service : plan.services)
    for (std::size_t i = 0; i < service.candidates.size(); ++i) {
      if (service.candidates[i].server != server.name) continue;
      if (service.groups[i] != nullptr) tell(service.name, service.groups[i]->scripts);
      for (const auto* instance : service.instances[i]) tell(listener_of(service, i, *instance), instance->scripts);
    }
}

/// Returns the location of a check's definition in the first file that has one.
Place check_at(const std::vector<Server>& servers, const CheckId& id) {
  for (const auto& server : servers)
    if (const auto found = server.configuration.checks.find(id); found != server.configuration.checks.end())
      return found->second.at;
  return {};
}

/// Returns the checks that are expected to pass, which excludes reversed checks. Interface checks are also excluded.
/// With `is_deciding`, returns only the checks of weight 0, whose failure makes a node ineligible for the address.
std::set<CheckId> wanted_checks(const Plan& plan, bool is_deciding) {
  std::set<CheckId> out;
  for (const auto& service : plan.services)
    for (const auto& candidate : service.candidates)
      for (const auto& part : candidate.parts)
        if (!part.weight.reverse && part.check.kind != CheckKind::interface &&
            (!is_deciding || part.weight.points == 0))
          out.insert(part.check);
  return out;
}

}  // namespace

bool has_broken_program(const Report& report) {
  return std::any_of(report.troubles.begin(), report.troubles.end(), [](const auto& trouble) {
    return trouble.second == "missing" || trouble.second == "barred" || trouble.second == "no-user";
  });
}

std::string forbidden_program(const Plan& plan, const Reports& reports) {
  for (const auto& server : plan.servers)
    if (const auto report = reports.find(node_of(plan, server.name));
        report != reports.end() && server.configuration.script_security)
      for (const auto& [what, path] : report->second.troubles)
        if (what.starts_with("open:"))
          return fmt::format("others than root may change {} on {}, and enable_script_security ({}) forbids to run it",
                             path, server.name, to_string(*server.configuration.script_security));
  return {};
}

Plan fitted(Plan plan, const Reports& reports, Warnings& news) {
  const auto wanted = wanted_checks(plan, false), deciding = wanted_checks(plan, true);
  std::map<CheckId, std::vector<std::string>> well, unwell;  // the nodes on which each check passes or fails
  for (const auto& server : plan.servers) {
    const auto report = reports.find(node_of(plan, server.name));
    if (report == reports.end()) continue;
    for (const auto& [id, check] : server.configuration.checks) {
      const auto trouble = report->second.troubles.find("check:" + tracker_name(id));
      const bool is_well = trouble == report->second.troubles.end();
      (is_well ? well : unwell)[id].push_back(server.name);
      tell_open(server, report->second, tracker_name(id), check.at, news);
      // A reversed or unused check may fail without a warning. A check that cannot run always gets one.
      if (!is_well && (wanted.contains(id) || trouble->second != "fails"))
        warn(news, check.at, fmt::format("{} on {}: {}", id.name, server.name, trouble_text(trouble->second)));
    }
    tell_scripts(plan, server, report->second, news);
    if (report->second.starts_keepalived && !report->second.runs_keepalived)
      warn(news, {server.configuration.file, 0},
           fmt::format("keepalived starts on {} at the next boot: 'systemctl disable keepalived' there", server.name));
  }
  for (const auto& [id, where] : well)
    if (wanted.contains(id) && id.kind != CheckKind::file)
      news.push_back({Finding::Kind::note, check_at(plan.servers, id),
                      fmt::format("{} was tried and is well on {}", id.name, join(where, ", "))});
  auto servers = std::move(plan.servers);
  for (auto& server : servers) {
    const auto report = reports.find(server.node.empty() ? server.name : server.node);
    if (report != reports.end()) fit_interfaces(server, report->second, news);
    // A check of weight 0 that fails on all nodes would leave the address without an eligible node. Such a check is
    // ignored on each node until it has passed there once.
    for (auto& [id, check] : server.configuration.checks)
      check.sleeps = deciding.contains(id) && unwell.contains(id) && !well.contains(id);
  }
  for (const auto& [id, where] : unwell)
    if (deciding.contains(id) && !well.contains(id))
      warn(
          news, check_at(servers, id),
          fmt::format("{} fails on every server, and would take the address from all of them. It counts on a server as "
                      "soon as it has been well there once",
                      id.name));
  // The services were derived from the configurations before these changes, so build the plan again.
  auto out = make_plan(std::move(servers), plan.checks_decide, plan.was_quick);
  out.joins = std::move(plan.joins);
  for (const auto& finding : news) out.findings.add(finding.kind, finding.at, finding.text);
  return out;
}

}  // namespace relevo::cli::keepalived

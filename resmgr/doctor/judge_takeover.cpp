// The checks of the area `takeover`.
#include <algorithm>
#include <set>

#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/areas.hpp"

namespace relevo::doctor {
namespace {

/// Returns the host with which the others are compared: one that runs the resource, or else one that has the file.
std::pair<std::string, FileFacts> reference_file(const Hosts& hosts, const std::string& id,
                                                 const std::string& parameter) {
  std::pair<std::string, FileFacts> reference;
  for (const auto& [name, host] : hosts) {
    const auto resource = host.resources.find(id);
    if (resource == host.resources.end() || !resource->second.files.contains(parameter)) continue;
    const auto& file = resource->second.files.at(parameter);
    if (resource->second.is_active) return {name, file};
    if (!reference.second.exists) reference = {name, file};
  }
  return reference;
}

/// Some agents reject in `validate-all` what they accept in `start`.
bool runs_despite(const Hosts& hosts, const std::string& id, const UserMessage& validation_error) {
  return std::ranges::any_of(hosts, [&](const auto& host) {
    const auto found = host.second.resources.find(id);
    return found != host.second.resources.end() && found->second.is_active &&
           found->second.validation_error == validation_error;
  });
}

/// Compares the sockets of the host with those of each host on which the resource is active.
std::pair<takeover::PortCheck, std::string> compare_ports(const Hosts& hosts, const HostFacts& target,
                                                          const std::string& id) {
  std::pair<takeover::PortCheck, std::string> best;
  for (const auto& [name, source] : hosts) {
    const auto resource = source.resources.find(id);
    if (resource == source.resources.end() || !resource->second.is_active) continue;
    const auto result = takeover::check_ports(id, source.listeners, target.listeners);
    if (result.conflict) return {result, name};
    if (result.is_conclusive) best = {result, name};
  }
  return best;
}

void judge_resource(const Hosts& hosts, const std::string& host, const std::string& id, Findings& out) {
  namespace text = msg::doctor;
  const auto add = [&](const char* check, Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
    if (!evidence.empty()) out.push_back({check, grade, host, id, evidence, remedy});
  };
  const auto& facts = hosts.at(host).resources.at(id);
  add("takeover.agent", Grade::fail, facts.agent_error, text::fix_install());
  add("takeover.unit", Grade::fail, facts.unit_error, text::fix_install());
  add("takeover.unit", Grade::warn, facts.unit_warning, text::fix_unit_enabled());
  add("takeover.interface", Grade::fail, facts.interface_error, text::fix_interface());
  // The agent may need files on the storage, which this host gets only during a failover.
  if (facts.lacks_storage)
    add("takeover.validate", Grade::warn, facts.validation_error, text::fix_needs_storage(id));
  else if (runs_despite(hosts, id, facts.validation_error))
    add("takeover.validate", Grade::warn, facts.validation_error, text::fix_runs_anyway(id));
  else
    add("takeover.validate", Grade::fail, facts.validation_error, text::fix_validation(id));
  if (facts.lacks_storage && !facts.service.is_exact_test)
    add("takeover.configuration", Grade::warn, facts.service.configuration_error, text::fix_needs_storage(id));
  else
    add("takeover.configuration", Grade::fail, facts.service.configuration_error, text::fix_configuration());
  if (const auto [ports, source] = compare_ports(hosts, hosts.at(host), id); ports.conflict && !facts.is_active)
    add("takeover.ports", Grade::fail, text::port_in_use(ports.conflict->protocol, ports.conflict->port, source),
        text::fix_port(ports.conflict->port));
  for (const auto& [parameter, file] : facts.files) {
    const auto [other, reference] = reference_file(hosts, id, parameter);
    // An argument that names no file on the active node is not an input of the program.
    if (parameter.starts_with('/'))
      add("takeover.files", facts.lacks_storage ? Grade::warn : Grade::fail,
          reference.exists && !file.exists && !facts.is_active ? text::argument_file_missing(parameter, other)
                                                               : UserMessage(),
          text::fix_file(other));
    else if (!reference.exists)
      add("takeover.files", Grade::warn, file.exists ? UserMessage() : text::file_absent(parameter),
          text::fix_file_absent());
    else if (!file.exists)
      add("takeover.files", facts.is_active || facts.lacks_storage ? Grade::warn : Grade::fail,
          text::file_missing(parameter, other), text::fix_file(other));
    else if (file.digest != reference.digest)
      add("takeover.files", Grade::warn, text::file_differs(parameter, other), text::fix_file(other));
  }
}

}  // namespace

std::vector<std::string> resources_not_checked(const Hosts& hosts, std::string_view id) {
  namespace check = takeover::check;
  const takeover::Checks wanted = id == "takeover.unit"            ? check::unit_settings
                                  : id == "takeover.validate"      ? check::validation
                                  : id == "takeover.configuration" ? check::configuration
                                  : id == "takeover.ports"         ? check::ports
                                                                   : 0;
  if (wanted == 0) return {};
  std::set<std::string> resources;
  for (const auto& [name, host] : hosts)
    for (const auto& [resource, facts] : host.resources) {
      const auto& coverage = facts.service.coverage;
      // An earlier release reports no coverage, and makes none of these checks in full.
      if (facts.is_active || (coverage.made != 0 && (coverage.omitted & wanted) == 0)) continue;
      if (wanted != check::ports || !compare_ports(hosts, host, resource).first.is_conclusive)
        resources.insert(resource);
    }
  return {resources.begin(), resources.end()};
}

void judge_takeover(const Hosts& hosts, Findings& out) {
  for (const auto& [name, host] : hosts) {
    std::vector<std::string> incomplete;
    for (const auto& [id, facts] : host.resources) {
      judge_resource(hosts, name, id, out);
      if (!facts.is_complete) incomplete.push_back(id);
    }
    for (const auto& check : check_ids())
      if (!incomplete.empty() && is_selected(check, "takeover"))
        out.push_back({check, Grade::warn, name, "", msg::doctor::incomplete(incomplete.size(), incomplete.front()),
                       msg::doctor::fix_incomplete()});
  }
}

}  // namespace relevo::doctor

// The checks of the area `takeover`.
#include <algorithm>
#include <set>

#include "common/message/codes/container.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/reachability.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "common/message/codes/via.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/doctor/containers.hpp"
#include "resmgr/doctor/firewall_rules.hpp"
#include "resmgr/takeover/start_rules.hpp"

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
  add("takeover.unit", Grade::warn, facts.unit_warning,
      facts.unit_warning.code().starts_with("unit_guard.")        ? msg::unit_guard::fix_guard()
      : facts.unit_warning.is(msg::readiness::program_unverified) ? text::fix_install()
                                                                  : text::fix_unit_enabled());
  add("takeover.interface", Grade::fail, facts.interface_error, text::fix_interface());
  // The agent may need files on the storage, which this host gets only during a failover.
  if (facts.lacks_storage)
    add("takeover.validate", Grade::warn, facts.validation_error, text::fix_needs_storage(id));
  else if (runs_despite(hosts, id, facts.validation_error))
    add("takeover.validate", Grade::warn, facts.validation_error, text::fix_runs_anyway(id));
  else
    add("takeover.validate", Grade::fail, facts.validation_error, text::fix_validation(id));
  if (facts.service.configuration_error.is(msg::via::check_failed))
    add("takeover.configuration", Grade::fail, facts.service.configuration_error, msg::via::fix_check(id));
  else if (facts.lacks_storage && !facts.service.is_exact_test)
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

void judge_images(const Hosts& hosts, Findings& out) {
  namespace text = msg::container;
  std::map<std::string, std::map<std::string, Images>> by_resource;
  for (const auto& [name, host] : hosts)
    for (const auto& [resource, facts] : host.resources)
      for (const auto& [image, id] : facts.images) {
        by_resource[resource][name][image] = id;
        if (id.empty())
          out.push_back({"takeover.files", Grade::fail, name, resource, text::image_missing(image), text::fix_image()});
        if (id == unknown_image_id)
          out.push_back(
              {"takeover.files", Grade::warn, name, resource, text::image_unknown(image), text::fix_image_unknown()});
      }
  for (const auto& [resource, by_node] : by_resource)
    for (const auto& difference : image_differences(by_node))
      out.push_back({"takeover.files", Grade::warn, "", resource, difference, text::fix_image()});
}

/// Returns the protocols and ports on which the resource accepts clients of a virtual IP, on any host.
std::set<std::pair<std::string, std::uint16_t>> client_ports(const Hosts& hosts, const std::string& id) {
  namespace scope = takeover::listener_scope;
  std::set<std::pair<std::string, std::uint16_t>> ports;
  for (const auto& [name, host] : hosts)
    for (const auto& one : host.listeners.value_or(takeover::Listeners()))
      if (one.resource == id && (one.scope == scope::any || one.scope == scope::virtual_ip))
        ports.emplace(one.protocol, one.port);
  return ports;
}

void judge_firewall(const Hosts& hosts, const std::string& host, Findings& out) {
  for (const auto& [id, firewall] : hosts.at(host).service_firewalls)
    for (const auto& [protocol, number] : client_ports(hosts, id)) {
      const ListeningPort port{number, protocol == "UDP"};
      const auto remedy = how_to_open(firewall.closed, port, host);
      if (remedy.empty()) continue;
      // A port that all nodes close may be closed on purpose.
      auto grade = Grade::warn;
      for (const auto& [name, other] : hosts)
        if (const auto found = other.service_firewalls.find(id); found != other.service_firewalls.end())
          if (!found->second.is_unknown && how_to_open(found->second.closed, port, name).empty()) grade = Grade::fail;
      out.push_back(
          {"takeover.firewall", grade, host, id, msg::reachability::port_closed(host, protocol, number), remedy});
    }
}

std::vector<std::string> firewalls_not_checked(const Hosts& hosts) {
  std::set<std::string> resources;
  for (const auto& [name, host] : hosts)
    for (const auto& [id, firewall] : host.service_firewalls) {
      if (firewall.is_unknown || client_ports(hosts, id).empty()) resources.insert(id);
      // An earlier release does not read its firewall.
      for (const auto& [other_name, other] : hosts)
        if (other.resources.contains(id) && !other.service_firewalls.contains(id)) resources.insert(id);
    }
  return {resources.begin(), resources.end()};
}

}  // namespace

std::vector<std::string> resources_not_checked(const Hosts& hosts, std::string_view id) {
  if (id == "takeover.firewall") return firewalls_not_checked(hosts);
  namespace check = takeover::check;
  const takeover::Checks wanted = id == "takeover.unit"            ? check::unit_settings
                                  : id == "takeover.validate"      ? check::validation
                                  : id == "takeover.configuration" ? check::configuration
                                  : id == "takeover.ports"         ? check::ports
                                                                   : 0;
  std::set<std::string> resources;
  for (const auto& [name, host] : hosts)
    for (const auto& [resource, facts] : host.resources) {
      if ((id == "takeover.start" && !facts.is_active && !takeover::is_proven(facts.start.evidence)) ||
          (id == "takeover.differences" && !facts.start.installed.is_known) ||
          ((id == "takeover.certificates" || id == "takeover.owners") && !facts.inventory.is_known) ||
          (id == "takeover.routes" && !host.inventory))
        resources.insert(resource);
      if (wanted == 0) continue;
      const auto& coverage = facts.service.coverage;
      // An earlier release reports no coverage, and makes none of these checks in full.
      if (facts.is_active || (coverage.made != 0 && (coverage.omitted & wanted) == 0)) continue;
      if (wanted != check::ports || !compare_ports(hosts, host, resource).first.is_conclusive)
        resources.insert(resource);
    }
  return {resources.begin(), resources.end()};
}

void judge_takeover(const Hosts& hosts, Findings& out) {
  judge_images(hosts, out);
  for (const auto& [name, host] : hosts) {
    judge_firewall(hosts, name, out);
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

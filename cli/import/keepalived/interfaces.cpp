// Replaces keepalived's VMAC and IPVLAN interfaces by their parents, and assigns zones to addresses that are on
// several interfaces.
#include "cli/import/keepalived/interfaces.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <set>

#include "common/base/address.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

/// Maps the name of each interface that keepalived creates to its parent.
using ParentInterfaces = std::map<std::string, std::string>;

ParentInterfaces parent_interfaces(const Configuration& configuration) {
  ParentInterfaces parents;
  for (const auto& instance : configuration.instances) {
    if (!instance.virtual_interface || instance.interface.empty()) continue;
    if (!instance.virtual_interface->empty()) {
      parents[*instance.virtual_interface] = instance.interface;
      continue;
    }
    // The default name is PREFIX.VRID. An IPv6 instance can also have the name PREFIX6.VRID.
    const bool is_ipv6 = !instance.addresses.empty() && instance.addresses.front().ip.find(':') != std::string::npos;
    parents.try_emplace(fmt::format("{}.{}", configuration.vmac_prefix, instance.router_id), instance.interface);
    if (is_ipv6) parents[fmt::format("{}6.{}", configuration.vmac_prefix, instance.router_id)] = instance.interface;
  }
  return parents;
}

/// Warns if a command names an interface that will no longer exist. Commands are not rewritten.
void warn_about_command(Findings& findings, const ParentInterfaces& parents, const std::string& command,
                        const SourceLocation& at) {
  std::string word;
  for (const char c : command + " ") {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '_' || c == '-') {
      word += c;
      continue;
    }
    if (const auto parent = parents.find(word); parent != parents.end())
      findings.add(Finding::Kind::warning, at, msg::keepalived::command_uses_virtual_interface(word, parent->second));
    word.clear();
  }
}

/// One interface on which a node has a given IP address.
struct Occurrence {
  std::string interface;
  int router_id = 0;
  std::vector<VirtualAddress*> lines;
};
using Occurrences = std::vector<Occurrence>;

/// Pairs a node's occurrences with those of the reference node, whose interface names become the zones.
///
/// Interface names can differ between nodes, so the virtual router ID counts first, then the name, then the order.
void match_zones(Occurrences& own, const Occurrences& reference) {
  std::set<std::string> taken;
  for (const auto& [needs_router, needs_name] : {std::pair{true, true}, {true, false}, {false, true}, {false, false}})
    for (auto& one : own)
      for (const auto& other : reference) {
        if (!one.lines.front()->zone.empty()) break;
        if ((needs_router && one.router_id != other.router_id) || (needs_name && one.interface != other.interface))
          continue;
        if (!taken.insert(other.interface).second) continue;
        for (auto* line : one.lines) line->zone = other.interface;
      }
}

}  // namespace

std::string virtual_interface_name(const Statement& line) {
  // The other arguments are a MAC address, an IP address, or a mode.
  static const std::set<std::string> modes = {"bridge", "private", "vepa", "netlink_notify_msg", "group", "name"};
  const auto& word = line.word(1);
  const bool is_address = word.find_first_of(":/") != std::string::npos || parse_ip(word);
  if (word == "name") return line.word(2);
  return is_address || modes.contains(word) ? std::string() : word;
}

void replace_virtual_interfaces(Configuration& configuration) {
  const auto parents = parent_interfaces(configuration);
  if (parents.empty()) return;
  auto& findings = configuration.findings;
  const auto replace = [&](std::string& interface, const SourceLocation& at) {
    const auto parent = parents.find(interface);
    if (parent == parents.end()) return;
    findings.add(Finding::Kind::note, at, msg::keepalived::virtual_interface_replaced(interface, parent->second));
    interface = parent->second;
  };
  const auto replace_in = [&](auto& owner) {
    for (auto& tracked_check : owner.tracked)
      if (tracked_check.check.kind == CheckKind::interface) replace(tracked_check.check.name, tracked_check.at);
    for (const auto& script : owner.scripts) warn_about_command(findings, parents, script.command, script.at);
  };
  for (auto& instance : configuration.instances) {
    replace(instance.interface, instance.at);
    for (auto& address : instance.addresses) replace(address.interface, address.at);
    for (auto& route : instance.routes) replace(route.interface, route.at);
    replace_in(instance);
  }
  for (auto& group : configuration.groups) replace_in(group);
  for (auto& route : configuration.routes) replace(route.interface, route.at);
  for (const auto& [id, check] : configuration.checks) warn_about_command(findings, parents, check.command, check.at);
}

void assign_zones(std::vector<NodeFile>& node_files) {
  std::map<std::string, std::map<std::size_t, Occurrences>> by_ip;  // keyed by IP address, then by node index
  for (std::size_t i = 0; i < node_files.size(); ++i)
    for (auto& instance : node_files[i].configuration.instances)
      for (auto& address : instance.addresses) {
        address.zone.clear();
        auto& all = by_ip[address.ip][i];
        auto same = std::ranges::find(all, address.interface, &Occurrence::interface);
        if (same == all.end()) same = all.insert(all.end(), {address.interface, instance.router_id, {}});
        same->lines.push_back(&address);
      }
  for (auto& [ip, by_node] : by_ip) {
    // The reference is the node that has the address on the most interfaces.
    const auto reference =
        std::ranges::max_element(by_node, {}, [](const auto& entry) { return entry.second.size(); })->second;
    if (reference.size() < 2) continue;
    for (auto& [node_index, own] : by_node) match_zones(own, reference);
  }
}

}  // namespace relevo::cli::keepalived

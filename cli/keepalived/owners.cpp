// Matches keepalived.conf files to cluster nodes by name, source address, router_id or path.
#include "cli/keepalived/owners.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

std::string short_name(const std::string& name) { return name.substr(0, name.find('.')); }

/// Returns whether an instance has one of the host's addresses as its unicast_src_ip or mcast_src_ip.
bool is_source(const Configuration& configuration, const Host& host) {
  return std::any_of(configuration.instances.begin(), configuration.instances.end(), [&host](const Instance& instance) {
    return std::find(host.addresses.begin(), host.addresses.end(), instance.source) != host.addresses.end();
  });
}

/// Returns whether the path contains `name` as a whole word.
/// `node1` matches `configs/node1/keepalived.conf` and `keepalived-node1.conf`, but not `node12.conf`.
bool is_in_path(const std::string& path, const std::string& name) {
  const auto is_part = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; };
  for (auto at = path.find(name); at != std::string::npos; at = path.find(name, at + 1)) {
    const auto end = at + name.size();
    if ((at == 0 || !is_part(path[at - 1])) && (end == path.size() || !is_part(path[end]))) return true;
  }
  return false;
}

/// Returns the name of the host to which the file belongs, or an empty string. The first criterion that matches wins.
std::string owner_of(const Server& server, const std::vector<Host>& hosts) {
  const auto first = [&hosts](auto fits) {
    const auto found = std::find_if(hosts.begin(), hosts.end(), fits);
    return found == hosts.end() ? std::string() : found->name;
  };
  const auto& configuration = server.configuration;
  if (!server.name.empty())
    return first([&](const Host& host) { return host.name == server.name || short_name(host.name) == server.name; });
  auto name = first([&](const Host& host) { return is_source(configuration, host); });
  if (name.empty())
    name = first([&](const Host& host) {
      return !configuration.router_id.empty() && short_name(host.name) == short_name(configuration.router_id);
    });
  if (name.empty())
    name = first([&](const Host& host) { return is_in_path(configuration.file, short_name(host.name)); });
  return name;
}

}  // namespace

Status find_owners(std::vector<Server>& servers, const std::vector<Host>& hosts, const std::string& this_host) {
  std::vector<std::string> names, typed;
  for (const auto& host : hosts) names.push_back(host.name);
  for (std::size_t i = 0; i < servers.size(); ++i)
    typed.push_back(fmt::format("{}={}", i < names.size() ? names[i] : "SERVER", servers[i].configuration.file));
  const auto help = fmt::format("The servers are {}. Say whose each file is: relevo import keepalived {}",
                                join(names, ", "), join(typed, " "));
  std::set<std::string> taken;
  for (auto& server : servers) {
    auto owner = owner_of(server, hosts);
    if (owner.empty() && server.name.empty() && servers.size() == 1) owner = this_host;
    // With more files than nodes, an unknown name is a node that will join later. Assume that it has the same domain.
    if (owner.empty() && !server.name.empty() && hosts.size() < servers.size() && !hosts.empty()) {
      const auto dot = hosts.front().name.find('.');
      const bool has_domain = server.name.find('.') != std::string::npos || dot == std::string::npos;
      owner = has_domain ? server.name : server.name + hosts.front().name.substr(dot);
    }
    if (owner.empty() && !server.name.empty())
      return fail(ErrorKind::invalid, "there is no server {} here. {}", server.name, help);
    if (owner.empty()) return fail(ErrorKind::invalid, "whose file is {}? {}", server.configuration.file, help);
    if (!taken.insert(owner).second) return fail(ErrorKind::invalid, "two files are for {}. {}", owner, help);
    server.name = server.node = owner;
    for (const auto& host : hosts)
      if (host.name == owner && !host.addresses.empty())
        server.address = parse_ip(host.addresses.front()).value_or(Address{});
  }
  // Messages use the short names if those are unique.
  std::set<std::string> short_names;
  for (const auto& server : servers) short_names.insert(short_name(server.node));
  if (short_names.size() == servers.size())
    for (auto& server : servers) server.name = short_name(server.node);
  return {};
}

}  // namespace relevo::cli::keepalived

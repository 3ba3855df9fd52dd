// Matches keepalived.conf files to cluster nodes by name, source address, router_id or path.
#include "cli/import/keepalived/node_matching.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

std::string short_name(const std::string& name) { return name.substr(0, name.find('.')); }

/// Returns whether an instance has one of the host's addresses as its unicast_src_ip or mcast_src_ip.
bool has_source_address(const Configuration& configuration, const Host& host) {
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
std::string matching_node(const NodeFile& node_file, const std::vector<Host>& hosts) {
  const auto first = [&hosts](auto matches) {
    const auto found = std::find_if(hosts.begin(), hosts.end(), matches);
    return found == hosts.end() ? std::string() : found->name;
  };
  const auto& configuration = node_file.configuration;
  if (!node_file.name.empty())
    return first(
        [&](const Host& host) { return host.name == node_file.name || short_name(host.name) == node_file.name; });
  auto name = first([&](const Host& host) { return has_source_address(configuration, host); });
  if (name.empty())
    name = first([&](const Host& host) {
      return !configuration.router_id.empty() && short_name(host.name) == short_name(configuration.router_id);
    });
  if (name.empty())
    name = first([&](const Host& host) { return is_in_path(configuration.file, short_name(host.name)); });
  return name;
}

}  // namespace

Status match_files_to_nodes(std::vector<NodeFile>& node_files, const std::vector<Host>& hosts,
                            const std::string& this_host) {
  std::vector<std::string> names, example_arguments;
  for (const auto& host : hosts) names.push_back(host.name);
  for (std::size_t i = 0; i < node_files.size(); ++i)
    example_arguments.push_back(
        fmt::format("{}={}", i < names.size() ? names[i] : "NODE", node_files[i].configuration.file));
  const auto help = msg::keepalived::hint_specify_nodes(join(names, ", "), join(example_arguments, " "));
  std::set<std::string> taken;
  for (auto& node_file : node_files) {
    auto matched = matching_node(node_file, hosts);
    if (matched.empty() && node_file.name.empty() && node_files.size() == 1) matched = this_host;
    // With more files than nodes, an unknown name is a node that will join later. Assume that it has the same domain.
    if (matched.empty() && !node_file.name.empty() && hosts.size() < node_files.size() && !hosts.empty()) {
      const auto dot = hosts.front().name.find('.');
      const bool has_domain = node_file.name.find('.') != std::string::npos || dot == std::string::npos;
      matched = has_domain ? node_file.name : node_file.name + hosts.front().name.substr(dot);
    }
    if (matched.empty() && !node_file.name.empty())
      return fail(ErrorKind::invalid, msg::keepalived::unknown_node(node_file.name, help));
    if (matched.empty())
      return fail(ErrorKind::invalid, msg::keepalived::file_matches_no_node(node_file.configuration.file, help));
    if (!taken.insert(matched).second)
      return fail(ErrorKind::invalid, msg::keepalived::two_files_for_node(matched, help));
    node_file.name = node_file.node = matched;
    for (const auto& host : hosts)
      if (host.name == matched && !host.addresses.empty())
        node_file.address = parse_ip(host.addresses.front()).value_or(Address{});
  }
  // Messages use the short names if those are unique.
  std::set<std::string> short_names;
  for (const auto& node_file : node_files) short_names.insert(short_name(node_file.node));
  if (short_names.size() == node_files.size())
    for (auto& node_file : node_files) node_file.name = short_name(node_file.node);
  return {};
}

}  // namespace relevo::cli::keepalived

// Resolves a node's name on all hosts, to replace a name that leads to a loopback address with a reachable address.
#include "cli/commands/hosts/default_address.hpp"

#include <algorithm>

#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/loopback.hpp"
#include "common/base/address.hpp"

namespace relevo::cli::hosts {

std::string default_node_address(const io::Root& root, const std::string& node, const std::string& address,
                                 const std::vector<std::string>& hosts) {
  if (parse_ip(address) || hosts.size() < 2) return address;
  // Any failure here is reported by the setup itself.
  auto states = hostd::client::request(root, hostd::ops.node_states, {.hosts = hosts, .resolve = {address}});
  if (!states) return address;
  const auto& own = (*states)[node].answer.addresses;
  bool has_loopback = false;
  std::string reachable;
  for (const auto& host : hosts)
    for (const auto& ip : (*states)[host].answer.resolved[address]) {
      const bool is_loopback = hostd::protocol::is_loopback_address(ip);
      has_loopback = has_loopback || is_loopback;
      if (!is_loopback && reachable.empty() && std::ranges::find(own, ip) != own.end()) reachable = ip;
    }
  return has_loopback && !reachable.empty() ? reachable : address;
}

}  // namespace relevo::cli::hosts

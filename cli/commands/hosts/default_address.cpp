// Resolves a node's name on all hosts, to replace a name that leads to a loopback address with a reachable address.
#include "cli/commands/hosts/default_address.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/loopback.hpp"
#include "common/base/address.hpp"

namespace relevo::cli::hosts {

std::string default_node_address(const io::Root& root, const std::string& node, const std::string& address,
                                 const std::vector<std::string>& hosts) {
  using nlohmann::json;
  if (parse_ip(address) || hosts.size() < 2) return address;
  // Any failure here is reported by the setup itself.
  const auto states =
      hostd::client::request_hostd(root, "states", {{"hosts", hosts}, {"resolve", json::array({address})}}, false);
  if (!states) return address;
  const auto info_of = [&states](const std::string& host) {
    return states->value(host, json::object()).value("answer", json::object());
  };
  const auto own = info_of(node).value("addresses", std::vector<std::string>());
  bool has_loopback = false;
  std::string reachable;
  for (const auto& host : hosts)
    for (const auto& ip : info_of(host).value("resolved", json::object()).value(address, std::vector<std::string>())) {
      const bool is_loopback = hostd::protocol::is_loopback_address(ip);
      has_loopback = has_loopback || is_loopback;
      if (!is_loopback && reachable.empty() && std::ranges::find(own, ip) != own.end()) reachable = ip;
    }
  return has_loopback && !reachable.empty() ? reachable : address;
}

}  // namespace relevo::cli::hosts

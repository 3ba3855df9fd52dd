// Reads cluster.conf, or corosync.conf on a node that has none.
#include "agents/ocf/resource.d/relevo/healthcheck/node_address.hpp"

#include <netdb.h>
#include <sys/socket.h>

#include <algorithm>

#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/io/sockaddr.hpp"
#include "common/message/codes/check_options.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::agents {
namespace {

/// Prefers the address family that the option `ip_version` names first.
Result<Address> resolve_node(const std::string& name, config::IpVersion version) {
  if (const auto ip = parse_ip(name)) return *ip;
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* first = nullptr;
  if (const int error = ::getaddrinfo(name.c_str(), nullptr, &hints, &first); error != 0)
    return fail(msg::general::context(name, ::gai_strerror(error)));
  const int family = version == config::IpVersion::ipv6 || version == config::IpVersion::ipv6_4 ? AF_INET6 : AF_INET;
  const auto* chosen = first;
  while (version != config::IpVersion::system && chosen != nullptr && chosen->ai_family != family)
    chosen = chosen->ai_next;
  const auto address = io::from_sockaddr((chosen != nullptr ? chosen : first)->ai_addr);
  ::freeaddrinfo(first);
  return address;
}

Result<Address> find_node_address(const Call& call) {
  const auto root = io::find_root("");
  const auto path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  const auto config =
      io::read_file(path).and_then([&](const std::string& text) { return config::parse_cluster_config(text, path); });
  if (!config) return pass(config.error());
  const auto name = call.meta("on_node").value_or("");
  auto node = std::ranges::find(config->nodes, name, &config::NodeConfig::name);
  // A node without `name` in the file is named after its host.
  if (node == config->nodes.end())
    node = std::ranges::find_if(
        config->nodes, [&](const auto& one) { return std::to_string(one.id.value) == call.meta("on_node_uuid"); });
  if (node == config->nodes.end() || node->addresses.empty())
    return fail(msg::check_options::node_not_listed(name, path));
  return resolve_node(node->addresses.front(), config->totem.ip_version);
}

}  // namespace

Result<Address> read_node_address(const Call& call) {
  const auto address = find_node_address(call);
  return address ? address : fail(msg::check_options::node_address_unknown(address.error().reason));
}

}  // namespace relevo::agents

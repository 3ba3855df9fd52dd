// The host's part of a change of the configuration; see reload.hpp.
#include <algorithm>

#include "common/message/codes/membership.hpp"
#include "common/message/codes/reload.hpp"
#include "membership/daemon/reload.hpp"
#include "membership/reload/in_force.hpp"

namespace relevo::membership {
namespace {

bool is_gap(const Address& address) { return address.family == Address::Family::none; }

bool has_local(const stack::Settings& settings, NodeId self, std::size_t link, const Address& address) {
  const auto found = settings.addresses.find(self);
  return found != settings.addresses.end() && link < found->second.size() && found->second[link] == address;
}

}  // namespace

UserMessage strange_address(const stack::Settings& now, const stack::Settings& next, NodeId self) {
  const auto host = host_facts();
  const auto found = next.addresses.find(self);
  if (found == next.addresses.end()) return {};
  for (std::size_t link = 0; link < found->second.size(); ++link) {
    if (is_gap(found->second[link]) || has_local(now, self, link, found->second[link])) continue;
    auto address = found->second[link];
    address.port = 0;
    address.scope = 0;
    if (std::find(host.addresses.begin(), host.addresses.end(), address) == host.addresses.end())
      return msg::membership::address_not_local(link, ip_text(address));
  }
  return {};
}

std::vector<UserMessage> moved_hosts(const NodeAddresses& now, const NodeAddresses& next) {
  std::vector<UserMessage> out;
  for (const auto& [node, was] : now) {
    const auto found = next.find(node);
    if (found == next.end()) continue;
    for (std::size_t link = 0; link < std::min(was.size(), found->second.size()); ++link)
      if (const auto& is = found->second[link]; is != was[link])
        out.push_back(msg::reload::node_moved(node, ip_text(was[link]), ip_text(is)));
  }
  return out;
}

Looked look_at(const std::string& text, const std::string& path, const stack::SettingsPtr& now, NodeId self, reload::Steps steps) {
  const auto no = [](UserMessage words, bool may_pass = false) {
    return Looked{std::move(words), nullptr, {}, may_pass};
  };
  auto config = config::parse_cluster_config(text, path);
  if (!config) return no(config.error().reason);
  const auto difference = reload::compare(now->config, *config, self, steps);
  if (!difference) return no(difference.error().reason);
  auto addresses = resolve_nodes(*config);
  if (!addresses) return no(addresses.error().reason, true);
  auto settings = std::make_shared<stack::Settings>(stack::Settings{std::move(*config), std::move(*addresses)});
  if (auto strange = strange_address(*now, *settings, self); !strange.empty()) return no(std::move(strange), true);
  return {{}, std::move(settings), difference->restart, false};
}

Result<Sockets> open_new_sockets(io::Loop& loop, const stack::Settings& now, const stack::Settings& next, NodeId self) {
  Sockets out;
  const auto local = next.addresses.find(self);
  const auto open = now.addresses.find(self);
  if (local == next.addresses.end() || open == now.addresses.end()) return out;
  for (std::size_t i = 0; i < local->second.size(); ++i) {
    if (is_gap(local->second[i]) || has_local(now, self, i, local->second[i])) continue;
    const auto other = std::ranges::find(open->second, local->second[i]);
    if (other != open->second.end())
      return fail(ErrorKind::unsupported,
                  msg::reload::link_address_in_use(i, to_string(*other), other - open->second.begin()));
    auto socket = io::UdpSocket::bind(loop, local->second[i]);
    if (!socket) return in_context(socket.error(), msg::membership::link(i));
    out[LinkId(static_cast<std::uint8_t>(i))] = std::move(*socket);
  }
  return out;
}

}  // namespace relevo::membership

// What a change of the configuration needs from this host: names resolved, sockets opened.
// Whether it comes to pass is agreed on elsewhere.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "common/io/udp.hpp"
#include "membership/daemon/local_node.hpp"
#include "membership/stack/reload.hpp"

namespace relevo::membership {

using Sockets = std::map<LinkId, std::unique_ptr<io::UdpSocket>>;

/// In words, which address of this node in `next`, new against `now`, is none of this host; empty = all are. A socket would open on
/// any address, because the kernel may get it later.
[[nodiscard]] UserMessage strange_address(const stack::Settings& now, const stack::Settings& next, NodeId self);

/// `node 3 has moved from 10.0.0.3 to 10.0.0.9`, for nodes of `now` that have another address in `next`.
[[nodiscard]] std::vector<UserMessage> moved_hosts(const NodeAddresses& now, const NodeAddresses& next);

/// What a look at a proposed configuration found.
struct Looked {
  UserMessage words;  ///< why this host cannot run by it; empty = it can
  stack::SettingsPtr settings;
  std::vector<std::string> restart;  ///< keys that count from the next start only
  bool may_pass = false;             ///< what `words` say: a name that does not resolve now, an address that is not there yet
};
/// Reads, compares with what runs, resolves names, looks at this host's addresses. May block: for the helper thread.
[[nodiscard]] Looked look_at(const std::string& text, const std::string& path, const stack::SettingsPtr& now, NodeId self,
                             reload::Steps steps = reload::Steps::one);

/// Opens the sockets of the links whose local address is new, without touching those that are open by now.
/// Errors: an address that cannot be bound, with the link.
Result<Sockets> open_new_sockets(io::Loop& loop, const stack::Settings& now, const stack::Settings& next, NodeId self);

}  // namespace relevo::membership

// The listening sockets of a node, and the test whether another program uses a port that a resource needs.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace relevo::takeover {

/// The values of Listener::scope, other than a loopback address. They replace addresses that differ between nodes.
namespace listener_scope {
inline constexpr const char* any = "any";             ///< the wildcard address
inline constexpr const char* host = "host";           ///< an address of the node
inline constexpr const char* virtual_ip = "virtual";  ///< an address that the cluster manages
inline constexpr const char* ipv6_loopback = "loopback6";
}  // namespace listener_scope

/// A listening socket.
struct Listener {
  std::string protocol;  ///< `TCP` or `UDP`
  std::uint16_t port = 0;
  std::string scope;
  std::string resource;  ///< the primitive whose process has the socket; empty for any other program
  auto operator<=>(const Listener&) const = default;
};
using Listeners = std::set<Listener>;

/// Returns one word without a colon, which earlier releases skip when they read the published results.
[[nodiscard]] std::string encode_listeners(const Listeners& listeners);
/// Finds that word in the published results. Returns nothing if it is absent or malformed.
[[nodiscard]] std::optional<Listeners> decode_listeners(std::string_view text);

/// The result of check_ports().
struct PortCheck {
  bool is_conclusive = false;
  std::optional<Listener> conflict;  ///< the socket of the other program
};
/// Compares the ports of a resource on its active node with the sockets of a target.
[[nodiscard]] PortCheck check_ports(std::string_view resource, const std::optional<Listeners>& on_source,
                                    const std::optional<Listeners>& on_target);

}  // namespace relevo::takeover

// Deletes the local route of each address, and then aborts its sockets.
//
// The order matters. An address that is gone cannot send the resets. An address that still accepts connections gets a
// new one from each client that reconnects at once, and that connection would hang. Without its local route, an
// address can send but not receive.
#include "agents/address/handover.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agents/address/presence.hpp"
#include "common/io/fd.hpp"
#include "common/net/connections.hpp"
#include "common/net/local_route.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::milliseconds handover_budget{250};

std::string handover_marker(const Settings& s) { return s.state_folder + "/handover-" + s.resource; }

bool write_handover_marker(const Settings& s) {
  ::mkdir(s.state_folder.c_str(), 0755);
  return io::Fd(::open(handover_marker(s).c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600)).valid();
}

}  // namespace

void begin_handover(net::Host& host, const std::vector<const Settings*>& addresses) {
  if (addresses.empty() || !host.addresses()) return;
  const auto deadline = Clock::now() + handover_budget;
  std::set<Address> ips;
  for (const auto* s : addresses) {
    if (Clock::now() >= deadline) return;
    // If a copy stays, as on `lo` of a real server behind LVS, the connections continue to work.
    const auto leaving = copies(host, *s);
    if (!leaving || leaving->empty() || leaving->size() != host.addresses()->count(s->ip)) continue;
    ips.insert(s->ip);
    // The route is never added again, because the kernel might not delete such a route together with the address.
    // If the removal fails or the process dies, the marker makes the next monitor or probe fail instead.
    if (!write_handover_marker(*s)) continue;
    for (const auto& address : *leaving) net::delete_kernel_local_route(address.ip, address.interface);
  }
  if (!ips.empty()) net::reset_connections(std::move(ips), deadline);
}

bool is_handover_unfinished(const Settings& s) { return ::access(handover_marker(s).c_str(), F_OK) == 0; }

void end_handover(const Settings& s) { ::unlink(handover_marker(s).c_str()); }

}  // namespace relevo::agents::ipaddr2

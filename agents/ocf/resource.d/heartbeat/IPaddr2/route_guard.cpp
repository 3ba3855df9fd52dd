// The route guard process. It keeps a list of the routes that use a leased address as their source, and adds
// replacements when the address disappears.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/route_guard.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <vector>

#include "common/net/lease.hpp"
#include "common/net/source_routes.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

/// The routes that depend on the address of one resource.
struct GuardedRoutes {
  std::string resource;
  Address ip;
  std::uint32_t created;
  std::vector<net::SourceRoute> routes;
};

/// Restores the routes of the addresses that have gone since the last call, and lists the current ones.
void update_guarded(const std::string& folder, std::vector<GuardedRoutes>& guarded) {
  // The kernel removes the address first and its routes afterwards. In this order of reading, the routes of an address
  // that is still there are complete.
  const auto routes = net::source_routes();
  const auto all = net::addresses();
  if (!routes || !all) return;
  for (const auto& entry : guarded) {
    // A stop removes the lease record first, and takes care of the routes itself.
    if (!net::read_lease(folder, entry.resource)) continue;
    const auto address = std::ranges::find(*all, entry.ip, &net::InterfaceAddress::ip);
    if (address != all->end() && address->created == entry.created) continue;
    // If the resource manager has already put the address back, its routes are still missing.
    auto deleted = entry.routes;
    if (address != all->end())
      std::erase_if(deleted, [&](const auto& route) { return std::ranges::find(*routes, route) != routes->end(); });
    net::restore_routes(folder, entry.ip, deleted);
  }
  guarded.clear();
  for (const auto& resource : net::leased_resources(folder)) {
    const auto record = net::read_lease(folder, resource);
    if (!record || std::ranges::find(*routes, record->ip, &net::SourceRoute::source) == routes->end()) continue;
    const auto address = std::ranges::find_if(
        *all, [&](const net::InterfaceAddress& one) { return one.ip == record->ip && one.prefix == record->prefix; });
    if (address == all->end()) continue;
    if (auto dependent = net::routes_depending_on(*address, *routes, *all); !dependent.empty())
      guarded.push_back({resource, address->ip, address->created, std::move(dependent)});
  }
}

/// Waits briefly for the lock, because the guard that holds it may be about to exit.
bool become_only_guard(const std::string& folder) {
  const int lock = ::open((folder + "/route-guard.lock").c_str(), O_RDONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
  for (int attempt = 0; lock >= 0 && attempt < 50; ++attempt) {
    if (::flock(lock, LOCK_EX | LOCK_NB) == 0) return true;
    ::poll(nullptr, 0, 10);
  }
  return false;
}

}  // namespace

int start_route_guard(const std::string& state_folder) {
  const int events = net::open_route_events(true);
  if (events < 0) return 1;
  std::vector<GuardedRoutes> guarded;
  update_guarded(state_folder, guarded);
  if (guarded.empty()) return 0;
  if (::daemon(0, 0) != 0) return 1;
  if (!become_only_guard(state_folder)) return 0;
  while (!guarded.empty()) {
    // The timeout notices a lease record that was removed while its address stayed.
    pollfd waiting{events, POLLIN, 0};
    ::poll(&waiting, 1, 5000);
    (void)net::read_route_events(events);
    const auto start = std::chrono::steady_clock::now();
    update_guarded(state_folder, guarded);
    // On a router with large, changing tables, this limits the guard to a fifth of one processor.
    const auto pause =
        std::chrono::duration_cast<std::chrono::milliseconds>(4 * (std::chrono::steady_clock::now() - start));
    ::poll(nullptr, 0, static_cast<int>(pause.count()));
  }
  return 0;
}

}  // namespace relevo::agents::ipaddr2

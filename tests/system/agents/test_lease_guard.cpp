// The lease guard, and the restoration of an address that a network manager has removed.
#include <catch2/catch.hpp>

#include <net/if.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>

#include "common/net/address_removals.hpp"
#include "common/net/lease.hpp"
#include "common/net/netlink.hpp"
#include "resmgr/daemon/lease_guard.hpp"
#include "resmgr/daemon/lease_keeper.hpp"
#include "tests/system/agents/hosts.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

constexpr const char* vip = "10.9.0.100";

std::optional<net::InterfaceAddress> find_address(const char* ip) {
  const auto all = net::addresses();
  REQUIRE(all);
  const auto found = std::ranges::find(*all, *parse_ip(ip), &net::InterfaceAddress::ip);
  return found == all->end() ? std::nullopt : std::optional(*found);
}

/// Removes addresses as a network manager does, on a socket that also watches them.
class Manager {
 public:
  void remove(const char* ip) const {
    net::Request request(RTM_DELADDR, 0);
    *request.extra<ifaddrmsg>() = {AF_INET, 24, 0, 0, ::if_nametoindex("va")};
    request.put_ip(IFA_LOCAL, *parse_ip(ip));
    REQUIRE(::send(socket_.get(), request.header(), request.header()->nlmsg_len, 0) > 0);
    REQUIRE_FALSE(find_address(ip));
  }

 private:
  io::Fd socket_{net::open_address_removals()};
};

/// A node with one address, whose lease of 2 s is guarded.
struct GuardedNode {
  GuardedNode() {
    keeper.handlers.on_lost = [this](const std::string&, const UserMessage&) { ++losses; };
    keeper->set_active("vip", true);
    keeper->set_unmanaged({});
    REQUIRE(run("start") == 0);
    keeper->allow(true);
    for (int i = 0; i < 100 && lifetime() <= 2; ++i) run_for(50ms);
    REQUIRE(lifetime() > 6);
  }

  [[nodiscard]] int run(const char* action) const {
    return run_agent("heartbeat/IPaddr2", action, state, {{"ip", vip}}, {{"RELEVO_LEASE_SECONDS", "2"}}).exit_code;
  }

  void run_for(Duration time) {
    io::Timer end(loop);
    end.after(time, [this] { loop.stop(); });
    loop.run();
  }

  /// Returns 0 if the address is missing.
  static std::uint32_t lifetime() {
    const auto address = find_address(vip);
    return address ? address->valid_lft : 0;
  }

  void signal_guard(const std::string& signal) const {
    REQUIRE(hosts.here("kill -" + signal + " $(pgrep -xf 'IPaddr2 --lease-guard " + state.path() + "') && echo sent") ==
            "sent\n");
  }

  Hosts hosts;
  net::InterfaceAddress own_address = *find_address("10.9.0.1");
  Folder state;
  io::Loop loop;
  resmgr::LeaseGuard guard{RELEVO_BUILD_DIR "/ocf/resource.d/heartbeat/IPaddr2", state.path()};
  resmgr::LeaseKeeper keeper{loop, state.path(), {100ms}, &guard};
  int losses = 0;
};

}  // namespace

TEST_CASE("guard: renewals do not wake the programs that watch addresses", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  std::array<sock_filter, 1> everything{{BPF_STMT(BPF_RET | BPF_K, UINT32_MAX)}};
  const io::Fd events(net::open_events(RTMGRP_IPV4_IFADDR, everything));
  node.run_for(9s);
  int count = 0;
  for (char byte = 0; ::recv(events.get(), &byte, 1, 0) > 0;) ++count;
  CHECK(count == 1);
  CHECK(node.lifetime() >= 2);
}

TEST_CASE("guard: the address goes at the end of its lease if the resource manager hangs", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const net::RenewalLock lock(node.state.path());
  SECTION("while the guard runs") {}
  SECTION("while the guard is stopped too") {
    ::usleep(100'000);
    node.signal_guard("STOP");
  }
  ::usleep(3'000'000);
  CHECK(node.lifetime() == 0);
}

TEST_CASE("guard: the kernel gets the lease back when the resource manager exits", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  node.guard.disconnect();
  ::usleep(700'000);
  CHECK((node.lifetime() == 1 || node.lifetime() == 2));
  CHECK(node.hosts.here("pgrep -xf 'IPaddr2 --lease-guard " + node.state.path() + "' || true").empty());
}

TEST_CASE("guard: the kernel gets the lease back when the guard is killed", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  node.signal_guard("KILL");
  node.run_for(500ms);
  CHECK((node.lifetime() == 1 || node.lifetime() == 2));
}

TEST_CASE("guard: an expired lease is not renewed, although the guard was killed", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  node.signal_guard("KILL");
  ::usleep(2'200'000);
  node.run_for(300ms);
  CHECK(node.lifetime() == 0);
  CHECK(node.losses == 1);
}

TEST_CASE("guard: the address of an unmanaged resource stays", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  node.keeper->set_unmanaged({"vip"});
  ::usleep(2'500'000);
  CHECK(node.lifetime() == net::forever);
  node.hosts.here("ip address change 10.9.0.100/24 dev va valid_lft 100 preferred_lft 100");
  node.run_for(300ms);
  CHECK(node.lifetime() == net::forever);
  node.keeper->set_unmanaged({});
  node.run_for(300ms);
  CHECK((node.lifetime() > 2 && node.lifetime() <= 8));
}

TEST_CASE("restoration: a removal by a network manager is undone, and one by hand is a failure", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const Manager manager;
  manager.remove(vip);
  node.run_for(300ms);
  CHECK(node.lifetime() > 0);
  CHECK(node.losses == 0);
  node.hosts.here("ip address del 10.9.0.100/24 dev va");
  node.run_for(300ms);
  CHECK(node.lifetime() == 0);
  CHECK(node.losses == 1);
}

TEST_CASE("restoration: an address that this node may no longer have stays away", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const Manager manager;
  manager.remove(vip);
  SECTION("renewals are forbidden") { node.keeper->allow(false); }
  SECTION("the lease has ended") { ::usleep(2'100'000); }
  SECTION("the resource was stopped") { REQUIRE(node.run("stop") == 0); }
  SECTION("the node is cut off") { node.keeper->drop_addresses(); }
  SECTION("the resource is unmanaged") { node.keeper->set_unmanaged({"vip"}); }
  node.run_for(300ms);
  CHECK(node.lifetime() == 0);
}

TEST_CASE("restoration: a manager that keeps removing the address causes a failure", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const Manager manager;
  for (int i = 0; i < 200 && node.losses == 0; ++i) {
    if (node.lifetime() != 0) manager.remove(vip);
    node.run_for(30ms);
  }
  CHECK(node.losses == 1);
}

TEST_CASE("restoration: the host's own address becomes the primary one again", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const Manager manager;
  manager.remove("10.9.0.1");
  node.run_for(300ms);
  node.hosts.here("ip address add 10.9.0.1/24 dev va");
  REQUIRE(find_address("10.9.0.1")->is_secondary);
  node.run_for(500ms);
  CHECK_THAT(node.hosts.here("ip route get 10.9.0.2"), Catch::Contains("src 10.9.0.1 "));
  CHECK(node.lifetime() > 0);
  CHECK(node.losses == 0);
}

TEST_CASE("restoration: the address is away while the host's own address is missing", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const Manager manager;
  manager.remove(vip);
  if (GENERATE(false, true)) node.run_for(100ms);
  manager.remove("10.9.0.1");
  node.run_for(100ms);
  CHECK(node.lifetime() == 0);
  const bool does_return = GENERATE(false, true);
  if (does_return) REQUIRE(net::add_address(node.own_address, "va"));
  node.run_for(1500ms);
  CHECK((node.lifetime() > 0) == does_return);
  CHECK(node.losses == (does_return ? 0 : 1));
}

TEST_CASE("restoration: the first round already notes the host's own address", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  node.keeper->allow(false);
  node.keeper->set_active("vip", false);
  node.keeper->set_active("vip", true);
  node.keeper->allow(true);
  const Manager manager;
  manager.remove(vip);
  manager.remove("10.9.0.1");
  node.run_for(1500ms);
  CHECK(node.lifetime() == 0);
}

TEST_CASE("restoration: the order of the addresses changes only after a network manager has acted", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const auto created = find_address(vip)->created;
  node.hosts.here("ip address del 10.9.0.1/24 dev va; sleep 0.2; ip address add 10.9.0.1/24 dev va");
  node.run_for(500ms);
  CHECK(find_address(vip)->created == created);
}

TEST_CASE("guard: the end of a lease does not remove the same address from another interface", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  auto elsewhere = *find_address(vip);
  elsewhere.interface = static_cast<int>(::if_nametoindex("lo"));
  REQUIRE(node.guard.send(
      lease::encode_guarded_leases({{"other", elsewhere.ip, elsewhere.interface, elsewhere.created, {}}})));
  node.run_for(300ms);
  CHECK(node.lifetime() > 0);
}

TEST_CASE("restoration: a route with the address as its source comes back", "[agents]") {
  if (!can_make_hosts()) return;
  GuardedNode node;
  const Manager manager;
  node.hosts.here("ip route add 10.7.0.0/24 via 10.9.0.2 src 10.9.0.100; " RELEVO_BUILD_DIR
                  "/ocf/resource.d/heartbeat/IPaddr2 --route-guard " +
                  node.state.path());
  manager.remove(vip);
  node.run_for(1500ms);
  CHECK_THAT(node.hosts.here("ip route show 10.7.0.0/24"), Catch::Contains("src 10.9.0.100"));
  CHECK(node.run("stop") == 0);
}

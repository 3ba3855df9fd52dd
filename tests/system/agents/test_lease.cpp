// The kernel lease: the address goes by itself when nobody renews it, and the keeper renews only when allowed.
#include <catch2/catch.hpp>

#include <net/if.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <thread>

#include "common/net/addresses.hpp"
#include "common/net/lease.hpp"
#include "resmgr/daemon/lease_keeper.hpp"
#include "tests/system/agents/hosts.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

const std::string agent = "heartbeat/IPaddr2";
const std::map<std::string, std::string> with_lease{{"RELEVO_LEASE_SECONDS", "1"}};

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

void run_for(io::Loop& loop, Duration time) {
  io::Timer end(loop);
  end.after(time, [&loop] { loop.stop(); });
  loop.run();
}

net::InterfaceAddress on_va(const std::string& ip, std::uint8_t prefix, std::uint32_t lifetime) {
  net::InterfaceAddress address;
  address.ip = *parse_ip(ip);
  address.prefix = prefix;
  address.interface = static_cast<int>(::if_nametoindex("va"));
  address.valid_lft = address.preferred_lft = lifetime;
  return address;
}

bool is_there(const Hosts& hosts) { return has(hosts.here("ip -o addr show va"), "10.9.0.100/24"); }

}  // namespace

TEST_CASE("lease: an address that nobody renews is dropped by the kernel", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  const Parameters vip{{"ip", "10.9.0.100"}};
  CHECK(run_agent(agent, "start", state, vip, with_lease).exit_code == 0);
  CHECK(is_there(hosts));
  CHECK(run_agent(agent, "monitor", state, vip, with_lease).exit_code == 0);
  ::usleep(2'200'000);
  CHECK_FALSE(is_there(hosts));
  CHECK(run_agent(agent, "monitor", state, vip, with_lease).exit_code == 7);
}

TEST_CASE("lease: a start by hand makes a leased address permanent, a leased start makes a permanent one leased",
          "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  const Parameters vip{{"ip", "10.9.0.100"}};
  CHECK(run_agent(agent, "start", state, vip, with_lease).exit_code == 0);
  CHECK(::access((state.path() + "/lease-vip").c_str(), F_OK) == 0);
  CHECK(run_agent(agent, "start", state, vip).exit_code == 0);
  CHECK(::access((state.path() + "/lease-vip").c_str(), F_OK) != 0);
  CHECK(has(hosts.here("ip -o addr show to 10.9.0.100"), "valid_lft forever"));
  CHECK(run_agent(agent, "start", state, vip, with_lease).exit_code == 0);
  CHECK(has(hosts.here("ip -o addr show to 10.9.0.100"), "valid_lft 1sec"));
}

TEST_CASE("lease: the keeper holds the address while it is allowed to, and lets it go when it is not", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  io::Loop loop;
  resmgr::LeaseKeeper keeper(loop, state.path(), {100ms});
  int lost = 0;
  keeper.handlers.on_lost = [&](const std::string&, const UserMessage&) { ++lost; };
  // With many resources, the keeper finds the leases in a listing of the directory.
  std::vector<std::string> resources{"vip"};
  for (int others = GENERATE(1, 100); others > 0; --others) resources.push_back("other" + std::to_string(others));
  for (const auto& resource : resources) keeper->set_active(resource, true);
  CHECK(run_agent(agent, "start", state, {{"ip", "10.9.0.100"}}, with_lease).exit_code == 0);
  keeper->allow(true);
  run_for(loop, 2500ms);
  CHECK(is_there(hosts));
  keeper->allow(false);
  run_for(loop, 2200ms);
  CHECK_FALSE(is_there(hosts));
  CHECK(lost == 0);
}

TEST_CASE("lease: addresses are taken away although a slow stop has removed their record, unmanaged ones stay",
          "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  io::Loop loop;
  resmgr::LeaseKeeper keeper(loop, state.path(), {50ms});
  for (const auto* resource : {"vip", "other"}) keeper->set_active(resource, true);
  CHECK(run_agent(agent, "start", state, {{"ip", "10.9.0.100"}}, with_lease).exit_code == 0);
  const auto other = on_va("10.9.0.101", 24, 30);
  REQUIRE(net::extend_address(other, "va"));
  REQUIRE(net::write_lease(state.path(), "other", {other.ip, 24, "va", std::chrono::seconds(30)}));
  keeper->allow(true);
  run_for(loop, 120ms);
  keeper->allow(false);
  keeper->set_unmanaged({"other"});
  net::remove_lease(state.path(), "vip");
  CHECK(is_there(hosts));
  keeper->drop_addresses();
  CHECK_FALSE(is_there(hosts));
  CHECK(has(hosts.here("ip -o addr show va"), "10.9.0.101/24"));
}

TEST_CASE("lease: an address that came just after its link was lost is told, too", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  io::Loop loop;
  resmgr::LeaseKeeper keeper(loop, state.path(), {50ms});
  std::string told;
  keeper.handlers.on_stranded = [&](const std::string& resource) { told += resource + "\n"; };
  keeper->set_active("vip", true);
  keeper->allow(true);
  keeper->set_links({"lo"});
  CHECK(run_agent(agent, "start", state, {{"ip", "10.9.0.100"}}, with_lease).exit_code == 0);
  run_for(loop, 200ms);
  CHECK(told == "vip\n");
  keeper->set_links({"lo", "va"});
  run_for(loop, 100ms);
  keeper->set_links({"lo"});
  run_for(loop, 100ms);
  CHECK(told == "vip\nvip\n");
}

TEST_CASE("lease: a lost address is told once, a stopped one never", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  io::Loop loop;
  resmgr::LeaseKeeper keeper(loop, state.path(), {50ms});
  std::string told;
  keeper.handlers.on_lost = 
      [&](const std::string& resource, const UserMessage& reason) { told += resource + ": " + reason.text() + "\n"; };
  keeper->set_active("vip", true);
  keeper->allow(true);
  const Parameters vip{{"ip", "10.9.0.100"}};
  CHECK(run_agent(agent, "start", state, vip, with_lease).exit_code == 0);
  run_for(loop, 150ms);
  CHECK(run_agent(agent, "stop", state, vip, with_lease).exit_code == 0);
  run_for(loop, 150ms);
  CHECK(told == "");
  CHECK(run_agent(agent, "start", state, vip, with_lease).exit_code == 0);
  run_for(loop, 150ms);
  hosts.here("ip addr del 10.9.0.100/24 dev va");
  run_for(loop, 300ms);
  CHECK(told == "vip: the virtual IP 10.9.0.100 is no longer on va\n");
  CHECK_FALSE(is_there(hosts));  // it renews, it never adds
}

TEST_CASE("lease: an address that is removed is missed at once, not in the next round", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  io::Loop loop;
  resmgr::LeaseKeeper keeper(loop, state.path(), {std::chrono::hours(1)});
  int lost = 0;
  keeper.handlers.on_lost = [&](const std::string&, const UserMessage&) { ++lost; };
  keeper->set_active("vip", true);
  CHECK(run_agent(agent, "start", state, {{"ip", "10.9.0.100"}}, {{"RELEVO_LEASE_SECONDS", "60"}}).exit_code == 0);
  keeper->allow(true);
  run_for(loop, 50ms);
  CHECK(lost == 0);
  hosts.here("ip addr del 10.9.0.100/24 dev va");
  run_for(loop, 500ms);
  CHECK(lost == 1);
}

TEST_CASE("lease: a stop waits for a renewal at work, and nothing renews after it", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  CHECK(run_agent(agent, "start", state, {{"ip", "10.9.0.100"}}, with_lease).exit_code == 0);
  std::atomic<bool> stopped = false;
  std::thread stop;
  {
    const net::RenewalLock lock(state.path());
    REQUIRE(lock.is_held());
    stop = std::thread([&] {
      run_agent(agent, "stop", state, {{"ip", "10.9.0.100"}});
      stopped = true;
    });
    ::usleep(200'000);
    CHECK_FALSE(stopped);
    CHECK(is_there(hosts));
  }
  stop.join();
  CHECK_FALSE(is_there(hosts));
  CHECK_FALSE(net::read_lease(state.path(), "vip"));
}

TEST_CASE("lease: an address that goes while it is renewed does not come back", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  io::Loop loop;
  resmgr::LeaseKeeper keeper(loop, state.path(), {1ms});
  keeper->set_active("vip", true);
  keeper->allow(true);
  const auto vip = on_va("10.9.0.100", 24, 30), due = on_va("10.9.0.100", 24, 10);
  const net::LeaseRecord record{vip.ip, 24, "va", std::chrono::seconds(30)};
  REQUIRE(net::write_lease(state.path(), "vip", record));
  const auto comes_back = [&] {
    for (int i = 0; i < 500; ++i) {
      ::usleep(i == 0 ? 1000 : 10'000);
      const auto list = net::addresses();
      if (list && std::none_of(list->begin(), list->end(), [&](const auto& a) { return a.ip == vip.ip; })) return false;
    }
    return true;
  };
  // The kernel dates an address by its ticks, which can lag behind the precise clock on a busy virtual machine.
  const auto kernel_tick_time = [] {
    timespec time{};
    ::clock_gettime(CLOCK_MONOTONIC_COARSE, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
  };
  // By hand, without a word to the lease: some of so many removals fall between a look and its renewal.
  std::atomic<bool> over = false;
  std::atomic<int> returns = 0;
  std::thread hand([&] {
    for (unsigned i = 0; i < 400 && returns == 0; ++i) {
      // This waits for a renewal of the last turn. A late one would take this turn's address away, and the one that
      // comes instead would be too young: the kernel tells birthdays apart by hundredths of a second.
      net::remove_lease(state.path(), "vip");
      (void)net::write_lease(state.path(), "vip", record);
      (void)net::add_address(vip, "va");
      for (const auto added = kernel_tick_time(); kernel_tick_time() < added + 20ms;) ::usleep(5'000);
      (void)net::extend_address(due, "va");
      ::usleep(i % 10 * 100);
      (void)net::remove_address(vip, "va");
      if (comes_back()) ++returns;
    }
    over = true;
  });
  while (!over) run_for(loop, 20ms);
  hand.join();
  CHECK(returns == 0);
}

TEST_CASE("lease: an address of another manager gets a lease after a monitor, and no end while it is not managed",
          "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  const auto lifetime = [&] { return hosts.here("ip -o addr show to 10.9.0.100"); };
  io::Loop loop;
  resmgr::LeaseKeeper keeper(loop, state.path(), {50ms});
  keeper->set_active("vip", true);
  keeper->allow(true);
  hosts.here("ip addr add 10.9.0.100/24 metric 77 dev va");
  CHECK(run_agent(agent, "monitor", state, {{"ip", "10.9.0.100"}}, with_lease).exit_code == 0);
  run_for(loop, 150ms);
  CHECK(has(lifetime(), "valid_lft forever"));  // nobody has said yet what is managed
  keeper->set_unmanaged({});
  CHECK(has(lifetime(), "valid_lft 1sec"));
  CHECK(has(lifetime(), "metric 77"));
  keeper->set_unmanaged({"vip"});
  CHECK(has(lifetime(), "valid_lft forever"));
  keeper->allow(false);
  ::usleep(2'100'000);
  CHECK(is_there(hosts));
  keeper->allow(true);
  keeper->set_unmanaged({});
  CHECK(has(lifetime(), "valid_lft 1sec"));
  CHECK(has(lifetime(), "metric 77"));
}

TEST_CASE("net: a list that changes while it is read is read again", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  std::string batch;
  for (int i = 0; i < 200; ++i) batch += "addr add 10.8.0." + std::to_string(i + 1) + "/32 dev va\n";
  hosts.here("printf '" + batch + "' | ip -batch -");
  std::atomic<bool> over = false;
  std::thread changes([&] {
    const auto other = on_va("10.7.0.1", 32, net::forever);
    while (!over) {
      (void)net::add_address(other, "va");
      ::usleep(100);
      (void)net::remove_address(other, "va");
      ::usleep(100);
    }
  });
  int whole = 0;
  constexpr int listings = 2000;
  for (int i = 0; i < listings; ++i) {
    const auto list = net::addresses();
    const auto is_ours = [](const net::InterfaceAddress& a) { return ip_text(a.ip).starts_with("10.8.0."); };
    if (list && std::count_if(list->begin(), list->end(), is_ours) == 200) ++whole;
  }
  over = true;
  changes.join();
  CHECK(whole == listings);
}

// Tests for the synchronization of the shared data. A host must catch up at startup before it accepts sessions, and
// hosts must find each other after their port has changed.
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <list>

#include "common/io/fd.hpp"
#include "common/io/sockaddr.hpp"

using namespace relevo;
using namespace relevo::test;

TEST_CASE("replication: a host receives the changes that it missed before the initial sync completes", "[hostd]") {
  io::Loop loop;
  Neighbour stayed(loop, "nodo1"), away(loop, "nodo2");
  stayed.book.put("host/nodo2", {{"key", away.key}, {"address", ""}}, "nodo1");
  stayed.book.put("session/ended/ana", {{"0123", 44200}}, "nodo1");
  stayed.start();
  away.book.put("host/nodo1", stayed.entry(stayed.port()), "nodo1");
  away.start();
  CHECK(away.host->shared_data().store().get("session/ended/ana").is_null());
  bool has_ended = false, is_in = false;
  away.host->replicator().after_initial_sync([&] {
    is_in = true;
    has_ended = away.host->shared_data().store().get("session/ended/ana").is_object();
  });
  CHECK_FALSE(is_in);
  run_until(loop, [&] { return is_in; });
  CHECK(has_ended);
}

TEST_CASE("replication: the initial sync completes even if another host does not respond", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  // This socket accepts connections but never responds.
  const io::Fd silent(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  auto name = io::to_sockaddr(*parse_ip("127.0.0.1", 0));
  REQUIRE(::bind(silent.get(), name.get(), name.length) == 0);
  REQUIRE(::listen(silent.get(), 4) == 0);
  REQUIRE(::getsockname(silent.get(), name.get(), &name.length) == 0);
  host.book.put("host/nodo2",
                {{"key", "another"}, {"address", "127.0.0.1"}, {"port", io::from_sockaddr(name.get()).port}}, "nodo1");
  host.start();
  bool is_in = false;
  host.host->replicator().after_initial_sync([&] { is_in = true; });
  CHECK_FALSE(is_in);
  run_until(loop, [&] { return is_in; });
  // The connection to the silent host must still be open, because its timeout is longer than the wait at startup.
  const io::Fd asked(::accept4(silent.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
  std::array<char, 4096> hello{};
  ssize_t size = 1;
  while (size > 0) size = ::recv(asked.get(), hello.data(), hello.size(), 0);
  CHECK(size < 0);
}

TEST_CASE("replication: hosts reconnect and update their entries after all of them have moved to the same new port",
          "[hostd]") {
  io::Loop loop;
  Neighbour one(loop, "nodo1"), two(loop, "nodo2", "127.0.0.2");
  for (auto* host : {&one, &two}) {
    host->book.put("host/nodo1", one.entry(1), "nodo1");
    host->book.put("host/nodo2", two.entry(1), "nodo1");
  }
  one.start();
  two.start(one.port());
  const auto knows = [&](const Neighbour& host, const char* name) {
    return host.host->shared_data().store().get(std::string("host/") + name)["port"] == one.port();
  };
  run_until(loop, [&] { return knows(one, "nodo2") && knows(two, "nodo1"); });
}

TEST_CASE("replication: a host sends its own change to all of many hosts, and relays a merged change to some",
          "[hostd]") {
  io::Loop loop;
  Neighbour sender(loop, "sender");
  std::list<Neighbour> others;
  for (int i = 0; i < 7; ++i) {
    const auto name = "other" + std::to_string(i);
    auto& other = others.emplace_back(loop, name);
    other.book.put("host/sender", {{"key", sender.key}, {"address", ""}}, "sender");
    other.start();
    sender.book.put("host/" + name, other.entry(other.port()), "sender");
  }
  sender.start();
  bool has_started = false;
  sender.host->replicator().after_initial_sync([&] { has_started = true; });
  run_until(loop, [&] { return has_started; });
  const auto hosts_with = [&](const std::string& name) {
    return std::ranges::count_if(
        others, [&](const Neighbour& other) { return other.host->shared_data().store().get(name).is_object(); });
  };

  sender.host->shared_data().write("session/ended/ana", {{"0123", 44200}});
  run_until(loop, [&] { return hosts_with("session/ended/ana") == 7; });
  CHECK(hosts_with("session/ended/ana") == 7);

  sender.book.put("session/ended/eva", {{"4567", 44200}}, "absent");
  sender.host->shared_data().merge(sender.book.text());
  run_until(loop, [&] { return hosts_with("session/ended/eva") >= 4; });
  CHECK(hosts_with("session/ended/eva") >= 4);
}

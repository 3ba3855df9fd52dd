// Tests for the synchronization of the shared data. A host must catch up at startup before it accepts sessions, and
// hosts must find each other after their port has changed.
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <array>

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
  Neighbour sender(loop, "sender"), other(loop, "other");
  const auto identity = hostd::Identity::load(other.identity_file());
  REQUIRE(identity);
  // The other hosts only record what they receive. Real ones would pass each change on, and hide a missing request.
  hostd::Peers peers(loop, *identity);
  std::array<std::string, 7> received;
  std::vector<std::unique_ptr<io::TlsServer>> servers;
  for (auto& text : received) {
    const auto record = [&text](const std::string&, const json& arguments, const hostd::Responder& responder) {
      text = arguments.dump();
      responder.end({200, arguments});
    };
    auto server = io::TlsServer::listen(loop, *parse_ip("127.0.0.1", 0), {}, 10, [&peers, record](auto client) {
      peers.receive(std::move(client), record, [](const auto&) { return true; });
    });
    REQUIRE(server);
    (*server)->serve_web(io::make_http_service([](const auto&...) {}, {}), 9);
    sender.book.put("host/other" + std::to_string(servers.size()), other.entry((*server)->port()), "sender");
    servers.push_back(std::move(*server));
  }
  const auto hosts_with = [&](const std::string& name) {
    return std::ranges::count_if(received,
                                 [&](const std::string& text) { return text.find(name) != std::string::npos; });
  };
  sender.start();
  run_until(loop, [&] { return hosts_with("other0") == 7; });

  sender.host->shared_data().write("session/ended/ana", {{"0123", 44200}});
  run_until(loop, [&] { return hosts_with("session/ended/ana") == 7; });

  sender.book.put("session/ended/eva", {{"4567", 44200}}, "absent");
  sender.host->shared_data().merge(sender.book.text());
  run_until(loop, [&] { return hosts_with("session/ended/eva") >= 4; });
  io::Timer late_requests(loop);
  late_requests.after(500ms, [&loop] { loop.stop(); });
  loop.run();
  CHECK(hosts_with("session/ended/eva") == 4);
}

TEST_CASE("replication: a change reaches a host that refused it at first and does not ask by itself", "[hostd]") {
  io::Loop loop;
  Neighbour author(loop, "nodo1"), other(loop, "nodo2");
  author.intervals.retry = 20ms;
  other.start();
  author.book.put("host/nodo2", other.entry(other.port()), "nodo1");
  author.book.put("session/ended/ana", {{"0123", 44200}}, "nodo1");
  author.start();
  std::optional<unsigned> status;
  author.host->replicator().sync_with("nodo2", [&](const hostd::Reply& reply) { status = reply.status; });
  run_until(loop, [&] { return status.has_value(); });
  CHECK(status != 200U);

  // Without an address, the other host cannot start an exchange.
  other.host->shared_data().write("host/nodo1", {{"key", author.key}, {"address", ""}});
  run_until(loop, [&] { return other.host->shared_data().store().get("session/ended/ana").is_object(); });
}

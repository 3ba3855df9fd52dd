// Tests for authentication between hosts: unknown hosts, the permissions of known hosts, and changed host keys.
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

hostd::Reply ask(io::Loop& loop, hostd::Peers& peers, const hostd::Destination& to, const std::string& what,
                 const json& words) {
  std::optional<hostd::Reply> got;
  peers.send(to, what, words, 20s, {{}, [&](hostd::Reply reply) { got = std::move(reply); }});
  run_until(loop, [&] { return got.has_value(); });
  return *got;
}

}  // namespace

TEST_CASE("host authentication: requests from an unknown host get status 401 and do not reach the helper", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1"), stranger(loop, "nodo2");
  const auto identity = hostd::Identity::load(stranger.identity_file());
  REQUIRE(identity);
  host.start();
  bool is_in = false;
  host.host->replicator().after_initial_sync([&] { is_in = true; });
  run_until(loop, [&] { return is_in; });
  hostd::Peers peers(loop, *identity);
  const hostd::Destination to{"nodo1", "127.0.0.1", host.port(), host.key};
  host.asked.clear();
  for (const auto* what :
       {"node",    "book", "start", "stop",    "enable", "disable", "destroy", "renew", "prepare", "commit",  "abort",
        "outcome", "key",  "adopt", "invited", "seen",   "nothing", "release", "leave", "empty",   "account", "put"})
    CHECK(ask(loop, peers, to, what, json::object()).status == 401);
  for (const auto& what : host.asked)
    CHECK((what == "node" || what == "names" || what == "known-past"));  // requests that the daemon makes on its own
  CHECK(host.host->shared_data().store().names("host/").empty());
}

TEST_CASE("host authentication: a known host cannot make local-only requests or pass a path as an ID", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1"), friendly(loop, "nodo2");
  host.book.put("host/nodo2", {{"key", friendly.key}, {"address", ""}}, "nodo1");
  host.start();
  const auto identity = hostd::Identity::load(friendly.identity_file());
  hostd::Peers peers(loop, *identity);
  const hostd::Destination to{"nodo1", "127.0.0.1", host.port(), host.key};
  CHECK(ask(loop, peers, to, "stop", json::object()).ok());
  CHECK(std::count(host.asked.begin(), host.asked.end(), "stop") == 1);
  // These requests are available only locally, not to other hosts.
  for (const auto* what : {"key", "account", "vouch", "put", "config", "names", "links", "history", "client-hosts",
                           "quorum", "reload", "forget", "certificate", "setup", "invite", "tokens", "all"}) {
    const auto before = std::count(host.asked.begin(), host.asked.end(), what);
    INFO(what);
    CHECK(ask(loop, peers, to, what, json::object()).status == 404);
    if (std::string_view(what) != "names") CHECK(std::count(host.asked.begin(), host.asked.end(), what) == before);
  }
  CHECK(ask(loop, peers, to, "outcome", {{"id", "../../../etc/passwd"}}).status == 400);
}

TEST_CASE("host authentication: no request is sent to a service that is not relevo-hostd", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  const auto identity = hostd::Identity::load(host.identity_file());
  hostd::Peers peers(loop, *identity);
  std::vector<std::unique_ptr<io::TlsConnection>> clients;
  bool has_heard = false;
  const auto other = io::TlsServer::listen(loop, *parse_ip("127.0.0.1", 0), {}, 10, [&](auto client) {
    clients.push_back(std::move(client));
    clients.back()->start({{}, [&](BytesView) { has_heard = true; }, {}});
  });
  REQUIRE(other);
  const auto reply = ask(loop, peers, {"nodo2", "127.0.0.1", (*other)->port(), ""}, "trust", {{"password", "x"}});
  CHECK(reply.message().starts_with(
      "nodo2 (127.0.0.1) cannot be reached: the program at the other end of the connection is not relevo-hostd"));
  CHECK(reply.message().find("TCP port") != std::string::npos);
  CHECK_FALSE(has_heard);
}

TEST_CASE("host authentication: no request is sent to a host whose key has changed", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1"), other(loop, "nodo2");
  host.book.put("host/nodo2", {{"key", other.key}, {"address", ""}}, "nodo1");
  host.start();
  const auto identity = hostd::Identity::load(other.identity_file());
  hostd::Peers peers(loop, *identity);
  const auto reply =
      ask(loop, peers, {"nodo1", "127.0.0.1", host.port(), other.key}, "stop", {{"password", "never sent"}});
  CHECK(reply.status == 403);
  CHECK(reply.message().find("has changed. If the host was reinstalled") != std::string::npos);
  CHECK(std::count(host.asked.begin(), host.asked.end(), "stop") == 0);
}

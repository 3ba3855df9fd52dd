// Tests for the heartbeats on the membership daemon's local socket. Each side must detect a peer that hangs. A peer
// that does not support heartbeats must stay connected.
#include <atomic>
#include <catch2/catch.hpp>
#include <optional>
#include <thread>

#include "common/io/heartbeat_timeout.hpp"
#include "common/io/unix_socket.hpp"
#include "membership/client/client.hpp"
#include "membership/client/convert.hpp"
#include "membership/daemon/sessions.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;
using Frame = ipc::MembershipFrame;

namespace {

const membership::Welcome hello{NodeId(2), 1, "c", {{NodeId(2), "two", {"10.0.0.2"}, 1}}};

void send(io::Connection& to, Frame type, const Bytes& payload) { to.send(static_cast<std::uint16_t>(type), payload); }

/// A fake membership daemon. It sends the welcome message, answers the first ping with the given text, and then sends
/// nothing more.
struct SilentDaemon {
  io::Loop loop;
  Scratch dir;
  std::unique_ptr<io::UnixServer> server;
  std::unique_ptr<io::Connection> program;
  int pings = 0;

  explicit SilentDaemon(const std::string& answer) {
    auto listening =
        io::UnixServer::listen(loop, dir / "s", 0600, [this, answer](std::unique_ptr<io::Connection> connection) {
          program = std::move(connection);
          program->start(
              [this, answer](const io::Frame& frame) {
                if (static_cast<Frame>(frame.type) != Frame::ping || ++pings > 1) return;
                send(*program, Frame::pong, ipc::encode(ipc::NumberedRequest{0, answer}));
              },
              [](const UserMessage&) {});
          send(*program, Frame::welcome, ipc::encode(membership::to_ipc(hello)));
        });
    REQUIRE(listening);
    server = std::move(*listening);
  }
};

}  // namespace

TEST_CASE("heartbeat: a heartbeat resets the timeout, and a pause of the local process does not expire it",
          "[daemon]") {
  io::HeartbeatTimeout silence(1s, 200ms);
  Instant now{};
  CHECK_FALSE(silence.has_expired(now));
  CHECK_FALSE(silence.has_expired(now += 60s));  // this process was paused, not the peer
  for (int i = 0; i < 3; ++i) CHECK_FALSE(silence.has_expired(now += 200ms));
  silence.on_heartbeat();
  for (int i = 0; i < 5; ++i) CHECK_FALSE(silence.has_expired(now += 200ms));
  CHECK(silence.has_expired(now += 200ms));
}

TEST_CASE("heartbeat: the timeout is measured from the timestamp of the last heartbeat", "[daemon]") {
  io::HeartbeatTimeout silence(120ms, 40ms);
  Instant now{};
  silence.on_heartbeat(now);
  silence.on_heartbeat(now += 60s);
  CHECK_FALSE(silence.has_expired(now += 60ms));
  CHECK_FALSE(silence.has_expired(now += 40ms));
  CHECK(silence.has_expired(now += 40ms));
}

TEST_CASE("heartbeat: the daemon sends heartbeats often enough for a 60 ms timeout", "[daemon]") {
  io::Loop loop;
  const Scratch dir;
  membership::SessionHooks hooks;
  hooks.step = [](const stack::Input&) {};
  hooks.has_ring = [] { return false; };
  hooks.patience = [] { return 60ms; };
  membership::Sessions sessions(hello, std::move(hooks));
  REQUIRE(sessions.listen(loop, dir / "s"));
  std::string lost;
  std::unique_ptr<membership::Client> client;
  membership::Handlers handlers;
  handlers.on_welcome = [&](const auto&) { client->keep_watch(); };
  handlers.on_lost = [&](const std::string& reason) { lost = reason; };
  client = membership::Client::connect(loop, dir / "s", handlers).value();
  run_until(loop, [] { return false; }, 1s);
  CHECK(lost.empty());
}

TEST_CASE("heartbeat: a client reports a hung daemon as lost even though the socket is open", "[daemon]") {
  SilentDaemon daemon(ipc::heartbeat_text(400ms));
  std::optional<std::string> lost;
  std::unique_ptr<membership::Client> client;
  membership::Handlers handlers;
  handlers.on_welcome = [&](const auto&) { client->keep_watch(); };
  handlers.on_lost = [&](const std::string& reason) { lost = reason; };
  client = membership::Client::connect(daemon.loop, daemon.dir / "s", handlers).value();
  REQUIRE(run_until(daemon.loop, [&] { return lost.has_value(); }));
  CHECK(lost->find("is hung") != std::string::npos);
}

TEST_CASE("heartbeat: a client pings a daemon of an older release once and does not monitor it", "[daemon]") {
  SilentDaemon daemon("");
  bool lost = false;
  std::unique_ptr<membership::Client> client;
  membership::Handlers handlers;
  handlers.on_welcome = [&](const auto&) { client->keep_watch(); };
  handlers.on_lost = [&](const std::string&) { lost = true; };
  client = membership::Client::connect(daemon.loop, daemon.dir / "s", handlers).value();
  run_until(daemon.loop, [] { return false; }, 1s);
  CHECK_FALSE(lost);
  CHECK(daemon.pings == 1);
}

TEST_CASE("heartbeat: the daemon disconnects only a client that enabled heartbeats and stopped reading", "[daemon]") {
  io::Loop loop;
  const Scratch dir;
  std::vector<stack::ClientId> gone;
  membership::SessionHooks hooks;
  hooks.step = [&](const stack::Input& input) {
    if (const auto* it = std::get_if<stack::ClientGone>(&input)) gone.push_back(it->client);
  };
  hooks.has_ring = [] { return false; };  // heartbeats do not need a ring
  membership::Sessions sessions(hello, std::move(hooks));
  REQUIRE(sessions.listen(loop, dir / "s"));

  const auto connect = [&](std::string& heard) {
    auto program = io::connect_unix(loop, dir / "s").value();
    program->start(
        [&heard](const io::Frame& frame) {
          if (static_cast<Frame>(frame.type) == Frame::pong) heard = ipc::decode_numbered_request(frame.payload)->text;
          if (static_cast<Frame>(frame.type) == Frame::goodbye) heard = ipc::decode_goodbye(frame.payload)->reason;
        },
        [](const UserMessage&) {});
    return program;
  };
  std::string told_old, told_hanging;
  const auto old = connect(told_old);  // this client is silent too, but never enables heartbeats
  const auto hanging = connect(told_hanging);
  membership::Handlers handlers;
  std::unique_ptr<membership::Client> works;
  handlers.on_welcome = [&](const auto&) { works->keep_watch(); };
  works = membership::Client::connect(loop, dir / "s", handlers).value();

  send(*hanging, Frame::ping, ipc::encode(ipc::NumberedRequest{0, ipc::heartbeat_text(600ms)}));
  REQUIRE(run_until(loop, [&] { return ipc::parse_heartbeat_timeout(told_hanging).has_value(); }));
  run_until(loop, [] { return false; }, 1s);
  CHECK(gone.empty());  // a silent client stays connected while it reads
  hanging->pause_reading(true);
  REQUIRE(run_until(loop, [&] { return !gone.empty(); }));
  hanging->pause_reading(false);
  run_until(loop, [] { return false; }, 300ms);
  CHECK(gone == std::vector<stack::ClientId>{2});
  CHECK(told_hanging.find("is hung") != std::string::npos);
  CHECK(told_old.empty());
  CHECK(sessions.count() == 2);
}

TEST_CASE("heartbeat: a client rarely wakes while the daemon is healthy, and detects when the daemon hangs",
          "[daemon]") {
  io::Loop daemons, programs;
  const Scratch dir;
  membership::SessionHooks hooks;
  hooks.step = [](const stack::Input&) {};
  hooks.has_ring = [] { return false; };
  hooks.patience = [] { return 500ms; };
  membership::Sessions sessions(hello, std::move(hooks));
  REQUIRE(sessions.listen(daemons, dir / "s"));
  int signs = 0;
  std::atomic<bool> works = true;
  std::thread daemon([&] { run_until(daemons, [&] { return !works; }, 60s); });
  std::string lost;
  std::unique_ptr<membership::Client> client;
  membership::Handlers handlers;
  handlers.on_welcome = [&](const auto&) { client->keep_watch(); };
  handlers.on_sign = [&] { ++signs; };
  handlers.on_lost = [&](const std::string& reason) { lost = reason; };
  client = membership::Client::connect(programs, dir / "s", handlers).value();
  run_until(programs, [] { return false; }, 2s);
  CHECK(lost.empty());
  CHECK(signs >= 1);
  CHECK(signs <= 5);  // the daemon wakes the client for only some of its heartbeats
  works = false;
  daemon.join();
  CHECK(run_until(programs, [&] { return !lost.empty(); }));
  CHECK(lost.find("is hung") != std::string::npos);
}

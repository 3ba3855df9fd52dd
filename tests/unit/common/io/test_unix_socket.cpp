// Local sockets: frames of every size, broken peers, peers that do not read, stale sockets.
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>

#include <catch2/catch.hpp>
#include <cstring>

#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/unix_socket.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;

namespace {

/// A server that keeps its clients and what they said.
struct Server {
  explicit Server(io::Loop& loop, const std::string& path) {
    auto made = io::UnixServer::listen(loop, path, 0660, [this](std::unique_ptr<io::Connection> c) {
      clients.push_back(std::move(c));
      clients.back()->start(
          [this](const io::Frame& f) { frames.emplace_back(f.type, std::string(as_text(f.payload))); },
          [this](const UserMessage& why) { closed.push_back(why.text()); });
    });
    REQUIRE(made);
    server = std::move(*made);
  }
  std::unique_ptr<io::UnixServer> server;
  std::vector<std::unique_ptr<io::Connection>> clients;
  std::vector<std::pair<int, std::string>> frames;
  std::vector<std::string> closed;
};

/// A peer that speaks bytes, not frames.
io::Fd raw_client(const std::string& path) {
  io::Fd fd(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  std::strncpy(address.sun_path, path.c_str(), sizeof address.sun_path - 1);
  REQUIRE(connect(fd.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  return fd;
}

void write_raw(const io::Fd& fd, std::initializer_list<std::uint8_t> bytes) {
  REQUIRE(send(fd.get(), bytes.begin(), bytes.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(bytes.size()));
}

}  // namespace

TEST_CASE("unix socket: frames of every size arrive whole and in order, both ways", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  auto client = io::connect_unix(loop, dir / "s");
  REQUIRE(client);
  std::vector<std::size_t> answers;
  (*client)->start([&](const io::Frame& f) { answers.push_back(f.payload.size()); }, [](const UserMessage&) {});
  const std::vector<std::size_t> sizes = {0, 1, 65529, 65530, 65531, 65536, 1U << 20, 5U << 20, 3, 200'000};
  for (std::size_t i = 0; i < sizes.size(); ++i) {
    (*client)->send(static_cast<std::uint16_t>(i + 1000), as_bytes(std::string(sizes[i], static_cast<char>('a' + i))));
  }
  REQUIRE(run_until(loop, [&] { return server.frames.size() == sizes.size(); }));
  for (std::size_t i = 0; i < sizes.size(); ++i) {
    CHECK(server.frames[i].first == static_cast<int>(i + 1000));
    CHECK((server.frames[i].second == std::string(sizes[i], static_cast<char>('a' + i))));
  }
  for (const auto size : sizes) server.clients[0]->send(7, Bytes(size));
  CHECK(run_until(loop, [&] { return answers == sizes; }));
  CHECK(server.clients[0]->queued() == 0);
  CHECK(server.clients[0]->peer().pid == getpid());
  CHECK(server.clients[0]->peer().uid == getuid());
}

TEST_CASE("unix socket: many small frames written in odd pieces are put together", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  const auto fd = raw_client(dir / "s");
  write_raw(fd, {2, 0, 0});
  run_until(loop, [] { return false; }, 5ms);
  write_raw(fd, {0, 9, 1, 'h'});
  run_until(loop, [] { return false; }, 5ms);
  write_raw(fd, {'i', 0, 0, 0, 0, 5, 0});
  REQUIRE(run_until(loop, [&] { return server.frames.size() == 2; }));
  CHECK(server.frames[0] == std::pair<int, std::string>(0x109, "hi"));
  CHECK(server.frames[1] == std::pair<int, std::string>(5, ""));
}

TEST_CASE("unix socket: a frame that claims too much ends the connection with a reason", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  const auto fd = raw_client(dir / "s");
  write_raw(fd, {1, 0, 0, 4, 0, 0, 'x'});  // 64 MiB + 1
  REQUIRE(run_until(loop, [&] { return !server.closed.empty(); }));
  CHECK(server.closed[0].find("67108865 bytes") != std::string::npos);
  CHECK(server.frames.empty());
}

TEST_CASE("unix socket: the other side's end is told once, also in the middle of a frame", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  {
    const auto whole = raw_client(dir / "s");
    const auto part = raw_client(dir / "s");
    write_raw(part, {9, 0, 0, 0, 1, 0, 'x'});
    REQUIRE(run_until(loop, [&] { return server.clients.size() == 2; }));
  }
  REQUIRE(run_until(loop, [&] { return server.closed.size() == 2; }));
  std::sort(server.closed.begin(), server.closed.end());
  CHECK(server.closed == std::vector<std::string>{"connection closed by peer", "connection closed in the middle of a message"});
  server.clients[0]->send(1, {});  // harmless
  run_until(loop, [] { return false; }, 5ms);
  CHECK(server.closed.size() == 2);
}

TEST_CASE("unix socket: what the other side said before it closed is read, although writing fails first", "[io]") {
  const std::size_t small = 1, large = 1U << 20;  // one waits for the end of the turn, one goes at once
  for (const auto size : {small, large}) {
    const Scratch dir;
    io::Loop loop;
    bool ended = false;
    const auto server = io::UnixServer::listen(loop, dir / "s", 0660, [&](std::unique_ptr<io::Connection> c) {
      c->send(1, as_bytes(std::string(100'000, 'x')));
      c->close_with(2, as_bytes("not you"));
      ended = true;
    });
    auto client = io::connect_unix(loop, dir / "s");
    REQUIRE(client);
    REQUIRE(run_until(loop, [&] { return ended; }));
    std::vector<std::string> seen;
    (*client)->start([&](const io::Frame& f) { seen.emplace_back(as_text(f.payload).substr(0, 7)); },
                     [&](const UserMessage& why) { seen.push_back(why.text()); });
    for (int i = 0; i < 3; ++i) (*client)->send(7, Bytes(size));
    CHECK(run_until(loop, [&] { return seen.size() == 3; }));
    CHECK(seen == std::vector<std::string>{"xxxxxxx", "not you", "connection closed by peer"});
    CHECK((*client)->queued() == 0);
  }
}

TEST_CASE("unix socket: who does not read now is told at once that writing fails", "[io]") {
  const Scratch dir;
  io::Loop loop;
  bool ended = false;
  const auto server = io::UnixServer::listen(loop, dir / "s", 0660, [&](std::unique_ptr<io::Connection>) { ended = true; });
  auto client = io::connect_unix(loop, dir / "s");
  REQUIRE(client);
  REQUIRE(run_until(loop, [&] { return ended; }));
  std::string closed;
  (*client)->pause_reading(true);
  (*client)->start([](const io::Frame&) {}, [&](const UserMessage& why) { closed = why.text(); });
  (*client)->send(7, {});
  CHECK(run_until(loop, [&] { return !closed.empty(); }));
  CHECK(closed == "Broken pipe");
}

TEST_CASE("unix socket: a peer that does not read is cut off instead of queued for without bound", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  const auto fd = raw_client(dir / "s");
  REQUIRE(run_until(loop, [&] { return server.clients.size() == 1; }));
  const Bytes frame(16U << 20);
  for (int i = 0; i < 9; ++i) {
    server.clients[0]->send(1, frame);
    CHECK(server.clients[0]->queued() <= io::max_queued);
    CHECK(server.closed.empty());  // never from inside send()
  }
  REQUIRE(run_until(loop, [&] { return !server.closed.empty(); }));
  CHECK(server.closed[0].find("is not reading") != std::string::npos);
  CHECK(server.clients[0]->queued() == 0);
}

TEST_CASE("unix socket: while reading is paused the sender's queue grows, afterwards all arrives in order", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  auto client = io::connect_unix(loop, dir / "s");
  REQUIRE(client);
  (*client)->start([](const io::Frame&) {}, [](const UserMessage&) {});
  REQUIRE(run_until(loop, [&] { return server.clients.size() == 1; }));
  server.clients[0]->pause_reading(true);
  for (int i = 0; i < 40; ++i) (*client)->send(static_cast<std::uint16_t>(i), Bytes(100'000));
  run_until(loop, [] { return false; }, 20ms);
  CHECK((*client)->queued() > 1'000'000);
  const auto before = server.frames.size();  // the wait that was under way when the pause came
  run_until(loop, [] { return false; }, 20ms);
  CHECK(server.frames.size() == before);
  server.clients[0]->pause_reading(false);
  REQUIRE(run_until(loop, [&] { return server.frames.size() == 40; }));
  for (int i = 0; i < 40; ++i) CHECK(server.frames[static_cast<std::size_t>(i)].first == i);
  CHECK((*client)->queued() == 0);
}

TEST_CASE("unix socket: close sends what is queued first and calls nobody", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  auto client = io::connect_unix(loop, dir / "s");
  REQUIRE(client);
  bool told = false;
  (*client)->start([](const io::Frame&) {}, [&](const UserMessage&) { told = true; });
  (*client)->send(1, Bytes(4U << 20, 'z'));
  (*client)->close();
  client->reset();
  REQUIRE(run_until(loop, [&] { return server.closed.size() == 1; }));
  REQUIRE(server.frames.size() == 1);
  CHECK(server.frames[0].second.size() == 4U << 20);
  CHECK(server.closed[0] == "connection closed by peer");
  CHECK_FALSE(told);
}

TEST_CASE("unix socket: handlers may destroy the connection", "[io]") {
  const Scratch dir;
  io::Loop loop;
  std::unique_ptr<io::Connection> connection;
  int frames = 0;
  const auto server = io::UnixServer::listen(loop, dir / "s", 0660, [&](std::unique_ptr<io::Connection> c) {
    connection = std::move(c);
    connection->start(
        [&](const io::Frame&) {
          ++frames;
          connection.reset();
        },
        [&](const UserMessage&) { frames += 100; });
  });
  auto client = io::connect_unix(loop, dir / "s");
  REQUIRE(client);
  std::string reason;
  (*client)->start([](const io::Frame&) {},
                   [&](const UserMessage& why) {
                     reason = why.text();
                     client->reset();
                   });
  (*client)->send(1, {});
  (*client)->send(2, {});
  REQUIRE(run_until(loop, [&] { return !reason.empty(); }));
  CHECK(frames == 1);
}

TEST_CASE("unix socket: a stale socket is replaced, a live one is an error, the mode is as asked", "[io]") {
  const Scratch dir;
  io::Loop loop;
  {
    io::Fd stale(socket(AF_UNIX, SOCK_STREAM, 0));
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::strncpy(address.sun_path, (dir / "s").c_str(), sizeof address.sun_path - 1);
    REQUIRE(bind(stale.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  }
  REQUIRE(io::file_exists(dir / "s"));
  const auto nobody = io::connect_unix(loop, dir / "s");
  REQUIRE_FALSE(nobody);
  CHECK(nobody.error().kind == ErrorKind::not_connected);
  CHECK(nobody.error().message.find(dir / "s") != std::string::npos);
  {
    const Server server(loop, dir / "s");
    struct stat status {};
    REQUIRE(stat((dir / "s").c_str(), &status) == 0);
    CHECK((status.st_mode & 0777) == 0660);
    const auto second = io::UnixServer::listen(loop, dir / "s", 0660, [](auto) {});
    REQUIRE_FALSE(second);
    CHECK(second.error().kind == ErrorKind::exists);
    CHECK(io::connect_unix(loop, dir / "s").has_value());
  }
  CHECK_FALSE(io::file_exists(dir / "s"));
}

TEST_CASE("unix socket: a path longer than the kernel's 107 bytes works", "[io]") {
  const Scratch dir;
  io::Loop loop;
  const std::string folder = dir / std::string(120, 'd');
  REQUIRE(io::make_directories(folder));
  Server server(loop, folder + "/s");
  const auto client = io::connect_unix(loop, folder + "/s");
  REQUIRE(client);
  (*client)->start([](const io::Frame&) {}, [](const UserMessage&) {});
  (*client)->send(3, as_bytes("hello"));
  CHECK(run_until(loop, [&] { return server.frames.size() == 1; }));
}

TEST_CASE("unix socket: who connects without end, or asks for much with short frames, leaves the others their turn", "[io]") {
  const Scratch dir;
  io::Loop loop;
  std::size_t accepted = 0, accepted_before_others = 0;
  std::vector<std::unique_ptr<io::Connection>> connections;
  auto server = io::UnixServer::listen(loop, dir / "s", 0660, [&](std::unique_ptr<io::Connection> c) {
    if (++accepted == 1) loop.post([&] { accepted_before_others = accepted; });
    connections.push_back(std::move(c));
  });
  REQUIRE(server);
  std::vector<io::Fd> clients;
  for (int i = 0; i < 40; ++i) clients.push_back(raw_client(dir / "s"));
  REQUIRE(run_until(loop, [&] { return accepted == clients.size(); }));
  CHECK(accepted_before_others < clients.size());

  std::size_t taken = 0, taken_before_others = 0;
  const auto work = [&](const io::Frame&) {
    if (++taken == 1) loop.post([&] { taken_before_others = taken; });
    for (const auto until = loop.now() + 2ms; loop.now() < until;) continue;
  };
  connections[0]->start(work, [](const UserMessage&) {});
  for (int i = 0; i < 5; ++i) write_raw(clients[0], {0, 0, 0, 0, 1, 0});
  REQUIRE(run_until(loop, [&] { return taken == 5; }));  // also those that were read together with the first
  CHECK(taken_before_others == 1);
}

TEST_CASE("unix socket: frames left over from a turn come when reading goes on, although nothing more is sent", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  const auto fd = raw_client(dir / "s");
  REQUIRE(run_until(loop, [&] { return server.clients.size() == 1; }));
  std::size_t taken = 0;
  server.clients[0]->start(
      [&](const io::Frame&) {
        for (const auto until = loop.now() + 2ms; loop.now() < until;) continue;
        if (++taken == 2) server.clients[0]->pause_reading(true);
      },
      [](const UserMessage&) {});
  for (int i = 0; i < 4; ++i) write_raw(fd, {0, 0, 0, 0, 1, 0});
  run_until(loop, [] { return false; }, 30ms);
  CHECK(taken == 2);
  server.clients[0]->pause_reading(false);
  CHECK(run_until(loop, [&] { return taken == 4; }));
}

TEST_CASE("unix socket: a frame longer than this server takes ends the connection at its header", "[io]") {
  const Scratch dir;
  io::Loop loop;
  std::unique_ptr<io::Connection> connection;
  std::string closed;
  auto server = io::UnixServer::listen(loop, dir / "s", 0660, [&](std::unique_ptr<io::Connection> c) {
    connection = std::move(c);
    connection->limit_frames(1000);
    connection->start([](const io::Frame&) {}, [&](const UserMessage& why) { closed = why.text(); });
  });
  REQUIRE(server);
  const auto fd = raw_client(dir / "s");
  write_raw(fd, {0xe9, 3, 0, 0, 1, 0});
  REQUIRE(run_until(loop, [&] { return !closed.empty(); }));
  CHECK_THAT(closed, Catch::Contains("1001 bytes, which exceeds the limit of 1000"));
}

TEST_CASE("unix socket: a closed connection whose peer never reads does not stay for ever", "[io]") {
  const Scratch dir;
  io::Loop loop;
  Server server(loop, dir / "s");
  const auto fd = raw_client(dir / "s");
  REQUIRE(run_until(loop, [&] { return server.clients.size() == 1; }));
  server.clients[0]->send(1, Bytes(8U << 20));
  server.clients[0]->close();
  server.clients.clear();
  char piece[1 << 16];
  run_until(loop, [] { return false; }, 2500ms);
  std::size_t got = 0;
  for (ssize_t n = 0; (n = recv(fd.get(), piece, sizeof piece, MSG_DONTWAIT)) > 0;) got += static_cast<std::size_t>(n);
  CHECK(got < 8U << 20);
  CHECK(recv(fd.get(), piece, sizeof piece, MSG_DONTWAIT) == 0);  // its end, not "nothing yet"
}

TEST_CASE("unix socket: a descriptor comes with its frame, once", "[io]") {
  const Scratch dir;
  io::Loop loop;
  std::unique_ptr<io::Connection> other;
  std::vector<bool> came;
  io::Fd got;
  auto server = io::UnixServer::listen(loop, dir / "s", 0600, [&](std::unique_ptr<io::Connection> made) {
    other = std::move(made);
    other->start(
        [&](const io::Frame&) {
          auto fd = other->take_descriptor();
          came.push_back(fd.valid());
          if (fd.valid()) got = std::move(fd);
        },
        [](const UserMessage&) {});
  });
  REQUIRE(server);
  auto client = io::connect_unix(loop, dir / "s").value();
  std::array<int, 2> ends{};
  REQUIRE(pipe(ends.data()) == 0);
  const io::Fd reading(ends[0]);
  io::Fd writing(ends[1]);
  client->send(1, as_bytes("with"), writing.get());
  client->send(2, as_bytes("without"));
  REQUIRE(run_until(loop, [&] { return came.size() == 2; }));
  CHECK(came == std::vector<bool>{true, false});
  writing.reset();
  CHECK(write(got.get(), "x", 1) == 1);  // the same pipe, open still
  char byte = 0;
  CHECK(read(reading.get(), &byte, 1) == 1);
}

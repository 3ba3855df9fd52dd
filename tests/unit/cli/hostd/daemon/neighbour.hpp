// A test fixture that runs relevo-hostd on a loopback address, with real TLS and a temporary root directory. A fake
// privileged helper records the requests and returns preset replies.
#pragma once

#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/host.hpp"
#include "common/io/file.hpp"
#include "common/io/unix_socket.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::test {

using nlohmann::json;
namespace hostd = relevo::cli::hostd;

class Neighbour {
 public:
  Neighbour(io::Loop& loop, std::string name, std::string address = "127.0.0.1")
      : loop_(loop),
        name_(std::move(name)),
        address_(std::move(address)),
        folder_(std::filesystem::temp_directory_path() /
                ("relevo-host-" + std::to_string(::getpid()) + "-" + std::to_string(++count_))) {
    for (const auto& path : {root().hostd_dir(), root().hostd_run_dir(), root().run_dir()})
      std::filesystem::create_directories(path);
    auto identity = hostd::Identity::load(identity_file());
    REQUIRE(identity);
    key = identity->key();
    auto server = io::UnixServer::listen(
        loop, root().hostd_helper_socket(), 0600, [this](std::unique_ptr<io::Connection> connection) {
          asking_.push_back(std::move(connection));
          auto* one = asking_.back().get();
          one->start([this, one](const io::Frame& frame) { help(*one, frame); }, [](const UserMessage&) {});
        });
    REQUIRE(server);
    helper_ = std::move(*server);
  }
  ~Neighbour() {
    host.reset();
    helper_.reset();
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }

  /// Writes `book` to disk and starts the daemon.
  void start(std::uint16_t port = 0) {
    REQUIRE(io::write_file_durably(hostd::shared_store_file(root()), book.text(), 0600));
    auto made = hostd::Host::make(loop_, {root(), name_, *parse_ip(address_, port), intervals});
    REQUIRE(made);
    host = std::move(*made);
    REQUIRE(host->listen());
    // The daemon must serve HTTP too. Only then does it negotiate the protocol by which other hosts recognize it.
    host->serve_web(io::make_http_service(browse, limits));
  }
  [[nodiscard]] io::Root root() const { return {folder_.string()}; }
  [[nodiscard]] std::string identity_file() const { return root().hostd_dir() + "/identity"; }
  [[nodiscard]] std::uint16_t port() const { return host->server().port(); }
  /// Returns this host's entry for the shared data of another host, with the port `at`.
  [[nodiscard]] json entry(std::uint16_t at) const { return {{"key", key}, {"address", address_}, {"port", at}}; }

  std::string key;
  hostd::SharedStore book;              ///< the shared data that start() writes to disk
  std::vector<std::string> asked;       ///< the requests to the helper, oldest first
  std::map<std::string, json> told;     ///< the latest arguments of each request
  std::map<std::string, json> answers;  ///< the helper's reply to each request
  io::HttpHandler browse = [](const io::HttpRequest&, const io::HttpExchange&) {};  ///< handles HTTP requests
  io::HttpLimits limits;                                                            ///< the limits for `browse`
  hostd::SyncIntervals intervals;
  std::unique_ptr<hostd::Host> host;

 private:
  void help(io::Connection& connection, const io::Frame& frame) {
    const auto order = resmgr::read_json(as_text(frame.payload));
    REQUIRE(order);
    asked.push_back(resmgr::text_of(*order, "what"));
    told[asked.back()] = order->value("words", json::object());
    const auto found = answers.find(asked.back());
    const json answer{{"status", 200}, {"answer", found == answers.end() ? json::object() : found->second}};
    connection.send(cli::hostd::protocol::frame_reply, as_bytes(resmgr::write_json(answer)));
  }

  io::Loop& loop_;
  std::string name_, address_;
  static inline int count_ = 0;
  std::filesystem::path folder_;
  std::unique_ptr<io::UnixServer> helper_;
  std::vector<std::unique_ptr<io::Connection>> asking_;
};

/// Runs the event loop until the condition is true. Fails the test after 30 s.
template <class Condition>
void run_until(io::Loop& loop, const Condition& is_so) {
  io::Timer look(loop), limit(loop);
  bool in_time = true;
  limit.after(30s, [&] {
    in_time = false;
    loop.stop();
  });
  const std::function<void()> again = [&] {
    if (is_so()) return loop.stop();
    look.after(std::chrono::milliseconds(5), again);
  };
  if (is_so()) return;
  again();
  loop.run();
  REQUIRE(in_time);
}

}  // namespace relevo::test

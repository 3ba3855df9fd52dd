// A test fixture for the web UI's server, with fake accounts, shared data and resource manager. The resource manager
// listens on a local socket and applies changes to a CIB, but it runs no resources.
#pragma once

#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/router.hpp"
#include "common/io/unix_socket.hpp"
#include "resmgr/client/protocol.hpp"
#include "tests/unit/cli/hostd/api/cluster.hpp"

namespace relevo::test {

using cli::hostd::Role;
using nlohmann::json;

/// Fake user accounts. Each password is the user name written twice.
class Accounts : public cli::hostd::Accounts {
 public:
  bool is_busy = false;
  std::map<std::string, Role> roles{{"ana", Role::admin}, {"olga", Role::operating}, {"vera", Role::viewer}};

  void log_in(const std::string& user, const std::string& password, const std::string& /*address*/,
              std::function<void(Result<Role>)> done) override {
    const auto found = roles.find(user);
    if (found == roles.end() || password != user + user) return done(fail(ErrorKind::permission, verbatim("no")));
    done(found->second);
  }
  void role_of(const std::string& user, std::function<void(Result<Role>)> done) override {
    if (is_busy) return done(fail(ErrorKind::try_again, verbatim("busy")));
    const auto found = roles.find(user);
    done(found == roles.end() ? Role::none : found->second);
  }
};

class ResourceManager {
 public:
  cib::Document document = cluster();
  std::vector<cib::Change> changes;
  std::function<void()> before_change = [] {};
  std::function<void()> before_idle = [] {};
  std::vector<resmgr::FenceOrder> fences;
  std::string fence_trouble;
  bool is_stuck = false;
  bool fails_wait_idle = false;

  ResourceManager(io::Loop& loop, const std::string& socket) {
    auto server = io::UnixServer::listen(loop, socket, 0600, [this](std::unique_ptr<io::Connection> connection) {
      connections_.push_back(std::move(connection));
      auto* one = connections_.back().get();
      one->start([this, one](const io::Frame& frame) { take(*one, frame); }, [](const UserMessage&) {});
    });
    REQUIRE(server);
    server_ = std::move(*server);
  }

  void tell() {
    const auto event = resmgr::write_json(snapshot());
    for (const auto& one : connections_) one->send(resmgr::frame_event, as_bytes(event));
  }

 private:
  [[nodiscard]] json snapshot() const {
    return resmgr::to_json(resmgr::Snapshot{document.text(), "nodo1.example.com", "nodo1.example.com", true,
                                            verbatim("quorate"), true, true});
  }
  void take(io::Connection& connection, const io::Frame& frame) {
    if (is_stuck) return;
    const auto request = resmgr::read_json(as_text(frame.payload));
    REQUIRE(request);
    json answer{{"id", (*request)["id"]}};
    const auto op = resmgr::text_of(*request, "op");
    if (op == "snapshot") answer["snapshot"] = snapshot();
    if (op == "wait_idle") before_idle();
    if (op == "wait_idle" && fails_wait_idle)
      answer["error"] = resmgr::to_json(Error{verbatim("busy"), ErrorKind::timeout});
    if (op == "fence") {
      fences.push_back(*resmgr::fence_order_from(*request));
      if (fence_trouble.empty())
        answer["fence"] = resmgr::to_json(resmgr::Fence{});
      else
        answer["error"] = resmgr::to_json(Error{verbatim(fence_trouble), ErrorKind::failed});
    }
    if (op == "apply") {
      before_change();
      const auto change = resmgr::change_from((*request)["change"]);
      REQUIRE(change);
      auto applied = cib::apply(document, *change);
      if (applied) {
        document = std::move(applied->document);
        changes.push_back(*change);
        answer["version"] = resmgr::to_json(document.version());
      } else {
        answer["error"] = resmgr::to_json(applied.error());
      }
    }
    connection.send(resmgr::frame_reply, as_bytes(resmgr::write_json(answer)));
    if (op == "subscribe" || op == "apply") tell();
  }

  std::unique_ptr<io::UnixServer> server_;
  std::vector<std::unique_ptr<io::Connection>> connections_;
};

struct Login {
  std::string cookie, key;
};

class World {
 public:
  World()
      : folder_(std::filesystem::temp_directory_path() /
                ("relevo-page-" + std::to_string(::getpid()) + "-" + std::to_string(++count_))) {
    std::filesystem::create_directories(folder_ / "run/relevo");
    manager = std::make_unique<ResourceManager>(loop, root().resmgr_socket());
    front = std::make_unique<cli::hostd::api::Router>(surroundings());
  }
  ~World() {
    front.reset();
    manager.reset();
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }

  cli::hostd::DaemonServices surroundings() {
    return {loop,
            root(),
            "nodo1",
            accounts,
            attempts,
            [this]() -> const cli::hostd::SharedStore& { return book; },
            [this](const std::string& name, json value) { book.put(name, std::move(value), "nodo1"); },
            [this](const auto& done) { done(journal); },
            [this](const std::string& user, const std::string& what, const json& words, const auto& done) {
              if (what == "links") return done(200, {{"text", links}});
              if (what == "history") return done(200, {{"text", journal}});
              carried_out.push_back(user + " " + what + " " + words.value("verb", words.value("address", "")));
              last_hosts = words.value("hosts", json());
              done(200, what == "states" ? states : json::object());
            },
            "key",
            [](const auto& done) { done(); }};
  }

  /// Builds a request as the web UI sends it. A null body makes it a GET request.
  [[nodiscard]] io::HttpRequest request(const std::string& path, const json& body, const Login& login = {}) const {
    io::HttpRequest request;
    request.method = body.is_null() ? "GET" : "POST";
    request.target = "/relevo/v1/" + path;
    request.peer = *parse_ip("10.0.0.9");
    request.headers = {{"host", "172.31.0.100:2224"}, {"sec-fetch-site", "same-origin"}};
    if (!body.is_null()) {
      request.headers.emplace_back("origin", "https://172.31.0.100:2224");
      request.body = body.dump();
    }
    if (!login.cookie.empty()) request.headers.emplace_back("cookie", "other=1; " + login.cookie);
    if (!login.key.empty()) request.headers.emplace_back("x-relevo-key", login.key);
    return request;
  }

  /// Sends a request and returns the response. For a stream it returns only the headers; the data goes to `streamed`.
  io::HttpResponse send(const io::HttpRequest& request) {
    std::optional<io::HttpResponse> got;
    const auto take = [&](io::HttpResponse answer) {
      got = std::move(answer);
      loop.post([this] { loop.stop(); });
    };
    io::Timer limit(loop);
    limit.after(30s, [this] { loop.stop(); });
    front->handle(request, {take, take,
                            [this](std::string_view piece) {
                              streamed += piece;
                              if (!awaited.empty() && streamed.find(awaited) != std::string::npos) loop.stop();
                              return true;
                            },
                            [this] {
                              ++ended;
                              loop.stop();
                            }});
    loop.run();
    REQUIRE(got);
    return *got;
  }
  /// Sends all requests concurrently. Returns the response bodies in the order of the requests.
  std::vector<json> send_all(const std::vector<io::HttpRequest>& requests) {
    std::vector<json> answers(requests.size());
    std::size_t missing = requests.size();
    io::Timer limit(loop);
    limit.after(60s, [this] { loop.stop(); });
    for (std::size_t i = 0; i < requests.size(); ++i)
      front->handle(requests[i], {[&, i](const io::HttpResponse& answer) {
                                    answers[i] = json::parse(answer.body);
                                    if (--missing == 0) loop.post([this] { loop.stop(); });
                                  },
                                  {},
                                  {},
                                  {}});
    loop.run();
    REQUIRE(missing == 0);
    return answers;
  }
  io::HttpResponse get(const std::string& path, const Login& login = {}) { return send(request(path, json(), login)); }
  io::HttpResponse post(const std::string& path, const json& body, const Login& login = {}) {
    return send(request(path, body, login));
  }

  /// Logs in and returns the credentials. `before` has the credentials of an earlier login, which are sent along.
  Login log_in(const std::string& user, const Login& before = {}) {
    const auto answer = post("login", {{"user", user}, {"password", user + user}}, before);
    REQUIRE(answer.status == 200);
    Login login{"", json::parse(answer.body)["key"].get<std::string>()};
    for (const auto& [name, value] : answer.headers)
      if (name == "Set-Cookie") login.cookie = value.substr(0, value.find(';'));
    return login;
  }

  /// Runs the event loop until `streamed` contains the text. Fails the test if the text does not arrive.
  void await(const std::string& text) {
    awaited = text;
    if (streamed.find(text) == std::string::npos) {
      io::Timer limit(loop);
      limit.after(30s, [this] { loop.stop(); });
      loop.run();
    }
    REQUIRE(streamed.find(text) != std::string::npos);
    awaited.clear();
  }

  [[nodiscard]] io::Root root() const { return {folder_.string()}; }

  io::Loop loop;
  Accounts accounts;
  cli::hostd::LoginLimiter attempts;
  cli::hostd::SharedStore book;
  std::vector<std::string> carried_out;
  std::string journal, streamed, awaited, links;
  json last_hosts;               ///< the hosts of the last administrative request
  json states = json::object();  ///< the reply to a request for the hosts' states
  int ended = 0;                 ///< the number of streams that have ended
  std::unique_ptr<ResourceManager> manager;
  std::unique_ptr<cli::hostd::api::Router> front;

 private:
  static inline int count_ = 0;
  std::filesystem::path folder_;
};

}  // namespace relevo::test

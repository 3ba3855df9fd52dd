// Tests for the limits on unauthenticated clients of relevo-hostd: timeouts, request sizes and connection counts.
#include <atomic>
#include <set>

#include "tests/unit/cli/hostd/daemon/neighbour.hpp"
#include "tests/unit/cli/hostd/daemon/visitor.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

constexpr std::string_view plain = "GET / HTTP/1.1\r\nHost: a\r\n\r\n",
                           last = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

std::size_t count(std::string_view text, std::string_view part) {
  std::size_t found = 0;
  for (auto at = text.find(part); at != std::string_view::npos; at = text.find(part, at + part.size())) ++found;
  return found;
}

}  // namespace

TEST_CASE("client limits: default timeouts are 5 s for the handshake, 10 s for headers and 30 s for a body",
          "[hostd]") {
  CHECK(io::TlsLimits{}.handshake == 5s);
  CHECK(io::HttpLimits{}.head_time == 10s);
  CHECK(io::HttpLimits{}.body_time == 30s);
}

TEST_CASE("client limits: the handshake, header, body and idle timeouts each close the connection", "[hostd]") {
  const auto is_out = [](const char* text, io::HttpLimits limits, int newest = TLS1_3_VERSION) {
    io::Loop loop;
    io::TlsLimits tls;
    if (newest == 0) tls.handshake = 20ms;
    std::vector<std::unique_ptr<io::TlsConnection>> clients;
    auto server = io::TlsServer::listen(loop, *parse_ip("127.0.0.1", 0), tls, 10, [&](auto client) {
      clients.push_back(std::move(client));
      clients.back()->start({});
    });
    REQUIRE(server);
    (*server)->serve_web(io::make_http_service([](const auto&, const auto& exchange) { exchange.answer({}); }, limits),
                         9);
    std::string heard = "nothing yet";
    beside(loop, [&] {
      Visitor visitor((*server)->port(), "127.0.0.1", newest);
      if (newest != 0) visitor.send(text);
      heard = visitor.hear();
    });
    return heard;
  };
  io::HttpLimits head, body, idle;
  head.head_time = body.body_time = idle.idle_time = 20ms;
  CHECK(is_out("", {}, 0).empty());
  CHECK(is_out("GET / HT", head).empty());
  CHECK(is_out("POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\nhalf", body).empty());
  CHECK(is_out(plain.data(), idle) == "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n");
}

TEST_CASE("client limits: a client that pipelines requests and reads no responses is disconnected", "[hostd]") {
  for (const auto request : {plain, last}) {
    io::Loop loop;
    Neighbour host(loop, "nodo1");
    std::vector<io::HttpExchange> asked;
    host.limits.idle_time = 300ms;
    host.browse = [&](const io::HttpRequest&, const io::HttpExchange& exchange) {
      asked.push_back(exchange);
      exchange.answer({200, {}, std::string(8U << 20, 'x')});
    };
    host.start();
    std::unique_ptr<Visitor> visitor;
    beside(loop, [&] {
      visitor = std::make_unique<Visitor>(host.port());
      std::string many;
      for (int i = 0; i < 50; ++i) many += request;
      visitor->send(many);
    });
    run_until(loop, [&] { return !asked.empty() && asked.front().is_disconnected(); });
    CHECK(asked.size() < 10);  // the kernel's socket buffers can absorb some responses
  }
}

TEST_CASE("client limits: a client that keeps sending data while a request is pending is disconnected", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  std::vector<io::HttpExchange> waiting;
  host.browse = [&](const io::HttpRequest&, const io::HttpExchange& exchange) { waiting.push_back(exchange); };
  host.start();
  constexpr std::size_t most = 8U << 20;
  std::size_t sent = 0;
  beside(loop, [&] {
    Visitor visitor(host.port());
    const std::string more(16384, 'x');
    visitor.send(plain);
    while (sent < most && visitor.send(more)) sent += more.size();
  });
  CHECK(sent < most);
  CHECK(waiting.at(0).is_disconnected());
}

TEST_CASE("client limits: 1000 pipelined requests are all answered without recursion", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  // Stack addresses of the handler. They would spread if each request were handled recursively within the previous one.
  std::set<std::uintptr_t> places;
  host.browse = [&](const io::HttpRequest&, const io::HttpExchange& exchange) {
    // AddressSanitizer keeps local variables outside the stack.
    places.insert(reinterpret_cast<std::uintptr_t>(__builtin_frame_address(0)));
    exchange.answer({});
  };
  host.start();
  std::string heard;
  beside(loop, [&] {
    Visitor visitor(host.port());
    std::string many;
    for (int i = 0; i < 999; ++i) many += plain;
    visitor.send(many + std::string(last));
    heard = visitor.hear();
  });
  CHECK(count(heard, "HTTP/1.1 200 OK") == 1000);
  CHECK(*places.rbegin() - *places.begin() < 10'000);
}

TEST_CASE("client limits: oversized and dropped requests get the configured error response", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.limits.body_limit_for = [](const io::HttpRequest&) { return std::size_t{10}; };
  host.limits.error_response = [](unsigned status, const UserMessage& why) {
    return io::HttpResponse{status, {{"X-Own", "yes"}}, why.text()};
  };
  host.start();
  const auto answer = [&](const std::string& text) {
    std::string heard;
    beside(loop, [&] {
      Visitor visitor(host.port());
      visitor.send(text);
      heard = visitor.hear();
    });
    return heard;
  };
  const auto length = [](int size) { return fmt::format("POST / HTTP/1.1\r\nContent-Length: {}\r\n\r\n", size); };
  const auto refused = answer(length(11));
  CHECK(refused.starts_with("HTTP/1.1 413 "));
  CHECK(refused.find("X-Own: yes\r\n") != std::string::npos);
  CHECK(refused.ends_with("the request body is too large"));
  // This client sends the whole body before it reads the response.
  CHECK(answer(length(300'000) + std::string(300'000, 'x')).starts_with("HTTP/1.1 413 "));
  CHECK(answer(std::string(21'000, 'a')).starts_with("HTTP/1.1 431 "));
  // The default handler drops the request without a response, so the server generates an error response.
  CHECK(answer(length(10) + "0123456789").find("X-Own: yes\r\n") != std::string::npos);
}

TEST_CASE("client limits: connections are limited to 32 per address, and wait if 256 are open in total", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  std::vector<io::HttpExchange> busy;
  host.browse = [&](const io::HttpRequest&, const io::HttpExchange& exchange) { busy.push_back(exchange); };
  host.start();
  std::vector<std::unique_ptr<Visitor>> visitors;
  std::size_t from_one = 0;
  beside(loop, [&] {
    for (int address = 1; address <= 8; ++address)
      for (int i = 0; i < 32 + (address == 1 ? 1 : 0); ++i) {
        auto visitor = std::make_unique<Visitor>(host.port(), fmt::format("127.0.0.{}", address));
        if (!visitor->is_in()) continue;
        visitor->send(plain);
        from_one += address == 1 ? 1 : 0;
        visitors.push_back(std::move(visitor));
      }
  });
  CHECK(from_one == 32);
  CHECK(visitors.size() == 256);
  std::atomic<bool> is_in = false;
  std::thread next([&] { is_in = Visitor(host.port(), "127.0.0.9").is_in(); });
  io::Timer look(loop);
  look.after(300ms, [&] { loop.stop(); });
  loop.run();
  CHECK_FALSE(is_in);
  visitors.pop_back();
  run_until(loop, [&] { return is_in.load(); });
  next.join();
}

TEST_CASE("client limits: the server accepts TLS 1.3 and rejects TLS 1.2", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.start();
  beside(loop, [&] {
    CHECK(Visitor(host.port()).is_in());
    CHECK_FALSE(Visitor(host.port(), "127.0.0.1", TLS1_2_VERSION).is_in());
  });
}

TEST_CASE("client limits: a peer that sends nothing after the TLS handshake is disconnected", "[hostd]") {
  io::Loop loop;
  Neighbour one(loop, "nodo1"), other(loop, "nodo2");
  const auto identity = hostd::Identity::load(one.identity_file());
  REQUIRE(identity);
  hostd::Peers peers(loop, *identity, 50ms);
  const auto server = io::TlsServer::listen(loop, *parse_ip("127.0.0.1", 0), {}, 10, [&](auto client) {
    peers.receive(std::move(client), [](const auto&...) {}, [](const auto&) { return true; });
  });
  REQUIRE(server);
  (*server)->serve_web(io::make_http_service([](const auto&...) {}, {}), 9);
  auto silent = io::connect_tls(loop, "127.0.0.1", (*server)->port(), {});
  REQUIRE(silent);
  bool is_out = false;
  (*silent)->start({{}, {}, [&](const UserMessage&) { is_out = true; }});
  run_until(loop, [&] { return is_out; });
}

TEST_CASE("client limits: a stream continues after a large piece, but its backlog is limited", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  std::vector<io::HttpExchange> streams;
  host.browse = [&](const io::HttpRequest&, const io::HttpExchange& exchange) { streams.push_back(exchange); };
  host.start();
  std::unique_ptr<Visitor> visitor;
  beside(loop, [&] {
    visitor = std::make_unique<Visitor>(host.port());
    visitor->send(plain);
  });
  run_until(loop, [&] { return !streams.empty(); });
  const auto& stream = streams.at(0);
  stream.begin({});
  const std::string large(1U << 20, 'x');
  CHECK(stream.push(large));
  CHECK(stream.push("small"));
  int accepted = 0;
  while (accepted < 50 && stream.push(large)) ++accepted;
  CHECK(accepted < 50);
}

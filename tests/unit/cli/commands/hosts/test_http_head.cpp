// Tests for the parser of HTTP request headers: accepted requests, size limits, and the status of each rejection.
#include <catch2/catch.hpp>

#include "common/io/http/head.hpp"

using namespace relevo::io;

namespace {

unsigned refused(const std::string& head, const HttpLimits& limits = {}) {
  const auto read = read_head(head, limits);
  const auto* refusal = std::get_if<HttpRefusal>(&read);
  return refusal == nullptr ? 200 : refusal->status;
}

}  // namespace

TEST_CASE("http: a valid request is parsed and its header names are converted to lowercase", "[hosts]") {
  const auto read =
      read_head("POST /x?y=1 HTTP/1.1\r\nHost: a\r\nCookie: b=1\r\nCOOKIE: c=2\r\nContent-Length: 12\r\n\r\n", {});
  REQUIRE(std::holds_alternative<HttpHead>(read));
  const auto& head = std::get<HttpHead>(read);
  CHECK(head.request.method == "POST");
  CHECK(head.request.target == "/x?y=1");
  CHECK(head.request.header("cookie") == "b=1; c=2");
  CHECK(head.length == 12);
  CHECK_FALSE(head.close_connection);
}

TEST_CASE("http: ambiguous, malformed and unsupported requests are rejected", "[hosts]") {
  CHECK(refused("GET / HTTP/1.1\r\nHost: a\r\n\r\n") == 200);
  CHECK(refused("POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n") == 411);
  CHECK(refused("POST / HTTP/1.1\r\nTransfer-Encoding: odd\r\n\r\n") == 411);
  CHECK(refused("POST / HTTP/1.1\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n") == 400);
  CHECK(refused("POST / HTTP/1.1\r\nContent-Length: -1\r\n\r\n") == 400);
  CHECK(refused("GET / HTTP/1.1\r\nX: a\r\n b\r\n\r\n") == 400);
  CHECK(refused("GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n") == 400);
  CHECK(refused("POST / HTTP/1.1\r\nContent-Encoding: gzip\r\n\r\n") == 400);
  CHECK(refused("hello\r\n\r\n") == 400);
  CHECK(refused("POST / HTTP/1.1\r\nTransfer-Encoding:\r\n\r\n") == 411);
  CHECK(refused("POST / HTTP/1.1\r\nContent-Length: 1, 1\r\n\r\n") == 400);
  CHECK(refused("GET / HTTP/1.1\r\nX: a\r\n\tb\r\n\r\n") == 400);
  CHECK(refused("POST / HTTP/1.1\r\nContent-Type: Multipart/form-data; boundary=x\r\n\r\n") == 400);
}

TEST_CASE("http: a request is rejected if its request line, header count or header size exceeds the limit", "[hosts]") {
  const auto line = [](std::size_t size) { return "GET /" + std::string(size - 14, 'a') + " HTTP/1.1\r\n"; };
  CHECK(refused(line(4096) + "\r\n") == 200);
  CHECK(refused(line(4097) + "\r\n") == 414);
  std::string many = line(20);
  for (int i = 0; i < 100; ++i) many += "X" + std::to_string(i) + ": 1\r\n";
  CHECK(refused(many + "\r\n") == 200);
  CHECK(refused(many + "Y: 1\r\n\r\n") == 431);
  const auto header = [&](std::size_t size) { return line(20) + "X: " + std::string(size, 'a') + "\r\n\r\n"; };
  CHECK(refused(header(16'000)) == 200);
  CHECK(refused(header(16'385)) == 431);
}

TEST_CASE("http: repeated X-Forwarded-For headers are joined, but a repeated Origin header is rejected", "[hosts]") {
  const auto read = read_head("GET / HTTP/1.1\r\nX-Forwarded-For: a\r\nX-Forwarded-For: b\r\n\r\n", {});
  REQUIRE(std::holds_alternative<HttpHead>(read));
  CHECK(std::get<HttpHead>(read).request.header("x-forwarded-for") == "a, b");
  CHECK(refused("POST / HTTP/1.1\r\nOrigin: a\r\nOrigin: b\r\n\r\n") == 400);
}

// Tests that errors keep their code and arguments in replies, and that earlier releases can still exchange them.
#include "cli/hostd/protocol/reply.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd.hpp"
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

TEST_CASE("reply: an error has the English text and the encoded message", "[hostd]") {
  const auto error = msg::hostd::no_response("nodo2");
  const auto reply = hostd::error_reply(503, error);
  CHECK(reply.body.at("error").at("message") == error.text());
  CHECK(reply.body.at("error").at("typed") == json::array({"hostd.no_response", "nodo2"}));
  CHECK(reply.reason() == error);
  CHECK(reply.message() == error.text());
  CHECK(hostd::Reply().reason().empty());
}

TEST_CASE("reply: an error without a known code is verbatim text", "[hostd]") {
  auto reply = hostd::error_reply(500, verbatim("disk full"));
  CHECK(reply.body == json::parse(R"({"error": {"message": "disk full"}})"));
  CHECK(reply.reason() == verbatim("disk full"));
  reply.body["error"]["typed"] = json::array({"later_release.new_code"});
  CHECK(reply.reason() == verbatim("disk full"));
}

TEST_CASE("reply: an error without text reports the status", "[hostd]") {
  for (const auto* body : {"{}", R"({"error": 7})", R"({"error": {"message": 7}})", R"({"error": {"message": ""}})"}) {
    const hostd::Reply reply{502, json::parse(body)};
    CHECK(reply.reason() == msg::hostd::request_failed(502));
  }
  CHECK(hostd::stored_message(json("not an object"), "message").empty());
}

TEST_CASE("reply: an error gets a host prefix unless that host is its subject", "[hostd]") {
  const auto from_nodo2 = [](const UserMessage& error) { return hostd::error_reply(503, error).message_of("nodo2"); };
  for (const auto& error : {msg::hostd::no_response("nodo2"), msg::hostd::requester_not_trusted("nodo2.example.com"),
                            verbatim("nodo2 does not answer")})
    CHECK(from_nodo2(error) == error);
  for (const auto& error : {msg::hostd::no_response("nodo3"), msg::hostd::host_unknown("nodo2"), verbatim("disk full")})
    CHECK(from_nodo2(error) == msg::general::context("nodo2", error));
}

TEST_CASE("reply: the error of another host keeps its code", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1"), other(loop, "nodo2");
  other.start();
  host.book.put("host/nodo2", other.entry(other.port()), "nodo1");
  host.start();
  std::optional<hostd::Reply> end;
  host.host->execute("states", {{"hosts", json::array({"nodo2"})}},
                     {{}, [&](hostd::Reply reply) { end = std::move(reply); }});
  run_until(loop, [&] { return end.has_value(); });
  CHECK(hostd::stored_message(end->body["nodo2"], "message") == msg::hostd::requester_not_trusted("nodo2"));
}

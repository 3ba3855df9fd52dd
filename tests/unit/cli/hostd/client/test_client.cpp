// Tests how the client reads the error messages that relevo-hostd sends.
#include <catch2/catch.hpp>

#include "cli/hostd/client/client.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/hostd_client.hpp"

using namespace relevo;
using cli::hostd::client::message_in;
using nlohmann::json;

TEST_CASE("hostd client: an error keeps its code and arguments", "[hostd]") {
  const auto sent = msg::hostd_client::section_not_allowed("hostd.conf", 2, "web");
  for (const auto* member : {"message", "trouble"}) {
    const json error = {{member, sent.text()}, {"typed", message_to_json(sent)}};
    CHECK(message_in(error, member) == sent);
  }
}

TEST_CASE("hostd client: the English text is used if the code is missing or unknown", "[hostd]") {
  json error = {{"message", "disk full"}};
  CHECK(message_in(error, "message") == verbatim("disk full"));
  error["typed"] = json::array({"later_release.new_code"});
  CHECK(message_in(error, "message") == verbatim("disk full"));
}

TEST_CASE("hostd client: the fallback is used only if the text is missing", "[hostd]") {
  const auto fallback = msg::hostd_client::request_refused();
  CHECK(message_in(json::object(), "message", fallback) == fallback);
  CHECK(message_in(json("not an object"), "message", fallback) == fallback);
  CHECK(message_in(json::parse(R"({"message": 7})"), "message", fallback) == fallback);
  CHECK(message_in(json::parse(R"({"message": ""})"), "message", fallback).empty());
}

// Tests how messages are read from the JSON objects of the relevo-hostd protocol.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/stored_message.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/hostd_client.hpp"

using namespace relevo;
using cli::hostd::protocol::stored_message;
using nlohmann::json;

TEST_CASE("stored message: an error keeps its code and arguments", "[hostd]") {
  const auto sent = msg::hostd_client::section_not_allowed("hostd.conf", 2, "web");
  for (const auto* member : {"message", "trouble"}) {
    const json error = {{member, sent.text()}, {"typed", message_to_json(sent)}};
    CHECK(stored_message(error, member) == sent);
  }
}

TEST_CASE("stored message: the English text is used if the code is missing or unknown", "[hostd]") {
  json error = {{"message", "disk full"}};
  CHECK(stored_message(error, "message") == verbatim("disk full"));
  error["typed"] = json::array({"later_release.new_code"});
  CHECK(stored_message(error, "message") == verbatim("disk full"));
}

TEST_CASE("stored message: the fallback is used only if the text is missing", "[hostd]") {
  const auto fallback = msg::hostd_client::request_refused();
  CHECK(stored_message(json::object(), "message", fallback) == fallback);
  CHECK(stored_message(json("not an object"), "message", fallback) == fallback);
  CHECK(stored_message(json::parse(R"({"message": 7})"), "message", fallback) == fallback);
  CHECK(stored_message(json::parse(R"({"message": ""})"), "message", fallback).empty());
}

TEST_CASE("stored message: the code is ignored if the text is empty", "[hostd]") {
  const json error = {{"message", ""}, {"typed", message_to_json(msg::hostd_client::request_refused())}};
  CHECK(stored_message(error, "message").empty());
}

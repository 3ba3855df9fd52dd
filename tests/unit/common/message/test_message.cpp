// Tests messages, their encoding, and every entry of the catalogue.
#include <catch2/catch.hpp>
#include <string>

#include "common/message/catalogue.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/general.hpp"

namespace relevo {

TEST_CASE("every code renders all of its arguments in both languages, and survives encoding") {
  REQUIRE(catalogue_size() > 0);
  for (std::size_t i = 0; i < catalogue_size(); ++i) {
    const auto entry = catalogue_entry(i);
    INFO(entry.code);
    std::vector<UserMessage> arguments;
    for (const auto name : entry.argument_names()) arguments.push_back(verbatim(fmt::format("<<{}>>", name)));
    const UserMessage message({entry.code}, arguments);
    for (const auto language : {Language::english, Language::spanish}) {
      const auto text = message.text(language);
      CHECK(!text.empty());
      CHECK(text != entry.code);
      for (const auto& argument : arguments) CHECK(text.find(argument.text()) != std::string::npos);
    }
    CHECK(decode_message(encode_message(message), "fallback") == message);
  }
}

TEST_CASE("a nested message is rendered in the same language, and verbatim text is not interpreted") {
  const auto inner = msg::general::line(7, "{cause} }}");
  const auto outer = msg::general::context("cib.xml", inner);
  CHECK(inner.text(Language::spanish) != inner.text());
  CHECK(outer.text(Language::spanish).find(inner.text(Language::spanish)) != std::string::npos);
  CHECK(outer.text().find("{cause} }}") != std::string::npos);
  CHECK(fmt::format("{}", outer) == outer.text());
}

TEST_CASE("codes and arguments can be read and replaced") {
  const auto outer = msg::general::context("cib.xml", msg::general::line(7, "secret"));
  CHECK(outer.is(msg::general::context));
  CHECK(!outer.is(msg::general::line));
  CHECK(outer.find(msg::general::line).argument("line").text() == "7");
  CHECK(outer.find(msg::general::did_you_mean).empty());
  CHECK(outer.argument("unknown").empty());
  CHECK(outer.with_argument("cause", verbatim("x")) == msg::general::context("cib.xml", "x"));
  const auto hide = [](std::string_view text) { return std::string(text == "secret" ? "***" : text); };
  CHECK(outer.map_verbatim(hide) == msg::general::context("cib.xml", msg::general::line(7, "***")));
}

TEST_CASE("a list omits empty items") {
  CHECK(join_messages({{}, {}}, ", ").empty());
  CHECK(join_messages({{}, verbatim("a")}, ", ") == verbatim("a"));
  const auto list = join_messages({verbatim("a"), {}, verbatim("b")}, ", ");
  CHECK(list.text() == "a, b");
  CHECK(decode_message(encode_message(list), "") == list);
}

TEST_CASE("an encoding that this release cannot read gives the text that came with it") {
  for (const auto* encoded : {"", "null", "7", "[]", "[7]", R"(["later.code", "x"])", R"(["general.line", "7"])",
                              R"(["general.line", "7", ["later.code"]])", R"(["list", ["list"], "a", "b"])"})
    CHECK(decode_message(encoded, "the text") == verbatim("the text"));
  CHECK(decode_message(std::string(100000, '['), "the text") == verbatim("the text"));
}

TEST_CASE("a very deep message keeps its text when it is encoded") {
  auto message = verbatim("cause");
  for (int i = 0; i < 10 * max_message_depth; ++i) message = msg::general::line(i, message);
  CHECK(decode_message(encode_message(message), "fallback").text() == message.text());
}

}  // namespace relevo

// Tests for the validation of names and values. Accepted text must survive a round trip through XML.
#include <catch2/catch.hpp>

#include "common/message/codes/model.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/text_validation.hpp"

using namespace relevo;

TEST_CASE("text validation: an accepted value is unchanged after a round trip through XML", "[model]") {
  std::string all;
  for (int c = 1; c < 256; ++c) {
    const std::string text{'a', static_cast<char>(c), 'z'};
    if (!model::check_value(msg::model::attribute_value(), text)) continue;
    pugi::xml_document tree;
    auto root = tree.append_child("x");
    xml::set_attribute(root, "value", text);
    const auto back = xml::parse(xml::print(root));
    REQUIRE(back.has_value());
    CHECK(xml::attribute_or(xml::first_element(**back), "value") == text);
    all += text;
  }
  CHECK(all.size() > 3 * 90);
}

TEST_CASE("text validation: rejects control characters, invalid UTF-8, and empty or overlong names", "[model]") {
  for (const auto* bad : {"ok\a", "\x1b[0m", "\xff", "cut\xc3", "\xed\xa0\x80"}) {
    CHECK_FALSE(model::check_value(msg::model::attribute_value(), bad).has_value());
    CHECK_FALSE(model::check_name(msg::model::attribute_name(), bad).has_value());
  }
  CHECK(model::check_value(msg::model::attribute_value(), "two\nlines\tand a tab").has_value());
  CHECK_FALSE(model::check_name(msg::model::attribute_name(), "two\nlines").has_value());
  CHECK_FALSE(model::check_name(msg::model::attribute_name(), "").has_value());
  CHECK(model::check_name(msg::model::attribute_name(), std::string(model::max_name_bytes, 'n')).has_value());
  const auto refused = model::check_name(msg::model::attribute_name(), std::string(model::max_name_bytes + 1, 'n'));
  REQUIRE_FALSE(refused.has_value());
  CHECK(refused.error().message == "the attribute name is 4097 bytes long, but the limit is 4096");
}

TEST_CASE("text validation: replace_invalid_bytes replaces only invalid bytes with question marks", "[model]") {
  CHECK(model::replace_invalid_bytes("a\a\xc3\xa9\xff") == "a?\xc3\xa9?");
  CHECK(model::replace_invalid_bytes("plain\ntext") == "plain\ntext");
}

// What the strict reader accepts, and what it refuses with which line.
#include <catch2/catch.hpp>

#include <string>

#include "common/base/rng.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"

using namespace relevo;

namespace {
std::string error_of(std::string_view text, const xml::Limits& limits = {}) {
  const auto tree = xml::parse(text, limits);
  return tree ? "" : tree.error().message;
}
}  // namespace

TEST_CASE("xml: a declaration, comments, CDATA, references and UTF-8 are read", "[xml]") {
  const auto tree = xml::parse("\xef\xbb\xbf<?xml version=\"1.0\" encoding='utf-8'?>\n<!-- one -->\n"
                               "<a b='1&amp;2' c=\"&#x41;&#10;\"><!-- two --><d>n\xc3\xb3<![CDATA[<x>]]></d></a>\n<!-- end -->");
  REQUIRE(tree);
  const auto a = xml::first_element(**tree);
  CHECK(xml::attribute(a, "b") == "1&2");
  CHECK(xml::attribute(a, "c") == "A\n");
  CHECK(std::string(xml::child(a, "d").text().get()) == "n\xc3\xb3");
}

TEST_CASE("xml: what is not well-formed is refused with its line", "[xml]") {
  CHECK(error_of("") == "line 1: the XML has no root element");
  CHECK(error_of("<a>\n<b>\n</a>") == "line 3: found </a>, but expected </b>");
  CHECK(error_of("<a>\n<b x='1'\n x='2'/></a>") == "line 3: attribute 'x' appears twice");
  CHECK(error_of("<a/>\n<b/>") == "line 2: <b> is a second root element, but only one is allowed");
  CHECK(error_of("<a/>\nwords") == "line 1: text is not allowed outside the root element");
  CHECK(error_of("<a>\n\n") == "line 3: the XML ends before <a> is closed");
  CHECK(error_of("<a b=1/>") == "line 1: the value of attribute 'b' must be quoted");
  CHECK(error_of("<a b='1'c='2'/>") == "line 1: white space is missing between the attributes of <a>");
  CHECK(error_of("<a b='<'/>") == "line 1: '<' is not allowed in the value of attribute 'b'");
  CHECK(error_of("</a>") == "line 1: </a> has no matching start tag");
  CHECK(error_of("<a><!-- x -- y --></a>") == "line 1: '--' is not allowed inside a comment");
}

TEST_CASE("xml: an element may repeat the attributes of the one before, but none of its own", "[xml]") {
  CHECK(error_of("<a><b x='1' y='2'/><b x='1' y='2'/><b y='1' x='2'/><b xy='1' x='2'/></a>").empty());
  CHECK(error_of("<a><b x='1' y='2'/>\n<b x='1' x='2'/></a>") == "line 2: attribute 'x' appears twice");
  CHECK(error_of("<a><b x='1' y='2' z='3'/><b x='1'/>\n<b x='1' y='2' z='3' y='4'/></a>") ==
        "line 2: attribute 'y' appears twice");
  CHECK(error_of("<a><b x='1' y='2'/>\n<b x='1' yz/></a>") == "line 2: attribute 'yz' has no value");
}

TEST_CASE("xml: the values of repeated attributes are checked, too", "[xml]") {
  const auto second = [](const std::string& y) {
    return error_of("<a><b x='1' y='2' z='3'/>\n<b x='1' y='" + y + "' z='3'/></a>");
  };
  CHECK(second("&amp;&#65;").empty());
  CHECK(second("<") == "line 2: '<' is not allowed in the value of attribute 'y'");
  CHECK(second("a & b") ==
        "line 2: '&' must begin one of &amp; &lt; &gt; &quot; &apos; or a valid character reference");
  CHECK(error_of("<a><b x='1'/>\n<b x='1><c x='2'/></a>") == "line 2: '<' is not allowed in the value of attribute 'x'");
  CHECK(error_of("<a><b x='1'/>\n<b x='1") == "line 2: the value of attribute 'x' has no closing quote");
}

TEST_CASE("xml: entities, document types and processing instructions are refused", "[xml]") {
  CHECK(error_of("<!DOCTYPE a [<!ENTITY x 'y'>]><a>&x;</a>") == "line 1: a DOCTYPE declaration is not allowed");
  CHECK_FALSE(error_of("<a>&x;</a>").empty());
  CHECK_FALSE(error_of("<a b='&#0;'/>").empty());
  CHECK_FALSE(error_of("<a b='&#xD800;'/>").empty());
  CHECK_FALSE(error_of("<a b='&#x110000;'/>").empty());
  CHECK_FALSE(error_of("<a b='a & b'/>").empty());
  CHECK(error_of("<a><?php x ?></a>") == "line 1: processing instructions are not allowed");
  CHECK(error_of("<?xml version='1.0' encoding='KOI8-R'?><a/>") == "line 1: the encoding must be UTF-8");
}

TEST_CASE("xml: a document type without declarations of its own passes where it was asked for", "[xml]") {
  xml::Limits limits;
  limits.doctype = true;
  CHECK(error_of("<?xml version=\"1.0\"?>\n<!DOCTYPE resource-agent SYSTEM \"ra-api-1.dtd\">\n<resource-agent/>", limits).empty());
  CHECK_FALSE(error_of("<!DOCTYPE a [<!ENTITY x 'y'>]><a/>", limits).empty());
  CHECK_FALSE(error_of("<a/><!DOCTYPE a>", limits).empty());
}

TEST_CASE("xml: bytes that are no UTF-8 and control characters are refused", "[xml]") {
  CHECK(error_of("<a>\n\x01</a>") == "line 2: byte 0x01 is a control character or is not valid UTF-8");
  for (const auto* bad : {"\xff", "\xc0\x80", "\xc3", "\xed\xa0\x80", "\xe0\x80\x80", "\xf4\x90\x80\x80", "\xef\xbf\xbe", "\x80"})
    CHECK_FALSE(error_of(std::string("<a b='") + bad + "'/>").empty());
  CHECK_FALSE(error_of(std::string_view("<a b='\0'/>", 10)).empty());
}

TEST_CASE("xml: a bad character is found wherever it stands", "[xml]") {
  for (std::size_t before = 0; before < 200; ++before) {
    const std::string head = "<a b='" + std::string(before, 'x'), tail = std::string(200 - before, 'y') + "'/>";
    CHECK(error_of(head + "\xe2\x82\xac" + tail).empty());
    CHECK_FALSE(error_of(head + "\x7f\x01" + tail).empty());
    CHECK_FALSE(error_of(head + "\xe2\x82" + tail).empty());
  }
}

TEST_CASE("xml: depth, size and the number of attributes have limits", "[xml]") {
  std::string deep;
  for (int i = 0; i < 65; ++i) deep += "<a>";
  CHECK(error_of(deep) == "line 1: <a> is nested deeper than the 64 levels allowed");
  std::string wide = "<a";
  for (int i = 0; i < 257; ++i) wide += " x" + std::to_string(i) + "='1'";
  CHECK(error_of(wide + "/>") == "line 1: <a> has more than the 256 attributes allowed");
  xml::Limits limits;
  limits.max_bytes = 10;
  CHECK(error_of("<a b='123'/>", limits) == "the XML is too large (12 bytes, maximum 10)");
}

TEST_CASE("xml: what is read and printed reads as the same tree, for random trees", "[xml]") {
  Rng rng(7);
  for (int round = 0; round < 200; ++round) {
    pugi::xml_document made;
    auto node = made.append_child("root");
    for (int i = 0; i < 20; ++i) {
      auto next = node.append_child(rng.chance(1, 2) ? "a" : "b-c");
      std::string value;
      for (std::uint64_t n = rng.below(6); n > 0; --n) value += "<>&\"'\n\t\r x\xc3\xa9"[rng.below(10)];
      next.append_attribute("v").set_value(value.c_str());
      if (rng.chance(1, 2)) node = next;
    }
    for (const auto style : {xml::Style::pretty, xml::Style::compact}) {
      const auto text = xml::print(made, style);
      const auto read = xml::parse(text);
      REQUIRE(read);
      CHECK(xml::equal(xml::first_element(**read), xml::first_element(made)));
      CHECK(xml::print(**read, style) == text);
    }
  }
}

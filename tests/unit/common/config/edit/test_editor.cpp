// Tests for the line editor: edits change only their own lines, whatever the layout and line endings of the file.
#include <catch2/catch.hpp>

#include "common/config/edit/editor.hpp"

using namespace relevo;
using namespace relevo::config;

TEST_CASE("editor: a text without edits is returned byte for byte", "[config_edit]") {
  for (const std::string text : {"", "\n\n", "a {\n}", "# c\r\na {  \r\n\tk :  v \r\n\r\n}\r\n",
                                 "\xef\xbb\xbf# mixed\r\na {\n\xc2\xa0k: v\r\n}\n"})
    CHECK(Editor::parse(text, "f").value().text() == text);
}

TEST_CASE("editor: line numbers refer to the original text", "[config_edit]") {
  auto editor = Editor::parse("a {\n\tx: 1\n\ty: 2\n}\nb {\n}\n", "f").value();
  const auto& section = *find_section(editor.root(), "a");
  editor.prepend(section, {"first: 1"});
  editor.prepend(section, {"second: 2"});
  editor.erase(2);
  editor.replace(3, editor.indent(3) + "y: 3");
  editor.append(section, {"last: 1"});
  editor.append(*find_section(editor.root(), "b"), {"z: 1"});
  CHECK(editor.text() == "a {\nfirst: 1\nsecond: 2\n\ty: 3\nlast: 1\n}\nb {\nz: 1\n}\n");
  CHECK(editor.line(2) == "\tx: 1");
}

TEST_CASE("editor: braces and options in comments are ignored", "[config_edit]") {
  auto editor = Editor::parse("# a {\na {\n  # }\n  # k: 0\n  k: 1\n  b {\n  }\n  # c {\n}\n# end\n", "f").value();
  const auto sections = find_sections(editor.root(), "a");
  REQUIRE(sections.size() == 1);
  CHECK(option_of(*sections[0], "k") == "1");
  CHECK(find_section(*sections[0], "c") == nullptr);
  editor.erase(*sections[0]);
  CHECK(editor.text() == "# a {\n# end\n");
}

TEST_CASE("editor: existing lines keep CRLF, and new lines end with LF", "[config_edit]") {
  auto editor = Editor::parse("# c\r\na {\r\n  x: 1\r\n  y: 2\r\n}\r\n", "f").value();
  editor.prepend(*find_section(editor.root(), "a"), {"  w: 0"});
  editor.erase(4);
  CHECK(editor.text() == "# c\r\na {\r\n  w: 0\n  x: 1\r\n}\r\n");
}

TEST_CASE("editor: UTF-16 and CR line endings are converted before the edit", "[config_edit]") {
  std::string utf16 = "\xff\xfe";
  for (const char c : std::string("# c\r\na {\r\n}\r\n")) utf16 += {c, '\0'};
  for (const auto& text : {utf16, std::string("# c\ra {\r}\r")}) {
    auto editor = Editor::parse(text, "f").value();
    editor.append(*find_section(editor.root(), "a"), {"  k: v"});
    CHECK(editor.text() == "# c\na {\n  k: v\n}\n");
  }
}

TEST_CASE("editor: a text with a syntax error is refused", "[config_edit]") {
  const auto editor = Editor::parse("a {\n  k: v\n", "f");
  REQUIRE_FALSE(editor);
  CHECK(editor.error().kind == ErrorKind::invalid);
}

// Tests for line editing and tab completion at the interactive crm prompt.
#include <algorithm>

#include <catch2/catch.hpp>

#include "cli/compat/crmsh/completion.hpp"
#include "cli/compat/crmsh/line_editor.hpp"

using namespace relevo;
using namespace relevo::cli;

namespace {

const std::vector<std::string> nothing_before;

std::string typed(std::string_view keys, const std::vector<std::string>& before = nothing_before) {
  crmsh::LineEditor line(before);
  for (const char key : keys) (void)line.feed(key);
  return line.text();
}

const char* const shop_cib =
    R"(<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources><primitive id="VIP" class="ocf" provider="heartbeat" type="Dummy"/></resources>
<constraints><rsc_location id="near" rsc="VIP" node="n1" score="1"/></constraints></configuration><status/></cib>)";

/// Returns whether tab completion offers `word` after the input `begun`, for the cluster in `shop_cib`.
bool offers(const std::string& begun, const std::string& word, const std::string& level = "") {
  const auto document = cib::Document::parse(shop_cib);
  REQUIRE(document);
  const auto all = crmsh::candidates(begun, level, &*document);
  return std::find(all.begin(), all.end(), word) != all.end();
}

}  // namespace

TEST_CASE("crm prompt: editing keys insert and delete text at the cursor", "[crm]") {
  CHECK(typed("show") == "show");
  CHECK(typed("ac\x1b[Db") == "abc");
  CHECK(typed("bc\x01"
              "a\x05"
              "d") == "abcd");
  CHECK(typed("abc\x7f\x7f") == "a");
  CHECK(typed("abc\x1b[D\x1b[D\x1b[3~") == "ac");
  CHECK(typed("stop VIP web \x17"
              "db") == "stop VIP db");
  CHECK(typed("stop VIP\x15") == "");
  CHECK(typed("stop VIP\x1bOH\x0b") == "");
}

TEST_CASE("crm prompt: a multibyte UTF-8 character is edited as one character", "[crm]") {
  CHECK(typed("a\xc3\xa4\x7f") == "a");
  CHECK(typed("\xc3\xa4\xc3\xb6\x1b[D\x1b[Dx") == "x\xc3\xa4\xc3\xb6");
}

TEST_CASE("crm prompt: the up and down arrow keys browse the history and return to the current line", "[crm]") {
  const std::vector<std::string> before{"first", "second"};
  CHECK(typed("new\x1b[A", before) == "second");
  CHECK(typed("new\x1b[A\x1b[A\x1b[A", before) == "first");
  CHECK(typed("new\x1b[A\x1b[A\x1b[B\x1b[B\x1b[B", before) == "new");
}

TEST_CASE("crm prompt: Ctrl-D signals end of input only on an empty line", "[crm]") {
  crmsh::LineEditor line(nothing_before);
  CHECK(line.feed('\x04') == crmsh::LineEditor::KeyAction::eof);
  CHECK(line.feed('a') == crmsh::LineEditor::KeyAction::none);
  CHECK(line.feed('\x04') == crmsh::LineEditor::KeyAction::none);
  CHECK(line.feed('\x03') == crmsh::LineEditor::KeyAction::cancel);
  CHECK(line.feed('\r') == crmsh::LineEditor::KeyAction::enter);
}

TEST_CASE("crm prompt: a long line scrolls to keep the cursor visible", "[crm]") {
  crmsh::LineEditor line(nothing_before);
  for (const char key : std::string("0123456789")) (void)line.feed(key);
  CHECK(line.window(20).text == "0123456789");
  CHECK(line.window(20).cursor == 10);
  CHECK(line.window(5).text == "6789");
  CHECK(line.window(5).cursor == 4);
  (void)line.feed('\x01');
  CHECK(line.window(5).text == "01234");
  CHECK(line.window(5).cursor == 0);
}

TEST_CASE("crm prompt: TAB completes the longest common prefix of the candidates", "[crm]") {
  crmsh::LineEditor line(nothing_before);
  for (const char key : std::string("show w")) (void)line.feed(key);
  CHECK(line.complete({"web1", "web2", "VIP"}).empty());
  CHECK(line.text() == "show web");
  CHECK(line.complete({"web1", "web2", "VIP"}) == std::vector<std::string>{"web1", "web2"});
  (void)line.feed('2');
  CHECK(line.complete({"web1", "web2"}).empty());
  CHECK(line.text() == "show web2 ");
  CHECK(line.complete({"timeout="}).empty());
  CHECK(line.text() == "show web2 timeout=");
}

TEST_CASE("crm prompt: TAB offers commands, properties, and the names of resources, nodes and constraints", "[crm]") {
  CHECK(offers("", "resource"));
  CHECK(offers("resource ", "move"));
  CHECK(offers("resource move ", "VIP"));
  CHECK(offers("resource move VIP ", "n2"));
  CHECK_FALSE(offers("resource move VIP ", "VIP"));
  CHECK(offers("move ", "VIP", "resource"));
  CHECK(offers("sh", "show", "configure"));
  CHECK(offers("show ", "near", "configure"));
  CHECK(offers("property stonith", "stonith-enabled=", "configure"));
  CHECK(offers("group g ", "VIP", "configure"));
  CHECK_FALSE(offers("", "move", "configure"));
}

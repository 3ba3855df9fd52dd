// Tests for the logging of agent output: log levels, the resource prefix, and limits on repeated or excessive output.
#include <catch2/catch.hpp>

#include "resmgr/executor/agent_output.hpp"

using namespace relevo;
using executor::AgentOutputFilter;

TEST_CASE("agent output: each line is logged with its resource and a level derived from its prefix", "[executor]") {
  AgentOutputFilter words;
  const auto notes = words.filter(
      "web", "start", false,
      "Dec 21 05:12:50 INFO: going up\nDec  1 05:12:50 ERROR: unknown directive \"rooot\"\n\nplain \x01 text\n"
      "ocf-exit-reason:no configuration\n");
  REQUIRE(notes.size() == 4);
  CHECK(notes[0].level == Level::info);
  CHECK(notes[0].message.text() == "web (start): going up");
  CHECK(notes[1].level == Level::warning);
  CHECK(notes[1].message.text() == "web (start): unknown directive \"rooot\"");
  CHECK(notes[2].message.text() == "web (start): plain ? text");
  CHECK(notes[3].level == Level::warning);
  CHECK(notes[3].message.text() == "web (start): no configuration");
}

TEST_CASE("agent output: repeated output of a recurring operation is logged once, even if its timestamp differs",
          "[executor]") {
  AgentOutputFilter words;
  CHECK(words.filter("web", "monitor", true, "Dec 21 05:12:50 INFO: fine\n").size() == 1);
  CHECK(words.filter("web", "monitor", true, "Dec 21 05:13:00 INFO: fine\n").empty());
  CHECK(words.filter("db", "monitor", true, "Dec 21 05:13:00 INFO: fine\n").size() == 1);
  CHECK(words.filter("web", "monitor", true, "Dec 21 05:13:10 ERROR: gone\n").size() == 1);
  CHECK(words.filter("web", "monitor", false, "Dec 21 05:13:10 ERROR: gone\n").size() == 1);
}

TEST_CASE("agent output: excess lines are dropped, and their number is logged", "[executor]") {
  AgentOutputFilter words;
  std::string flood;
  for (int i = 0; i < 1000; ++i) flood += "line\n";
  const auto notes = words.filter("web", "start", false, flood);
  REQUIRE(notes.size() == 41);
  CHECK(notes.back().message.text() == "web (start): 960 more lines of agent output were not logged");
}

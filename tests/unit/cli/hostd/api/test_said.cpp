// Tests for matching English messages to their IDs and placeholder values, which the web UI uses for translation.
#include <catch2/catch.hpp>
#include <string>

#include "cli/hostd/api/said.hpp"
#include "cli/hostd/api/said_table.hpp"

using namespace relevo::cli::hostd::api;
using nlohmann::json;

namespace {

std::string sample(std::string_view part) {
  const char kind = part.back();
  if (kind == '*') return "any text";
  if (kind == '+') return "Connection refused";
  if (kind == '!') return "there is no fence device";
  return kind == '?' ? "" : "x1";
}

/// Returns an example message for the pattern, with a sample value for each placeholder.
std::string example(std::string_view pattern) {
  std::string text;
  for (auto open = pattern.find('{'); open != std::string_view::npos; open = pattern.find('{')) {
    const auto close = pattern.find('}', open);
    text += std::string(pattern.substr(0, open)) + sample(pattern.substr(open + 1, close - open - 1));
    pattern.remove_prefix(close + 1);
  }
  return text + std::string(pattern);
}

std::string id_of(std::string_view text, bool is_past = false) {
  const auto said = understand(text, is_past);
  return said.is_null() ? "" : said["id"].get<std::string>();
}

}  // namespace

TEST_CASE("said: each sentence of the table is taken for itself", "[hostd_page]") {
  for (const auto& table : {said_of_events(), said_of_reasons(), said_of_refusals(), said_of_options()})
    for (const auto& sentence : table) {
      INFO(sentence.pattern);
      CHECK(id_of(example(sentence.pattern)) == sentence.id);
    }
  for (const auto& sentence : said_of_changes()) {
    INFO(sentence.pattern);
    CHECK(id_of(example(sentence.pattern), true) == sentence.id);
    CHECK(id_of(example(sentence.pattern)).empty());
  }
}

TEST_CASE("said: a sentence gives its values, and what is said in it", "[hostd_page]") {
  CHECK(understand("VIP started on n1") ==
        json{{"id", "started"}, {"values", {{"resource", "VIP"}, {"place", "n1"}}}, {"text", "VIP started on n1"}});
  const auto failed = understand("monitor of VIP on n1 failed: rc 1, no route to host");
  CHECK(failed["values"]["task"] == "monitor");
  CHECK(failed["values"]["why"]["values"] == json{{"code", "1"}, {"reason", "no route to host"}});
  const auto unknown = understand("Resource 'VIPP' does not exist (did you mean 'VIP'?)");
  CHECK(unknown["values"]["hint"]["values"]["name"] == "VIP");
  CHECK(understand("Resource 'x' does not exist")["values"]["hint"] == "");
  const auto quorum = understand(
      "quorum lost: not quorate: 1 of 3 expected votes, 2 needed; too few of the last quorate partition are here, it "
      "may run elsewhere");
  CHECK(quorum["values"]["why"]["values"]["why"]["values"]["more"]["id"] == "few_of_last");
}

TEST_CASE("said: several sentences in one text are several", "[hostd_page]") {
  const auto lines = understand(
      "VIP cannot be empty\nUnable to find resource: x\nHint: it is a group: use 'pcs "
      "resource meta x'\nthere is no change to undo");
  REQUIRE(lines["id"] == "several");
  REQUIRE(lines["values"]["parts"].size() == 3);
  CHECK(lines["values"]["parts"][1]["values"]["hint"]["id"] == "update_hint");
  CHECK(understand("VIP cannot be empty\nnobody knows this").is_null());
}

TEST_CASE("said: what people and agents write is no sentence of ours", "[hostd_page]") {
  for (const auto* text : {"", "IPaddr2", "connection refused", "Error: the file is missing", "a; b; c", "x: y: z"})
    CHECK(id_of(text).empty());
  const auto change = understand("VIP: description is <b>it is, was</b>", true);
  CHECK(change["values"] == json{{"thing", "VIP"}, {"name", "description"}, {"value", "<b>it is, was</b>"}});
  CHECK(id_of(std::string(100'000, ';') + " ", true).empty());
}

TEST_CASE("said: an answer explains its sentences, and keeps them as they are", "[hostd_page]") {
  const json answer{{"what", {"VIP stopped on n1", "VIP: ip is 10.0.0.1"}},
                    {"name", "VIP started on n1"},
                    {"move", {{"why", "node n1 is lost"}}}};
  auto explained = with_said(answer);
  std::vector<std::string> ids;
  for (const auto& one : explained["said"]) ids.push_back(one["id"]);
  CHECK(ids == std::vector<std::string>{"stopped", "set", "lost"});
  explained.erase("said");
  CHECK(explained == answer);
}

// Tests for the fixed wording of the history file: reading the files of earlier releases, and writing for them.
#include <catch2/catch.hpp>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "common/message/codes/change.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/quorum.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/legacy_text.hpp"

using namespace relevo;
using namespace relevo::events;

namespace {

/// Checks that each line of a recorded file is read and encoded again without loss. Returns the verbatim sentences.
std::set<std::string> unrecognized_sentences(const std::string& path, std::size_t expected_lines) {
  std::set<std::string> sentences;
  std::size_t count = 0;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line); ++count) {
    INFO(line);
    const auto entry = decode(line).at(0);
    CHECK(decode(encode(entry)).at(0).description == entry.description);
    auto json = nlohmann::json::parse(encode(entry));
    json.erase(codes_member);
    CHECK(json.dump() == line);
    for (const auto& item : entry.description)
      if (item.code().empty()) sentences.insert(item.text());
  }
  CHECK(count == expected_lines);
  return sentences;
}

void check_event_wording(const std::string& sentence, const UserMessage& expected) {
  INFO(sentence);
  CHECK(read_legacy_event(sentence) == expected);
  CHECK(legacy_text(expected) == sentence);
}

void check_change_wording(const std::string& sentence, const UserMessage& expected) {
  INFO(sentence);
  CHECK(read_legacy_change(sentence) == expected);
  CHECK(legacy_text(expected) == sentence);
}

}  // namespace

TEST_CASE("legacy text: the history of release 00b17e40 is read without loss", "[journal]") {
  CHECK(unrecognized_sentences(RELEVO_TEST_DATA "/00b17e40.txt", 82) ==
        std::set<std::string>{"asked to stop: handing the resources over", "leaving",
                              "no resource starts: fencing is enabled and there is no fence device. Create one, or set "
                              "stonith-enabled=false"});
}

TEST_CASE("legacy text: a history without event IDs is read without loss", "[journal]") {
  CHECK(unrecognized_sentences(RELEVO_SOURCE_DIR "/tests/cli/data/history", 13).empty());
}

TEST_CASE("legacy text: events are read with their arguments", "[journal]") {
  namespace event = msg::event;
  const UserMessage none;
  check_event_wording("c1:0 started on n1", event::resource_started("c1:0", "n1"));
  check_event_wording("vm arrived live on n2", event::resource_migrated("vm", "n2"));
  check_event_wording("stop of db on n1 failed: rc 1",
                      event::operation_failed("stop", "db", "n1", event::result_code(1)));
  check_event_wording("start of db on n1 failed: rc 1, x started on y",
                      event::operation_failed("start", "db", "n1", event::result_code_and_reason(1, "x started on y")));
  check_event_wording("Start c1:0: stopped -> n1", event::plan_start("c1:0", event::place_stopped(), "n1", none));
  check_event_wording("Move VIP: n1 -> n2, not now", event::plan_move("VIP", "n1", "n2", event::plan_blocked()));
  check_event_wording(
      "Stop d1: n2 -> stopped (colocation with VIP), not now",
      event::plan_stop("d1", "n2", event::place_stopped(), event::plan_reason_blocked("colocation with VIP")));
  check_event_wording("Promote db:0: Unpromoted -> Promoted n1 (why)",
                      event::plan_promote("db:0", "Unpromoted -> Promoted n1", event::plan_reason("why")));
  check_event_wording("node n3 is lost", event::node_lost("n3"));
  check_event_wording("node n3 left", event::node_left("n3"));
  check_event_wording("node n3 left the ring after its resource manager", event::node_left_ring("n3"));
  check_event_wording("quorum lost: not quorate: 1 of 3 expected votes, 2 needed",
                      event::quorum_lost(msg::quorum::not_quorate(msg::quorum::votes(1, 3, 2))));
  check_event_wording("quorum lost: another reason", event::quorum_lost("another reason"));
  check_event_wording("n3 is being fenced (reboot): asked for by web page on n1, it is lost",
                      event::fence_requested("n3", "reboot", "web page", "n1", event::fence_cause("it is lost")));
  check_event_wording("n3 was fenced (reboot) by n1 with a, b",
                      event::node_fenced("n3", "reboot", event::fence_delegate("n1"), event::fence_devices("a, b")));
  check_event_wording("n3 was fenced (off)", event::node_fenced("n3", "off", none, none));
  for (const auto* other : {"", " started on ", "the daemon started on n1", "node n1 is lost again"})
    check_event_wording(other, verbatim(other));
}

TEST_CASE("legacy text: changes are read with their arguments", "[journal]") {
  namespace change = msg::change;
  check_change_wording("created VIP (ocf:heartbeat:IPaddr2)", change::created("VIP", "ocf:heartbeat:IPaddr2"));
  check_change_wording("deleted l (location constraint)", change::deleted("l", change::location_constraint()));
  check_change_wording("n1: standby is on", change::set("n1", "standby", "on"));
  check_change_wording("n1: rack is ", change::set("n1", "rack", ""));
  check_change_wording("web: contains is VIP, d1, was VIP",
                       change::changed("web", change::children(), "VIP, d1", "VIP"));
  check_change_wording("cluster: default resource-stickiness is not set any more, was 1",
                       change::unset(change::cluster(), change::resource_default("resource-stickiness"), "1"));
  check_change_wording("db: monitor every 10s timeout is 5s",
                       change::set("db", change::recurring_operation_setting("monitor", "10s", "timeout"), "5s"));
  check_change_wording("db: passwd has another value", change::secret_set("db", "passwd"));
  check_change_wording("db: passwd is not set any more", change::secret_unset("db", "passwd"));
}

TEST_CASE("legacy text: a secret is hidden regardless of its content", "[journal]") {
  const std::string sentence = GENERATE(
      "db: passwd is sesame, was sesame", "db: passwd is sesame is not set any more, was sesame",
      "db: passwd is sesame has another value", "db: passwd is not set any more, was sesame", "db: pin is sesame",
      "db: default token is sesame", "db: options is password='sesame, was sesame'", "unknown password=sesame");
  // A later release may write a code that this release does not know.
  const auto codes = nlohmann::json::parse(GENERATE(as<std::string>{}, "null", R"([["change.later","sesame"]])", "[]"));
  const nlohmann::json line{
      {"at", 1}, {"version", "0.2"}, {"what", nlohmann::json::array({sentence})}, {codes_member, codes}};
  const auto is_private = [](std::string_view object, std::string_view name) {
    return object == "db" && name == "pin";
  };
  CHECK_THAT(encode(without_secrets(decode(line.dump()).at(0), is_private)), !Catch::Contains("sesame"));
}

TEST_CASE("history: the wording of another release is kept, but not its secrets", "[journal]") {
  const std::string line =
      R"({"at":1,"codes":[["general.context","db","password=sesame"]],"what":["db reports password=sesame"]})";
  const auto entry = decode(line).at(0);
  CHECK(entry.description.at(0) == msg::general::context("db", "password=sesame"));
  CHECK(encode(entry) == line);
  CHECK(without_secrets(entry).description.at(0) == msg::general::context("db", "password=(hidden)"));
  CHECK_THAT(encode(without_secrets(entry)), !Catch::Contains("sesame"));
}

TEST_CASE("history: a secret option that spans several arguments is hidden", "[journal]") {
  const auto option = join_messages({verbatim("password"), verbatim("sesame")}, "=");
  CHECK(model::without_embedded_secrets(option).text() == "password=(hidden)");
}

// Tests for configuration changes in the event history: their descriptions, their undo patches, and which changes are
// still in effect.
#include <catch2/catch.hpp>

#include "common/message/codes/event.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/events/log/event_log.hpp"

using namespace relevo;
using namespace relevo::events;

namespace {

cib::Document changed(const cib::Document& from, const std::string& section, const std::string& xml,
                      cib::Verb verb = cib::Verb::create) {
  cib::Operation operation{verb, section, xml};
  operation.allow_create = true;
  auto applied = cib::apply(from, {{operation}, "nodo1", "pcs", "root", {1700000000}});
  REQUIRE(applied);
  return std::move(applied->document);
}

const char* const vip = R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"/>)";
const char* const stopped =
    R"(<primitive id="VIP"><meta_attributes id="VIP-m"><nvpair id="VIP-m-t" name="target-role" value="Stopped"/></meta_attributes></primitive>)";

cib::Document undone(const cib::Document& document, const Entry& entry) {
  auto result = document.clone();
  REQUIRE_FALSE(entry.undo.empty());
  for (const auto& text : entry.undo) {
    pugi::xml_document patch;
    REQUIRE(patch.load_string(text.c_str()));
    const auto operations = cib::patch_operations(result, patch.first_child());
    REQUIRE(operations);
    auto applied = cib::apply(result, {*operations, "nodo1", "undo", "root", {1700000001}});
    REQUIRE(applied);
    result = std::move(applied->document);
  }
  return result;
}

}  // namespace

TEST_CASE("history: a change entry describes the CIB difference and records the user, node and client", "[journal]") {
  const cib::Document empty;
  const auto one = changed(empty, "resources", vip);
  const auto two = changed(one, "resources", stopped, cib::Verb::modify);
  const auto three = changed(two, "resources", R"(<primitive id="VIP"/>)", cib::Verb::remove);
  CHECK(texts_of(describe(empty, one)) == std::vector<std::string>{"created VIP (ocf:heartbeat:IPaddr2)"});
  CHECK(texts_of(describe(one, two)) == std::vector<std::string>{"VIP: target-role set to Stopped"});
  CHECK(texts_of(describe(two, one)) == std::vector<std::string>{"VIP: target-role removed (was Stopped)"});
  CHECK(texts_of(describe(two, three)) == std::vector<std::string>{"deleted VIP (ocf:heartbeat:IPaddr2)"});
  const auto entry = change_entry(one, two);
  CHECK(entry.user + "@" + entry.origin + " " + entry.client == "root@nodo1 pcs");
}

TEST_CASE("history: after an undo, neither the change nor its undo is listed as in effect", "[journal]") {
  const cib::Document empty;
  const auto one = changed(empty, "resources", vip);
  const auto two = changed(one, "resources", R"(<primitive id="VIP" description="ours"/>)", cib::Verb::modify);
  const auto three = changed(two, "resources", R"(<primitive id="VIP"/>)", cib::Verb::remove);
  std::vector<Entry> entries{change_entry(empty, one), change_entry(one, two), change_entry(two, three)};
  const auto back = undone(three, entries.back());
  CHECK(fingerprint(back) == fingerprint(two));
  entries.push_back(change_entry(three, back));
  REQUIRE(changes_in_effect(entries).size() == 2);
  const auto further = undone(back, changes_in_effect(entries).back());
  CHECK(fingerprint(further) == fingerprint(one));
  entries.push_back(change_entry(back, further));
  REQUIRE(changes_in_effect(entries).size() == 1);
  CHECK(changes_in_effect(entries).back().fingerprint_after == fingerprint(one));
}

TEST_CASE("history: in entries of an earlier release, undoing a deletion also undoes the stop just before it",
          "[journal]") {
  const cib::Document empty;
  const auto one = changed(empty, "resources", vip);
  const auto two = changed(one, "resources", stopped, cib::Verb::modify);
  const auto three = changed(two, "resources", R"(<primitive id="VIP"/>)", cib::Verb::remove);
  std::vector<Entry> entries{change_entry(empty, one), change_entry(one, two), change_entry(two, three)};
  for (auto& entry : entries) entry.digest_before = entry.digest_after = "";
  REQUIRE(changes_in_effect(entries).size() == 2);
  CHECK(fingerprint(undone(three, changes_in_effect(entries).back())) == fingerprint(one));
  entries.back().at.seconds = 3600;  // the stop was long before the deletion, so it is a separate change
  CHECK(changes_in_effect(entries).size() == 3);
}

TEST_CASE("history: an entry that combines several missed changes has no undo patch", "[journal]") {
  const cib::Document empty;
  const auto later = changed(changed(empty, "resources", vip), "resources", stopped, cib::Verb::modify);
  CHECK(change_entry(empty, later).undo.empty());
}

TEST_CASE("history: encoded entries are decoded, and truncated or invalid lines are skipped", "[journal]") {
  const cib::Document empty;
  auto entry = change_entry(empty, changed(empty, "resources", vip));
  entry.at = {1700000000};
  const auto event = event_entry({1700000001}, {msg::event::resource_started("VIP", "nodo1")});
  const auto text = encode(entry) + "\n{\"at\": 17\n7\n{}\n" + encode(event) + "\n" + encode(entry).substr(0, 40);
  const auto entries = decode(text);
  REQUIRE(entries.size() == 2);
  CHECK(entries[0].undo == entry.undo);
  CHECK(entries[0].version == "0.1");
  CHECK(entries[1].description == event.description);
  CHECK(entries[1].version.empty());
}

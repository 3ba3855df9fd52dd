// The JSON of the local socket: both directions, and tolerance of what is not expected.
#include <catch2/catch.hpp>

#include <nlohmann/json.hpp>

#include "common/message/codes/client.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/client/protocol.hpp"

using namespace relevo;
using namespace relevo::resmgr;
using nlohmann::json;

TEST_CASE("protocol: a change comes back as it was", "[client]") {
  cib::Change change;
  change.operations.push_back({cib::Verb::remove, "/cib/configuration", "<x a=\"\xc3\xa9\"/>", true, true, true});
  change.operations.push_back({cib::Verb::bump, "", "", false, false, false});
  change.user = "root";
  change.at = {1700000000};
  const auto text = write_json(to_json(change));
  const auto back = change_from(*read_json(text));
  REQUIRE(back.has_value());
  CHECK(cib::encode(*back) == cib::encode(change));
}

TEST_CASE("protocol: errors keep their kind", "[client]") {
  for (const auto kind : {ErrorKind::failed, ErrorKind::invalid, ErrorKind::not_found, ErrorKind::exists,
                          ErrorKind::not_connected, ErrorKind::no_quorum, ErrorKind::permission, ErrorKind::timeout,
                          ErrorKind::unsupported, ErrorKind::try_again}) {
    const auto back = error_from(to_json(Error{verbatim("why"), kind}));
    CHECK(back.kind == kind);
    CHECK(back.message == "why");
  }
}

TEST_CASE("protocol: an error keeps its code, and falls back to its text", "[client]") {
  const auto reason = msg::controller::no_quorum(msg::controller::stop_no_quorum());
  auto sent = to_json(Error{reason, ErrorKind::no_quorum});
  CHECK(text_of(sent, "message") == reason.text());
  CHECK(error_from(*read_json(write_json(sent))).reason == reason);
  sent["typed"] = json::array({"controller.from_a_later_release"});
  CHECK(error_from(sent).reason == verbatim(reason.text()));
  sent.erase("typed");
  CHECK(error_from(sent).reason == verbatim(reason.text()));
  CHECK(error_from(json::object()).reason.is(msg::client::no_reason));
}

TEST_CASE("protocol: the reasons in a snapshot keep their codes, and fall back to their texts", "[client]") {
  const auto reason = msg::controller::fence_safe_mode("nodo1");
  Snapshot snapshot;
  snapshot.quorum_reason = msg::controller::disconnected(msg::controller::this_node_fenced());
  snapshot.fences = {{"nodo2", "off", FenceState::failed, "pcs", "nodo1", "", {1700000000}, reason.text(), reason}};
  auto sent = to_json(snapshot);
  const auto back = snapshot_from(*read_json(write_json(sent)));
  CHECK(back.quorum_reason == snapshot.quorum_reason);
  CHECK(back.fences.at(0).reason_message() == reason);

  sent.erase("typed_quorum_reason");
  sent["fences"][0].erase("typed_reason");
  const auto from_old_daemon = snapshot_from(sent);
  CHECK(from_old_daemon.quorum_reason == verbatim(snapshot.quorum_reason.text()));
  CHECK(from_old_daemon.fences.at(0).reason_message() == verbatim(reason.text()));
  CHECK_FALSE(to_json(snapshot.fences[0]).contains("typed_reason"));
}

TEST_CASE("protocol: members of the wrong type give the fallback", "[client]") {
  const json odd = {{"a", 5}, {"b", "text"}, {"c", {1, 2}}};
  CHECK(text_of(odd, "a", "none") == "none");
  CHECK(number_of(odd, "b", 9) == 9);
  CHECK(flag_of(odd, "c", true));
  CHECK(text_of(json::array(), "a", "none") == "none");
  CHECK_FALSE(read_json("[1,2]").has_value());
  CHECK_FALSE(read_json("{\"a\":").has_value());
  CHECK_FALSE(change_from(json{{"operations", "all"}}).has_value());
  CHECK_FALSE(change_from(json{{"operations", {{{"verb", "explode"}}}}}).has_value());
}

TEST_CASE("protocol: what is not UTF-8 is still written", "[client]") {
  CHECK_FALSE(write_json(json{{"text", "\xff\xfe"}}).empty());
}

TEST_CASE("protocol: text that nobody could read again is refused before it is sent, and the member is named",
          "[client]") {
  CHECK(check_readable(json{{"op", "attribute"}, {"value", "a\tb\n\xc3\xa9"}, {"list", {1, "x"}}}).has_value());
  for (const auto* bad : {"ok\a", "\xff\xfe", "cut\xc3"}) {
    const auto refused = check_readable(json{{"op", "attribute"}, {"value", bad}});
    REQUIRE_FALSE(refused.has_value());
    CHECK(refused.error().message.find("the value") != std::string::npos);
  }
}

TEST_CASE("protocol: a fence and its history come back as they were", "[client]") {
  Snapshot snapshot;
  snapshot.fences = {{"nodo2", "reboot", FenceState::pending, "relevo-resmgrd", "nodo1", "", {1700000001}, "lost"},
                     {"nodo3", "off", FenceState::failed, "stonith_admin", "nodo1", "nodo1", {1700000000}, "no power"},
                     {"nodo3", "on", FenceState::success, "pcs", "nodo2", "nodo1", {1600000000}, ""}};
  CHECK(snapshot_from(*read_json(write_json(to_json(snapshot)))).fences == snapshot.fences);

  FenceOrder order{"nodo2", "off", std::chrono::seconds(7), std::chrono::milliseconds(-1), std::chrono::seconds(5)};
  order.client = "stonith_admin";
  const auto back = fence_order_from(to_json(order));
  REQUIRE(back.has_value());
  CHECK(back->node == "nodo2");
  CHECK(back->action == "off");
  CHECK(back->timeout == order.timeout);
  CHECK(back->delay == order.delay);
  CHECK(back->tolerance == order.tolerance);
  CHECK(back->client == order.client);
  CHECK_FALSE(back->confirm);
}

TEST_CASE("protocol: who asks for a fence names a node and what shall become of it", "[client]") {
  CHECK_FALSE(fence_order_from(json{{"op", "fence"}, {"action", "off"}}).has_value());
  CHECK_FALSE(fence_order_from(json{{"op", "fence"}, {"node", "nodo2"}}).has_value());
  CHECK_FALSE(fence_order_from(json{{"op", "fence"}, {"node", "nodo2"}, {"action", "explode"}}).has_value());
  CHECK_FALSE(fence_order_from(json{{"node", "nodo2"}, {"action", "off"}, {"timeout_ms", -5}}).has_value());
  CHECK(fence_order_from(json{{"node", "nodo2"}, {"action", "off"}, {"timeout_ms", UINT64_MAX}}).has_value());
  CHECK(fence_order_from(json{{"op", "fence"}, {"node", "nodo2"}, {"confirm", true}})->confirm);
}

TEST_CASE("protocol: a snapshot carries its holds, and one from an earlier release has none", "[client]") {
  Snapshot snapshot;
  snapshot.holds = {{"n1"}, {{"n2", {msg::controller::partition_without_quorum(), {}}}}, {"n3"}, {"web"}, "n1"};
  snapshot.holds.fencing_blockers["n3"] = {msg::controller::node_still_starting(), msg::controller::upgrade_advice()};
  auto sent = to_json(snapshot);
  CHECK((snapshot_from(*read_json(write_json(sent))).holds == snapshot.holds));
  sent["holds"] = {{"guarded_nodes", {1, 2}}, {"fencing_blockers", "none"}};
  CHECK((snapshot_from(sent).holds == model::Holds{}));
  sent.erase("holds");
  CHECK((snapshot_from(sent).holds == model::Holds{}));
}

TEST_CASE("protocol: a snapshot has the member private_attributes only if there are any", "[client]") {
  Snapshot snapshot;
  CHECK_FALSE(to_json(snapshot).contains("private_attributes"));
  CHECK(snapshot_from(to_json(snapshot)).private_attributes.empty());
  snapshot.private_attributes = {{"n1", "lag", "5"}};
  const auto sent = to_json(snapshot);
  CHECK(write_json(sent.at("private_attributes")) == R"([{"name":"lag","node":"n1","value":"5"}])");
  CHECK(to_json(snapshot_from(sent)) == sent);
}

TEST_CASE("protocol: an attribute request omits the members that are not set", "[client]") {
  CHECK(write_json(to_json(AttributeUpdate{"n1", "lag"})) == R"({"name":"lag","node":"n1","op":"attribute"})");
  CHECK(write_json(to_json(AttributeUpdate{"n1", "lag", "", std::chrono::seconds(2), true})) ==
        R"({"delay_ms":2000,"name":"lag","node":"n1","op":"attribute","private":true,"value":""})");
}

TEST_CASE("protocol: an access request has the member resource only if one is given", "[client]") {
  CHECK(write_json(access_request(Right::read_all, std::nullopt)) == R"({"op":"access","right":"read_all"})");
  CHECK(write_json(access_request(Right::write_resource, "")) ==
        R"({"op":"access","resource":"","right":"write_resource"})");
}

TEST_CASE("protocol: an undo answer requires only its change", "[client]") {
  auto answer = *read_json(R"({"change": {"operations": [{"verb": "bump"}]}, "entry": "line",
                               "deletes": ["web", "db"], "changes_nothing": true})");
  const auto full = undo_answer_from(answer);
  REQUIRE(full.has_value());
  CHECK(full->entry == "line");
  CHECK(full->operations.size() == 1);
  CHECK(full->deletes == std::vector<std::string>{"web", "db"});
  CHECK(full->changes_nothing);

  answer.erase("deletes");
  answer.erase("changes_nothing");
  const auto minimal = undo_answer_from(answer);
  REQUIRE(minimal.has_value());
  CHECK(minimal->deletes.empty());
  CHECK_FALSE(minimal->changes_nothing);

  answer.erase("change");
  CHECK_FALSE(undo_answer_from(answer).has_value());
}

TEST_CASE("protocol: a health answer without a result means unavailable", "[client]") {
  CHECK(health_from(*read_json(R"({"results": ["ok"]})")) == model::Health::ok);
  CHECK(health_from(*read_json(R"({"results": []})")) == model::Health::unavailable);
  CHECK(health_from(json::object()) == model::Health::unavailable);
}

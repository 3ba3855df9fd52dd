// The group's messages as bytes and back, and long ones in pieces.
#include <catch2/catch.hpp>

#include <algorithm>
#include <set>

#include "common/base/rng.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/sync/packets.hpp"
#include "resmgr/model/ocf.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {

executor::OperationResult some_result() {
  executor::OperationResult result;
  result.operation.resource = "VIP";
  result.operation.klass = "ocf";
  result.operation.provider = "heartbeat";
  result.operation.type = "IPaddr2";
  result.operation.task = "monitor";
  result.operation.interval = std::chrono::milliseconds(10000);
  result.operation.parameters = {{"ip", "172.31.0.100"}};
  result.call_id = 7;
  result.rc = 0;
  result.status = model::OpStatus::done;
  return result;
}

ConfigAncestry some_trail() {
  ConfigAncestry trail;
  trail.record_change(partition_hash({NodeId(1), 8}, {}), {0, 4, 2}, {0, 5, 0});
  trail.record_change(partition_hash({NodeId(1), 12}, {NodeId(1)}), {0, 5, 9}, {0, 7, 0});
  return trail;
}

std::vector<Message> samples() {
  Hello hello;
  hello.name = "nodo1";
  hello.instance = 99;
  hello.lineage = 12;
  hello.version = {1, 2, 3};
  hello.shutting_down = true;
  hello.history = {some_result(), some_result()};
  Image image;
  image.cib = "<cib/>";
  image.lineage = 5;
  image.established = true;
  image.seniority = {{NodeId(1), 4}, {NodeId(2), 1}};
  image.names = {{NodeId(1), "nodo1"}, {NodeId(2), "nodo2"}};
  image.orphaned = {NodeId(3)};
  image.commands = {{NodeId(2), {77, 3, {1, 2}}}};
  FenceEntry entry;
  entry.record = {"nodo2", "off", model::FenceState::failed, "pcs", "nodo1", "nodo3", {1700000000}, "no power"};
  entry.timeout = std::chrono::seconds(20);
  entry.delay = std::chrono::milliseconds(-1);
  entry.returned = true;
  image.fences.add(entry, 4);
  FenceRequest fence{
      {"nodo2", "reboot", std::chrono::seconds(20), std::chrono::milliseconds(-1)}, "nodo1", {5}, "lost"};
  cib::Change change;
  change.operations.push_back({cib::Verb::create, "resources", "<primitive/>", false, false, false});
  change.user = "root";
  std::vector<Message> all{
      hello,
      image,
      GiveUp{{{NodeId(1), 1}}, {{NodeId(2), 2}}},
      OnDisk{{0, 5, 0}, "abc"},
      OpRequest{"nodo2", {1700000000}, some_result().operation},
      OpResult{"nodo2", some_result()},
      NodeShutdown{NodeId(3), {1700000001}},
      NodeQuery{NodeId(2), 9},
      NodeAnswer{{NodeId(1), 4}, 9},
      Idle{42},
      NodeLost{NodeId(2)},
      Resync{},
      Details{own_level, true, false, true, some_trail(), std::vector<AttributeValue>{{"color", "red"}, {"a", ""}}},
      Details{},
      Proceed{{NodeId(2), 44}},
      Checksum{7, "abc"}};
  all.emplace_back(FencePlanned{fence});
  all.emplace_back(RefuseOlderMembers{});
  all.emplace_back(DeviceVerdicts{{{{"power", "nodo2", "0123"}, false, 9}}});
  all.emplace_back(Fenced{7, true, "nodo3", "power,switch", {}, {1700000000}});
  all.emplace_back(Command{9, 5, fence});
  all.emplace_back(Command{9, 6, FenceCleanupRequest{"nodo2"}});
  all.emplace_back(Command{9, 1, change});
  all.emplace_back(Command{9, 2, CleanupRequest{"VIP", "nodo1", true}});
  all.emplace_back(Command{9, 3, AttributeRequest{"nodo1", "color", "red"}});
  all.emplace_back(Command{9, 4, AttributeRequest{"nodo1", "color", std::nullopt}});
  return all;
}

}  // namespace

TEST_CASE("messages: each comes back as it was sent", "[controller]") {
  for (const auto& message : samples()) {
    const auto bytes = encode(message);
    const auto back = decode(bytes);
    REQUIRE(back.has_value());
    CHECK(back->index() == message.index());
    CHECK(encode(*back) == bytes);
  }
}

TEST_CASE("messages: an exit reason keeps its code", "[controller]") {
  OpResult typed{"nodo2", some_result()};
  const auto reason = typed.result.exit_reason = msg::controller::operation_interrupted("start");
  const auto bytes = encode(typed);
  const auto back = std::get<OpResult>(decode(bytes).value());
  CHECK(back.result.exit_reason == reason);
  CHECK(back.result.operation.meta == typed.result.operation.meta);
}

TEST_CASE("messages: the reason of a fence outcome keeps its code", "[controller]") {
  const auto reason = msg::controller::fence_safe_mode("nodo1");
  for (const bool cancelled : {false, true}) {
    const Fenced typed{7, false, "", "", reason, {1700000000}, cancelled};
    auto plain = typed;
    plain.reason = verbatim(reason.text());
    const auto plain_bytes = encode(plain);

    auto bytes = encode(typed);
    REQUIRE(bytes.size() > plain_bytes.size());
    CHECK(std::equal(plain_bytes.begin(), plain_bytes.end(), bytes.begin()));
    const auto back = std::get<Fenced>(decode(bytes).value());
    CHECK(back.reason == reason);
    CHECK(back.cancelled == cancelled);

    bytes.pop_back();
    CHECK(std::get<Fenced>(decode(bytes).value()).reason == plain.reason);
  }
}

TEST_CASE("messages: the sender's text wins if its catalogue has another wording", "[controller]") {
  const auto reason = msg::controller::no_result();
  const auto reworded = [text = reason.text()](const Message& message) {
    auto bytes = encode(message);
    const auto at = as_text(bytes).find(text);
    REQUIRE(at != std::string_view::npos);
    bytes[at] = '!';
    return decode(bytes).value();
  };
  const auto expected = verbatim("!" + reason.text().substr(1));
  OpResult result{"nodo2", some_result()};
  result.result.exit_reason = reason;
  CHECK(std::get<OpResult>(reworded(result)).result.exit_reason == expected);
  CHECK(std::get<Fenced>(reworded(Fenced{7, false, "", "", reason, {1700000000}})).reason == expected);
}

TEST_CASE("messages: the history in a Hello has exit reasons only as text", "[controller]") {
  Hello typed, plain;
  typed.history = plain.history = {some_result()};
  typed.history[0].exit_reason = msg::controller::no_result();
  plain.history[0].exit_reason = verbatim(msg::controller::no_result().text());
  CHECK(encode(typed) == encode(plain));
}

TEST_CASE("messages: an absent attribute value is not an empty one", "[controller]") {
  const auto back = decode(encode(Command{9, 4, AttributeRequest{"n", "a", std::nullopt}}));
  REQUIRE(back.has_value());
  CHECK_FALSE(std::get<AttributeRequest>(std::get<Command>(*back).what).value.has_value());
}

TEST_CASE("messages: a shortened one is an error, what a newer release put behind it is ignored", "[controller]") {
  for (const auto& message : samples()) {
    const auto bytes = encode(message);
    for (std::size_t n = 0; n < bytes.size(); ++n) CHECK_FALSE(decode(BytesView(bytes).first(n)).has_value());
    auto longer = bytes;
    longer.insert(longer.end(), {0, 7, 255});
    const auto read = decode(longer);
    REQUIRE(read.has_value());
    CHECK(encode(*read) == bytes);
  }
}

TEST_CASE("messages: an unknown type is one of a newer release", "[controller]") {
  const auto read = decode(Bytes{200, 1, 2});
  REQUIRE_FALSE(read.has_value());
  CHECK(read.error().kind == ErrorKind::unsupported);
}

TEST_CASE("messages: an instance tells whether details come before a hello", "[controller]") {
  Rng rng(7);
  std::set<std::uint64_t> all;
  for (int i = 0; i < 1000; ++i) {
    const auto random = rng.next();
    CHECK_FALSE(sends_details(random));
    CHECK(sends_details(mark_instance(random)));
    all.insert(mark_instance(random));
  }
  CHECK(all.size() == 1000);
}

TEST_CASE("messages: any bytes give a message or an error", "[controller]") {
  Rng rng(1);
  const auto all = samples();
  for (int i = 0; i < 20000; ++i) {
    auto bytes = encode(all[rng.below(all.size())]);
    for (auto n = 1 + rng.below(4); n > 0; --n) bytes[rng.below(bytes.size())] = static_cast<std::uint8_t>(rng.next());
    const auto message = decode(bytes);
    if (message) CHECK_FALSE(encode(*message).empty());
  }
}

TEST_CASE("pieces: a long message is split and joined, also when senders take turns", "[controller]") {
  Bytes a(1000, 1);
  Bytes b(777, 2);
  const auto pieces_a = to_pieces(a, false, 100);
  const auto pieces_b = to_pieces(b, true, 100);
  REQUIRE(pieces_a.size() == 10);
  Assembler assembler;
  const groups::Member one{NodeId(1), 1};
  const groups::Member two{NodeId(2), 1};
  std::optional<Bytes> got_a, got_b;
  for (std::size_t i = 0; i < pieces_a.size(); ++i) {
    if (auto whole = assembler.take(one, pieces_a[i])) got_a = std::move(whole);
    if (i < pieces_b.size())
      if (auto whole = assembler.take(two, pieces_b[i])) got_b = std::move(whole);
  }
  CHECK(got_a == a);
  CHECK(got_b == b);
}

TEST_CASE("pieces: a message whose beginning was not seen is dropped", "[controller]") {
  const auto pieces = to_pieces(Bytes(300, 7), false, 100);
  Assembler assembler;
  const groups::Member one{NodeId(1), 1};
  CHECK_FALSE(assembler.take(one, pieces[1]).has_value());
  CHECK_FALSE(assembler.take(one, pieces[2]).has_value());
  CHECK(assembler.take(one, to_pieces(Bytes(3, 7))[0]) == Bytes(3, 7));
  CHECK_FALSE(assembler.take(one, {}).has_value());
}

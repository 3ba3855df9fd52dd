// Tests for message compatibility between releases. This build must read the messages of an older release, and must
// ignore fields that a newer release appends. 6fc7e33.txt has the messages of that release and must never be edited.
// See docs/internals/releases.md.
#include <catch2/catch.hpp>

#include <fstream>
#include <functional>
#include <map>

#include "common/ipc/membership.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/arbiter/messages.hpp"
#include "membership/groups/payload.hpp"
#include "membership/keys/messages.hpp"
#include "membership/links/messages.hpp"
#include "membership/quorum/quorum.hpp"
#include "membership/reload/messages.hpp"
#include "membership/stack/sync_note.hpp"
#include "membership/wire/codec.hpp"
#include "tests/fuzz/frame/world.hpp"

using namespace relevo;

namespace {

const RingId ring{NodeId{1}, 0x1234};
const std::vector<NodeId> nodes{NodeId{1}, NodeId{2}, NodeId{7}};

/// An encoded message and its decoder. `read` decodes and re-encodes bytes, and returns nothing if decoding fails.
struct Example {
  Bytes written;
  std::function<std::optional<Bytes>(BytesView)> read;
  bool ends = true;  ///< false if the last field extends to the end, so that no field can be appended
};
using Examples = std::map<std::string, Example>;

using ipc::encode;  // argument-dependent lookup does not find it for types outside ipc

template <class T, class Decode>
Example example(const T& value, Decode decode, bool ends = true) {
  return {encode(value),
          [decode](BytesView bytes) -> std::optional<Bytes> {
            const auto read = decode(bytes);
            return read ? std::optional(encode(*read)) : std::nullopt;
          },
          ends};
}

void add_ring(Examples& all) {
  const auto add = [&](const char* name, const wire::Packet& packet, bool ends = true) {
    all[name] = example(packet, [](BytesView bytes) { return wire::decode(bytes); }, ends);
  };
  add("ring token", wire::Token{ring,
                                77,
                                MessageSeq(20),
                                MessageSeq(18),
                                NodeId{3},
                                4,
                                5600,
                                9,
                                wire::Phase::confirm,
                                true,
                                {MessageSeq(19), MessageSeq(20)}});
  add("ring mcast",
      wire::Mcast{ring, MessageSeq(5), NodeId{2}, true, std::nullopt, {{true, true, {1, 2, 3}}, {true, false, {}}}},
      false);
  add("ring mcast again",
      wire::Mcast{ring,
                  MessageSeq(5),
                  NodeId{2},
                  false,
                  wire::Origin{{NodeId{9}, 3}, MessageSeq(8), NodeId{9}},
                  {{true, true, {4}}}},
      false);
  add("ring merge detect", wire::MergeDetect{ring, nodes, nodes, true, 2, true});
  add("ring join", wire::Join{7, ring, nodes, {}, false, 3, true, nodes});
  add("ring commit token",
      wire::CommitToken{
          ring, 1, {{NodeId{1}, ring, MessageSeq(8), MessageSeq(9), MessageSeq(7), 0x8000000000000001ULL}}});
  add("ring hold cancel", wire::HoldCancel{ring});
}

void add_links(Examples& all) {
  // A field can be appended only after a key list of the maximum length.
  const std::vector<seal::KeyTag> keys(seal::max_keys, {0x01020304});
  all["links hello"] = example(links::Hello{{1, 2, 3}}, [](BytesView bytes) {
    const auto challenge = links::decode_challenge(bytes);
    return challenge ? std::optional(links::Hello{*challenge}) : std::nullopt;
  });
  all["links answer"] = example(links::Answer{{1, 2, 3}, 250, 99, keys}, links::decode_answer);
  all["links heartbeat"] = example(links::Heartbeat{5, 4, 3, 2, true, false, true, keys}, links::decode_heartbeat);
}

void add_groups(Examples& all) {
  const auto add = [&](const char* name, const groups::Payload& payload, bool ends = true) {
    all[name] = example(payload, groups::decode, ends);
  };
  add("groups list", groups::JoinList{ring, to_bytes("note"), {{"a", 1, 77}, {"b", 4000000000U, 5}}});
  add("groups join", groups::Join{"resmgr", 9, 4321});
  add("groups leave", groups::LeaveGroup{"resmgr", 9, groups::Reason::process_down});
  add("groups message", groups::ClientMessage{"resmgr", 9, to_bytes("text")}, false);
  add("groups control", groups::Control{to_bytes("control")}, false);
}

void add_keys(Examples& all) {
  const keys::Round round{ring, 2};
  const keys::Meta meta{9, keys::KeyState::active, 123456, {1, 2, 3}};
  const auto add = [&](const char* name, const keys::Message& message) { all[name] = example(message, keys::decode); };
  add("keys begin", keys::Begin{round});
  add("keys have", keys::Have{round, {7, 8}, false, {meta, {4, keys::KeyState::retire, 0, {9}}}});
  add("keys give", keys::Give{round, meta, true, {{NodeId{1}, Bytes(80, 1)}, {NodeId{2}, Bytes(80, 2)}}});
  add("keys held", keys::Held{round, {4}});
  add("keys failed", keys::Failed{round, "disk full"});
  add("keys settle", keys::Settle{round, {1}, {{2}, {3}}});
  add("keys done", keys::Done{round, true});
  add("keys retire", keys::Retire{round, {{5}}, true});
}

void add_configuration(Examples& all) {
  const auto add = [&](const char* name, const reload::Message& message) {
    all[name] = example(message, reload::decode);
  };
  add("reload prepare", reload::Prepare{{NodeId{2}, 5}, {3, 33}, {4, 44}, "totem {}"});
  add("reload vote", reload::Vote{{NodeId{2}, 5}, false, "no such host"});
  add("reload abort", reload::Abort{{NodeId{2}, 5}});
  add("reload adopt", reload::Adopt{{4, 44}, "totem {}"});
  all["reload in force"] = example(reload::InForce{4, 44}, reload::decode_in_force);
  quorum::Options options;
  options.expected_votes = 3;
  options.votes = {{NodeId{1}, 1}, {NodeId{2}, 2}};
  options.version = 4;
  quorum::Info info;
  info.votes = 2;
  info.waiting = true;
  info.options = options;
  info.bases.settled = quorum::configured_basis(options);
  all["quorum info"] = example(info, [](BytesView bytes) {
    const auto read = quorum::decode_info(bytes);
    return read.votes == 0 ? std::nullopt : std::optional(read);
  });
  all["sync note"] = example(
      stack::SyncNote{to_bytes("quorum"), reload::Standpoint{{4, 44}, 2}},
      [](BytesView bytes) { return std::optional(stack::decode_sync_note(bytes)); }, false);
}

void add_arbiter(Examples& all) {
  const arbiter::Proof proof{1, 2, 3};
  const auto add = [&](const char* name, const arbiter::Message& message) {
    all[name] = example(message, arbiter::decode);
  };
  add("arbiter hello", arbiter::Hello{1,
                                      "cluster1",
                                      NodeId{2},
                                      Incarnation{77},
                                      {arbiter::Algorithm::lms, {arbiter::TieBreaker::Kind::node, NodeId{1}}},
                                      proof});
  add("arbiter welcome", arbiter::Welcome{1, 4s, proof});
  add("arbiter refused", arbiter::Refused{"another token"});
  add("arbiter report", arbiter::Report{ring, {NodeId{1}}, {NodeId{1}, NodeId{2}}, 4, true, false, 800ms});
  add("arbiter vote", arbiter::Vote{8, ring, true});
  add("arbiter vote taken", arbiter::VoteTaken{8});
  add("arbiter ping", arbiter::Ping{9});
  add("arbiter pong", arbiter::Pong{9});
}

void add_socket(Examples& all) {
  const ipc::GroupMember one{NodeId{1}, 3}, two{NodeId{2}, 4};
  all["socket group"] = example(ipc::GroupRequest{"resmgr"}, ipc::decode_group_request);
  all["socket multicast"] =
      example(ipc::MulticastRequest{"resmgr", true, 5, as_bytes("text")}, ipc::decode_multicast_request);
  all["socket request"] = example(ipc::NumberedRequest{7, "status"}, ipc::decode_numbered_request);
  all["socket welcome"] =
      example(ipc::Welcome{NodeId{1}, 3, "cluster1", {{NodeId{2}, "nodo2", {"172.31.0.12"}, 1}}}, ipc::decode_welcome);
  all["socket configuration"] =
      example(Configuration{Configuration::Kind::regular, ring, nodes}, ipc::decode_configuration);
  QuorumView view;
  view.quorate = true;
  view.expected_votes = view.total_votes = 3;
  view.ring = ring;
  view.members = nodes;
  view.votes = {1, 1, 1};
  view.reason = "quorate";
  all["socket quorum"] = example(view, ipc::decode_quorum_view);
  all["socket group view"] = example(
      ipc::GroupView{"resmgr", ring, {one, two}, {two}, {{{NodeId{7}, 1}, 3}}, 4, {11, 12}}, ipc::decode_group_view);
  all["socket message"] = example(ipc::GroupMessage{"resmgr", one, true, as_bytes("text")}, ipc::decode_group_message);
  all["socket rejected"] =
      example(ipc::Rejected{"resmgr", 5, {verbatim("too much waits"), ErrorKind::try_again}}, ipc::decode_rejected);
  all["socket answer"] = example(ipc::Answer{7, std::string("{}")}, ipc::decode_answer);
  all["socket refusal"] =
      example(ipc::Answer{7, pass(Error{verbatim("no such report"), ErrorKind::invalid})}, ipc::decode_answer);
  all["socket goodbye"] = example(ipc::Goodbye{"it was stopped"}, ipc::decode_goodbye);
}

Examples examples() {
  Examples all;
  for (const auto add : {add_ring, add_links, add_groups, add_keys, add_configuration, add_arbiter, add_socket})
    add(all);
  return all;
}

std::string hex(BytesView bytes) {
  std::string out;
  for (const auto byte : bytes) out += fmt::format("{:02x}", byte);
  return out;
}

Bytes from_hex(const std::string& text) {
  Bytes out;
  for (std::size_t i = 0; i + 1 < text.size(); i += 2)
    out.push_back(static_cast<std::uint8_t>(std::stoi(text.substr(i, 2), nullptr, 16)));
  return out;
}

/// Returns the messages of release 6fc7e33 by name. Each line of the file has the bytes in hex, followed by the name.
std::map<std::string, Bytes> written_by_release() {
  std::ifstream file(RELEVO_TEST_DATA "/6fc7e33.txt");
  std::map<std::string, Bytes> out;
  std::string bytes, name;
  while (file >> bytes && std::getline(file >> std::ws, name)) out[name] = from_hex(bytes);
  return out;
}

}  // namespace

/// A hidden test case. `test_unit_releases '[write]'` prints the data file for a new release.
TEST_CASE("releases: prints the encoded messages of this build", "[.][write]") {
  for (const auto& [name, message] : examples()) fmt::print("{} {}\n", hex(message.written), name);
}

TEST_CASE("releases: messages of release 6fc7e33 are decoded, and this build encodes them identically", "[releases]") {
  const auto all = examples();
  const auto written = written_by_release();
  CHECK(written.size() == all.size());
  for (const auto& [name, bytes] : written) {
    INFO(name);
    REQUIRE(all.count(name) == 1);
    const auto read = all.at(name).read(bytes);
    REQUIRE(read);
    const auto expected = hex(bytes) + (name == "sync note" ? "0000" : "");  // it has gained the level and the flags
    CHECK(hex(*read) == expected);
    CHECK(hex(all.at(name).written) == expected);
  }
}

TEST_CASE("releases: fields that a newer release appends to a message are ignored", "[releases]") {
  for (const auto& [name, message] : examples()) {
    if (!message.ends) continue;
    INFO(name);
    auto newer = message.written;
    // A report now has two optional flags there. Each is set only by the value 1, and later fields follow them.
    if (name == "arbiter report") newer.resize(newer.size() + 2);
    for (std::uint8_t more = 1; more <= 5; ++more) {
      newer.push_back(more);
      const auto read = message.read(newer);
      REQUIRE(read);
      CHECK(hex(*read) == hex(message.written));
    }
  }
}

TEST_CASE("releases: a node that meets a member of level 0 gets no quorum, leaves and names that member",
          "[releases]") {
  fuzz::World world(7);
  world.insider(1).omits_level = true;
  world.run(2s);
  REQUIRE(world.status().members.size() == 3);
  CHECK_FALSE(world.status().quorum.quorate);
  CHECK(world.leaves_because == msg::membership::unsupported_release("3").text());
}

TEST_CASE("releases: a member of level 0 does not make an established cluster leave", "[releases]") {
  fuzz::World world(3);
  world.run(2s);
  REQUIRE(world.status().quorum.quorate);
  world.insider(1).omits_level = true;
  world.insider(1).restart();
  world.run(10s);
  REQUIRE(world.status().level == 0);
  CHECK(world.status().quorum.quorate);
  CHECK(world.leaves_because.empty());
}

TEST_CASE("releases: a node that cannot decode an ordered message leaves and reports the newer node", "[releases]") {
  const auto told = [](Bytes payload) {
    fuzz::World world(3);
    world.run(2s);
    REQUIRE(world.status().synced);
    CHECK(world.status().level == 1);
    world.insider(1).submit(std::move(payload), groups::Guarantee::safe, world.now);
    world.run(1s);
    return world.leaves_because;
  };
  CHECK(told(groups::encode(groups::ClientMessage{"g", 7, to_bytes("text")})).empty());
  // 200 is an unknown message type of the process group layer.
  CHECK_THAT(told({200, 1, 2, 3}), Catch::StartsWith("node 3 runs a newer release"));
  // Here, 200 is an unknown kind of control message.
  CHECK_THAT(told(groups::encode(groups::Control{{200, 1, 2, 3}})), Catch::StartsWith("node 3 runs a newer release"));
}

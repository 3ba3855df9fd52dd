// Tests the callbacks of libcpg and libquorum that the simulator rarely causes. tests/sim/stack checks the others.
#include <fmt/format.h>

#include <catch2/catch.hpp>

#include "membership/corosync/fragments.hpp"
#include "membership/corosync/group_translator.hpp"
#include "membership/corosync/quorum_translator.hpp"

using namespace relevo;
using namespace relevo::corosync;

namespace {

using Lines = std::vector<std::string>;
using groups::Reason;

constexpr NodeId one(1), two(2), three(3);

QuorumView quorum_of(std::uint64_t ring, bool is_quorate) {
  QuorumView view;
  view.ring = {one, ring};
  view.quorate = is_quorate;
  return view;
}

/// The member of a group on node 1. Each node has one member, whose process ID is 100 plus the node ID.
class Member {
 public:
  Member() {
    change({one, two}, one, Reason::join);
    callbacks();
  }

  void change(const std::vector<NodeId>& nodes, NodeId changed, Reason reason) {
    ipc::GroupView view;
    for (const auto node : nodes) {
      view.members.push_back({node, 1});
      view.pids.push_back(100 + node.value);
    }
    if (reason == Reason::join)
      view.joined.push_back({changed, 1});
    else
      view.left.push_back({{changed, 1}, static_cast<std::uint8_t>(reason)});
    translator_.on_view(view);
  }

  /// Receives the fragment with this number. Each fragment has two bytes of the message.
  void receive(NodeId sender, std::string_view message, std::size_t number) {
    translator_.on_message({"", {sender, 1}, false, fragment_at(as_bytes(message), 2 * number, 2)});
  }

  Lines callbacks() {
    Lines lines;
    while (const auto event = translator_.pop()) {
      if (const auto* message = std::get_if<Message>(&*event))
        lines.push_back(fmt::format("{}: {}", message->from.pid, as_text(message->data)));
      if (const auto* change = std::get_if<GroupChange>(&*event)) {
        for (const auto& left : change->left)
          lines.push_back(fmt::format("{} {}", name(left.reason), left.process.pid));
        for (const auto& joined : change->joined) lines.push_back(fmt::format("join {}", joined.process.pid));
      }
    }
    return lines;
  }

 private:
  GroupTranslator translator_{{one, 1}, false};
};

}  // namespace

TEST_CASE("libcpg delivers a message when its last fragment arrives") {
  Member member;
  member.receive(two, "long", 0);
  member.receive(one, "", 0);
  member.receive(two, "long", 1);
  CHECK(member.callbacks() == Lines{"101: ", "102: long"});
}

TEST_CASE("libcpg delivers a message before the join of a member that has missed its start") {
  Member member;
  member.receive(two, "longer", 0);
  member.change({one, two, three}, three, Reason::join);
  member.receive(three, "hi", 0);
  member.receive(two, "longer", 1);
  CHECK(member.callbacks().empty());
  member.receive(two, "longer", 2);
  CHECK(member.callbacks() == Lines{"102: longer", "join 103", "103: hi"});

  Member newcomer;
  newcomer.receive(two, "longer", 1);
  newcomer.receive(two, "longer", 2);
  newcomer.receive(two, "hi", 0);
  CHECK(newcomer.callbacks() == Lines{"102: hi"});
}

TEST_CASE("libcpg discards the fragments of a sender that departs") {
  Member member;
  member.receive(two, "long", 0);
  member.change({one, two, three}, three, Reason::join);
  member.change({one, three}, two, Reason::node_down);
  member.change({one, two, three}, two, Reason::join);
  member.receive(two, "long", 1);
  CHECK(member.callbacks() == Lines{"join 103", "node_down 102", "join 102"});
}

TEST_CASE("a member that leaves gets its last change although a message is incomplete") {
  Member member;
  member.receive(two, "long", 0);
  member.change({one, two, three}, three, Reason::join);
  member.change({two, three}, one, Reason::leave);
  CHECK(member.callbacks() == Lines{"join 103", "leave 101"});
}

TEST_CASE("libquorum withdraws quorum with the old ring, and lists a restarted node as left and joined") {
  using Kind = Configuration::Kind;
  QuorumTranslator translator;
  translator.set_tracking(true);
  translator.report_current();
  translator.on_configuration({Kind::regular, {one, 8}, {one, two}});
  translator.on_quorum(quorum_of(4, true));  // The program has connected during a sync.
  CHECK_FALSE(translator.has_event());
  translator.on_quorum(quorum_of(8, true));
  translator.on_quorum(quorum_of(8, true));
  translator.on_configuration({Kind::transitional, {one, 8}, {one}});
  translator.on_quorum(quorum_of(8, false));
  translator.on_configuration({Kind::regular, {one, 12}, {one, three}});  // The sync of this ring does not complete.
  translator.on_configuration({Kind::transitional, {one, 12}, {one}});
  translator.on_configuration({Kind::regular, {one, 16}, {one, two}});
  translator.on_quorum(quorum_of(16, true));
  std::vector<QuorumEvent> events;
  while (auto event = translator.pop()) events.push_back(std::move(*event));
  CHECK(events == std::vector<QuorumEvent>{
                      NodeList{{one, 8}, {one, two}, {}, {}}, QuorumState{true, {one, 8}, {one, two}},
                      QuorumState{false, {one, 8}, {one, two}}, NodeList{{one, 16}, {one, two}, {two}, {two}},
                      QuorumState{true, {one, 16}, {one, two}}});
}

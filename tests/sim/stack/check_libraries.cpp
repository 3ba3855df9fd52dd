// Runs the translators of libcpg and libquorum for every client, and checks the callbacks that DLM relies on.
#include <algorithm>

#include "membership/client/convert.hpp"
#include "membership/corosync/fragments.hpp"
#include "tests/sim/stack/checker.hpp"

namespace relevo::sim {
namespace {

/// Small, so that most of the long messages have several fragments.
constexpr std::size_t fragment_size = 4096;

}  // namespace

LibraryChecker::Program::Program(ipc::GroupMember self) : cpg(self, false) { quorum.set_tracking(true); }

void LibraryChecker::on_event(std::uint32_t node, std::uint32_t boot, const stack::ClientEvent& event, Instant now) {
  now_ = now;
  for (const auto client : event.clients) {
    const Who who{node, boot, client};
    if (gone_.contains(who)) continue;  // The event has waited for the disk.
    translate(who, programs_.try_emplace(who, ipc::GroupMember{NodeId(node), client}).first->second, event.body);
  }
  if (!event.all) return;
  for (auto next = programs_.lower_bound({node, boot, 0}); next != programs_.lower_bound({node, boot + 1, 0}); ++next)
    translate(next->first, next->second, event.body);
}

void LibraryChecker::gone(const Who& who) {
  programs_.erase(who);
  gone_.insert(who);
}

void LibraryChecker::translate(const Who& who, Program& program, const stack::EventBody& body) {
  who_ = fmt::format("client {} of node {}", std::get<2>(who), std::get<0>(who));
  if (const auto* configuration = std::get_if<Configuration>(&body)) {
    program.cpg.on_configuration(*configuration);
    program.quorum.on_configuration(*configuration);
  } else if (const auto* quorum = std::get_if<QuorumView>(&body)) {
    program.cpg.on_quorum(*quorum);
    program.quorum.on_quorum(*quorum);
  } else if (const auto* view = std::get_if<groups::GroupView>(&body)) {
    if (plant_ == Plant::no_unchanged_view && view->joined.empty() && view->left.empty()) return;
    auto converted = membership::to_ipc(*view);
    std::ranges::transform(converted.members, converted.pids.begin(), &ipc::GroupMember::client);
    program.cpg.on_view(converted);
  } else if (const auto* message = std::get_if<groups::GroupMessage>(&body)) {
    auto converted = membership::to_ipc(*message);
    for (std::size_t offset = 0; offset < message->payload.size(); offset += fragment_size) {
      const auto fragment = corosync::fragment_at(message->payload, offset, fragment_size);
      converted.payload = fragment;
      program.cpg.on_message(converted);
    }
    const corosync::Message whole{message->group, {message->from.node, message->from.client}, message->payload};
    expect(program.cpg.pop() == corosync::GroupEvent(whole), "a message was not delivered as it was sent");
    expect(std::ranges::binary_search(program.members, whole.from), "a message came from outside the group");
  }
  while (const auto event = program.quorum.pop()) std::visit([&](const auto& value) { check(program, value); }, *event);
  while (const auto event = program.cpg.pop()) std::visit([&](const auto& value) { check(program, value); }, *event);
}

void LibraryChecker::expect(bool holds, std::string_view problem) {
  if (!holds) judge_.broken(now_, "libraries: {}: {}", who_, problem);
}

void LibraryChecker::check(Program& /*program*/, const corosync::Message& /*message*/) {
  expect(false, "a message was delivered twice");
}

void LibraryChecker::check(Program& program, const corosync::GroupChange& change) {
  expect(!change.left.empty() || !change.joined.empty(), "the group has not changed");
  std::set members(program.members.begin(), program.members.end());
  for (const auto& [process, reason] : change.left) {
    expect(members.erase(process) == 1, "a departure names no member");
    if (reason == groups::Reason::node_down) program.failed_nodes.insert(process.node);
  }
  for (const auto& [process, reason] : change.joined) {
    expect(members.insert(process).second, "a member has joined twice");
    program.awaits_ring = program.awaits_ring || reason == groups::Reason::node_up;
  }
  expect(program.members.empty() || std::ranges::equal(members, change.members), "the members do not match the change");
  program.members = change.members;
  program.awaits_ring = program.awaits_ring || !program.failed_nodes.empty();
}

void LibraryChecker::check(Program& program, const corosync::RingChange& change) {
  expect(change.ring == program.quorum_ring, "libcpg and libquorum report different rings");
  program.cpg_ring = change.ring;
  program.awaits_ring = false;
}

void LibraryChecker::check(Program& program, const corosync::NodeList& list) {
  expect(program.cpg_ring == program.quorum_ring, "libcpg has skipped a ring");
  expect(list.ring != program.listed_ring, "a ring was reported twice");
  expect(program.quorum_ring == program.listed_ring, "a node list had no quorum callback");
  for (const auto node : list.left) expect(program.nodes.erase(node) == 1, "a node has left that was no member");
  for (const auto node : list.joined) expect(program.nodes.insert(node).second, "a node has joined twice");
  expect(std::ranges::equal(program.nodes, list.members), "the nodes do not match the change");
  // DLM resets its connection to a node only if libquorum reports that the node has left.
  for (const auto node : std::exchange(program.failed_nodes, {}))
    expect(!program.nodes.contains(node) || std::ranges::count(list.joined, node) == 1, "a failed node has stayed");
  // libcpg does not report the ring that it finds when it connects.
  if (program.listed_ring == RingId{}) program.cpg_ring = list.ring;
  program.listed_ring = list.ring;
}

void LibraryChecker::check(Program& program, const corosync::QuorumState& state) {
  expect(state.ring == program.listed_ring, "a quorum callback came before its node list");
  program.quorum_ring = state.ring;
}

void LibraryChecker::finish() {
  for (const auto& [who, program] : programs_) {
    const auto [node, boot, client] = who;
    if (!world_.is_running(node) || world_.boot(node) != boot) continue;
    who_ = fmt::format("client {} of node {}", client, node);
    expect(!program.awaits_ring && program.cpg_ring == program.quorum_ring, "DLM would wait forever for a ring");
  }
}

}  // namespace relevo::sim

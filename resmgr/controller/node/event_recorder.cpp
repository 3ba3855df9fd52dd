// Computes the hashes of ordered inputs, and records the notes of a step as events.
#include "resmgr/controller/node/event_recorder.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/message/codes/event.hpp"
#include "resmgr/controller/replica/digest.hpp"

namespace relevo::controller {

std::optional<std::uint64_t> EventRecorder::event_id_of(const Input& input, const Replica& replica) {
  // All members receive these inputs with the same content, so they compute the same hash. Earlier releases
  // compute it too, so it must never include text that this node renders.
  if (const auto* message = std::get_if<groups::GroupMessage>(&input)) {
    const auto& from = message->from;
    const auto source = fmt::format("{} {} {}", to_string(replica.ring().ring), from.node, from.client);
    return fingerprint(as_text(message->payload), fingerprint(source));
  }
  if (const auto* view = std::get_if<groups::GroupView>(&input)) {
    auto text = to_string(view->ring);
    for (const auto& departure : view->left)
      text += fmt::format(" {} {}", departure.member.node, departure.member.client);
    return fingerprint(text);
  }
  if (const auto* ring = std::get_if<Configuration>(&input)) return fingerprint(to_string(ring->ring));
  if (const auto* quorum = std::get_if<QuorumView>(&input)) {
    // An arbiter may grant and withdraw its vote several times in one ring, so the changes are counted.
    if (quorum->ring != replica.quorum().ring) quorum_changes_ = 0;
    if (quorum->quorate != replica.quorum().quorate) ++quorum_changes_;
    return fingerprint(fmt::format("{} {}", to_string(quorum->ring), quorum_changes_));
  }
  return std::nullopt;
}

void EventRecorder::record(std::optional<std::uint64_t> event_id, bool is_cluster_wide, const Replica& replica,
                           Turn& turn) const {
  for (; turn.recorded_notes < turn.out.notes.size(); ++turn.recorded_notes) {
    const auto& note = turn.out.notes[turn.recorded_notes];
    if (note.level < Level::notice) continue;
    // A partition without quorum reports the other nodes as lost, which is only its own view. Its events are therefore
    // not marked as true for the whole cluster. With no-quorum-policy=ignore, this applies only to the loss of quorum.
    const bool is_local_view =
        !replica.quorum().quorate && (!replica.ignores_quorum() || note.message.is(msg::event::quorum_lost));
    // An event without an ordered cause gets a mark that no other node computes.
    const auto local_key = fmt::format("{} {}", instance_, turn.now.time_since_epoch().count());
    auto& event = turn.out.told.emplace_back(std::exchange(turn.next_event, {}));
    event.message = note.message;
    event.mark = fmt::format("{:016x}", event_id.value_or(fingerprint(local_key)));
    event.by_all = is_cluster_wide && !is_local_view;
  }
}

}  // namespace relevo::controller

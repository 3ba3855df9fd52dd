// What is said of a step, for the journals: all hosts write it down, and have to recognise what another one wrote of
// the same. So it bears the name of the input that it follows from.
#include "resmgr/controller/digest.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {

std::optional<std::uint64_t> Controller::Impl::ordered_mark(const Input& input) {
  if (const auto* message = std::get_if<groups::GroupMessage>(&input)) {
    const auto& from = message->from;
    const auto place = fmt::format("{} {} {}", to_string(replica.ring().ring), from.node, from.client);
    return fingerprint(as_text(message->payload), fingerprint(place));
  }
  if (const auto* view = std::get_if<groups::GroupView>(&input)) {
    auto text = to_string(view->ring);
    for (const auto& departure : view->left)
      text += fmt::format(" {} {}", departure.member.node, departure.member.client);
    return fingerprint(text);
  }
  if (const auto* ring = std::get_if<Configuration>(&input)) return fingerprint(to_string(ring->ring));
  if (const auto* quorum = std::get_if<QuorumView>(&input)) {
    // An arbiter may give and take its vote more than once.
    if (quorum->ring != replica.quorum().ring) quorum_turns = 0;
    if (quorum->quorate != replica.quorum().quorate) ++quorum_turns;
    return fingerprint(fmt::format("{} {}", to_string(quorum->ring), quorum_turns));
  }
  return std::nullopt;
}

void Controller::Impl::tell(std::optional<std::uint64_t> mark, bool for_all, Turn& turn) const {
  for (; turn.looked_at < turn.out.notes.size(); ++turn.looked_at) {
    const auto& note = turn.out.notes[turn.looked_at];
    if (note.level < Level::notice) continue;
    // Who is cut off takes the others for lost.
    const bool is_part =
        !replica.quorum().quorate && (!replica.ignores_quorum() || note.text.starts_with("quorum lost"));
    const auto own = fmt::format("{} {}", instance, turn.now.time_since_epoch().count());
    auto& told = turn.out.told.emplace_back(std::exchange(turn.ended, {}));
    told.text = note.text;
    told.mark = fmt::format("{:016x}", mark.value_or(fingerprint(own)));
    told.by_all = for_all && !is_part;
  }
}

}  // namespace relevo::controller

// Decides which callbacks of libquorum an event causes.
#include "membership/corosync/quorum_translator.hpp"

#include <utility>

namespace relevo::corosync {

void QuorumTranslator::on_quorum(const QuorumView& view) {
  const bool was_quorate = rings_.is_quorate();
  const bool is_new_ring = rings_.on_quorum(view);
  const auto& ring = rings_.ring();
  if (!ring) return;
  if (owes_current_) return report_current();
  if (!is_tracking_) return;
  // DLM neither fences nor recovers until libquorum and libcpg have reported the same ring, so each ring is reported.
  if (is_new_ring) events_.emplace_back(*ring);
  if (is_new_ring || was_quorate != is_quorate())
    events_.emplace_back(QuorumState{is_quorate(), ring->ring, ring->members});
}

void QuorumTranslator::report_current() {
  const auto& ring = rings_.ring();
  owes_current_ = !ring;
  if (!ring) return;
  events_.emplace_back(NodeList{ring->ring, ring->members, {}, {}});
  events_.emplace_back(QuorumState{is_quorate(), ring->ring, ring->members});
}

std::optional<QuorumEvent> QuorumTranslator::pop() {
  if (events_.empty()) return std::nullopt;
  std::optional event = std::move(events_.front());
  events_.pop_front();
  return event;
}

}  // namespace relevo::corosync

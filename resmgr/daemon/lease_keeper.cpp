// A lost address becomes an input of the controller, so the handlers run only after the current step has ended.
#include "resmgr/daemon/lease_keeper.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/net/address_removals.hpp"

namespace relevo::resmgr {
namespace {

/// Returns the descriptor, or -1. Without it, the keeper sees a removal in its next round.
int open_removals(io::Loop& loop, std::optional<io::Readable>& readable) {
  io::Fd socket(net::open_address_removals());
  return socket.valid() ? readable.emplace(loop, std::move(socket)).fd() : -1;
}

}  // namespace

LeaseKeeper::LeaseKeeper(io::Loop& loop, const std::string& record_dir, lease::KeeperOptions options,
                         lease::GuardProcess* guard)
    : node_(record_dir, open_removals(loop, removals_)),
      keeper_(node_, guard, options),
      alarm_(loop,
             [this] {
               deadline_.reset();
               (*this)->on_deadline();
             }),
      delivery_(loop) {
  wait_for_removals();
}

void LeaseKeeper::wait_for_removals() {
  if (!removals_) return;
  removals_->wait([this] {
    (*this)->on_removals();
    wait_for_removals();
  });
}

void LeaseKeeper::perform() {
  if (const auto deadline = keeper_.next_deadline(); std::exchange(deadline_, deadline) != deadline)
    deadline ? alarm_.set(*deadline) : alarm_.clear();
  auto findings = keeper_.take_findings();
  if (handlers.on_note) std::ranges::for_each(findings.notes, handlers.on_note);
  if (findings.lost.empty() && findings.stranded.empty()) return;
  std::ranges::move(findings.lost, std::back_inserter(waiting_.lost));
  std::ranges::move(findings.stranded, std::back_inserter(waiting_.stranded));
  delivery_.after(0s, [this] {
    const auto due = std::exchange(waiting_, {});
    if (handlers.on_lost)
      for (const auto& [resource, reason] : due.lost) handlers.on_lost(resource, reason);
    if (handlers.on_stranded) std::ranges::for_each(due.stranded, handlers.on_stranded);
  });
}

}  // namespace relevo::resmgr

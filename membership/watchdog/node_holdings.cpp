// The rules by which resources and lockspaces share one permission.
#include "membership/watchdog/node_holdings.hpp"

namespace relevo::watchdog {

void NodeHoldings::set_resources(Holdings resources) {
  resources_ = resources;
  share_permission();
}

void NodeHoldings::set_lockspaces(bool exist) {
  if (!exist)
    lockspaces_ = Lockspaces::none;
  else if (lockspaces_ == Lockspaces::none)
    lockspaces_ = Lockspaces::wanted;
  share_permission();
}

// A node that already holds something feeds its watchdog only with proof, so it needs no second permission.
void NodeHoldings::share_permission() {
  if (lockspaces_wait() && (resources_ == Holdings::active || resources_ == Holdings::unmanaged))
    lockspaces_ = Lockspaces::held;
  if (resources_ == Holdings::wanted && lockspaces_ == Lockspaces::held) resources_ = Holdings::active;
}

void NodeHoldings::on_confirmed() {
  if (lockspaces_wait()) lockspaces_ = Lockspaces::held;
  if (resources_ == Holdings::wanted) resources_ = Holdings::active;
}

void NodeHoldings::on_disabled() {
  on_confirmed();
  resources_.reset();
}

// A probe can find an active resource before the watchdog is armed, while the promise of the previous boot still binds.
bool NodeHoldings::admits_lockspaces(Mode mode) const {
  return !has_lockspaces() || (!lockspaces_wait() && mode != Mode::starting && mode != Mode::failed);
}

std::optional<Holdings> NodeHoldings::combined() const {
  if (resources_ != Holdings::nothing || lockspaces_ == Lockspaces::none) return resources_;
  return lockspaces_wait() ? Holdings::wanted : Holdings::active;
}

}  // namespace relevo::watchdog

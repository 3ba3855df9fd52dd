// What the daemon does only for Corosync's libraries.
#include <algorithm>
#include <iterator>

#include "common/ipc/library_report.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/daemon.hpp"
#include "membership/watchdog/host/service.hpp"

namespace relevo::membership {

std::string Daemon::library_report() const {
  ipc::LibraryReport report;
  const auto exists = [](const Address& address) { return address.family != Address::Family::none; };
  for (const auto& [node, addresses] : setup_.addresses)
    std::ranges::copy_if(addresses, std::back_inserter(report.addresses[node]), exists);
  report.arrivals = joins_.arrivals(loop_.now());
  for (const auto& [group, members] : stack_->groups())
    for (const auto& [member, pid] : members) report.processes.push_back({group, member.node, pid});
  const auto status = stack_->status();
  report.members = status.members;
  for (const auto& peer : status.peers) report.incarnations[peer.node] = peer.incarnation.value;
  report.grace = setup_.config.totem.failure_grace.after_detection;
  return std::string(as_text(ipc::encode(report)));
}

// The kernel creates a lockspace before dlm_controld joins its group, and grants no lock until that join is delivered.
bool Daemon::refuse_unprotected_lockspace(const stack::Input& input) {
  const auto* join = std::get_if<stack::ClientJoin>(&input);
  if (join == nullptr || join->group != groups::libcpg_group || !watchdog_ || watchdog_->protect_lockspaces())
    return false;
  const Error error{msg::membership::lockspace_waits_for_watchdog(), ErrorKind::no_quorum};
  sessions_->deliver({false, {join->client}, stack::Rejected{join->group, 0, error}});
  return true;
}

}  // namespace relevo::membership

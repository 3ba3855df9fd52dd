// Revoking a ticket in a partition that may not change the CIB.
//
// booth revokes a ticket when its lease ends, because another site may then take it. A site that has lost quorum
// must accept that: otherwise it would start the ticket's resources again when quorum returns.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::controller {

/// A ticket's `ticket_state` element before and after it was revoked or put in standby.
struct TicketRevocation {
  std::string before, after;
};
/// Revocations by ticket name.
using TicketRevocations = std::map<std::string, TicketRevocation>;

/// Returns the tickets that the change revokes or puts in standby. Returns none if it changes anything else.
[[nodiscard]] TicketRevocations revoked_tickets(const cib::Document& cib, const cib::Change& change);

/// Returns the operations that repeat the revocations which `cib` has lost in a merge of partitions.
///
/// A ticket that differs from its earlier state was written in the other partition, and is left alone.
[[nodiscard]] std::vector<cib::Operation> lost_revocations(const cib::Document& cib, const TicketRevocations& made);

}  // namespace relevo::controller

// Recognizes changes that only revoke tickets, and finds the revocations that a merge of partitions has undone.
#include "resmgr/controller/replica/ticket_revocations.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::controller {
namespace {

pugi::xml_node ticket_states(const cib::Document& cib) { return cib.section("status").child("tickets"); }

std::string ticket_text(const cib::Document& cib, std::string_view id) {
  const auto ticket = xml::child(ticket_states(cib), "ticket_state", id);
  return ticket ? xml::print(ticket, xml::Style::compact) : std::string();
}

std::string status_without_tickets(const cib::Document& cib) {
  std::string text;
  for (const auto& child : cib.section("status").children())
    if (child != ticket_states(cib)) text += xml::print(child, xml::Style::compact);
  return text;
}

}  // namespace

TicketRevocations revoked_tickets(const cib::Document& cib, const cib::Change& change) {
  // A revocation only withdraws permission to run resources, so it is safe without quorum. The change is applied to a
  // copy and compared, so that no other modification can be accepted with it.
  const auto applied = cib::apply(cib, change);
  if (!applied || applied->configuration_changed) return {};
  const auto& changed = applied->document;
  if (status_without_tickets(changed) != status_without_tickets(cib)) return {};
  // Deleting a ticket's state does not count as a revocation.
  for (const auto& ticket : ticket_states(cib).children("ticket_state"))
    if (ticket_text(changed, xml::attribute_or(ticket, "id")).empty()) return {};
  TicketRevocations revoked, already_revoked;
  for (const auto& ticket : ticket_states(changed).children("ticket_state")) {
    const std::string id(xml::attribute_or(ticket, "id"));
    const TicketRevocation states{ticket_text(cib, id), ticket_text(changed, id)};
    const auto is_set = [](const pugi::xml_node& state, const char* name) {
      return parse_bool(xml::attribute_or(state, name)).value_or(false);
    };
    const bool was_granted = is_set(xml::child(ticket_states(cib), "ticket_state", id), "granted");
    // Standby counts only for a ticket that was already granted. Otherwise the change would be a grant without quorum.
    const bool is_restricted = !is_set(ticket, "granted") || (was_granted && is_set(ticket, "standby"));
    if (states.before != states.after && !is_restricted) return {};
    if (is_restricted) (states.before == states.after ? already_revoked : revoked).emplace(id, states);
  }
  // A repeated revocation changes nothing, and must succeed too.
  const bool names_tickets = std::ranges::any_of(change.operations, [](const cib::Operation& operation) {
    return operation.xml.find("<ticket_state") != std::string::npos;
  });
  return revoked.empty() && names_tickets ? already_revoked : revoked;
}

std::vector<cib::Operation> lost_revocations(const cib::Document& cib, const TicketRevocations& made) {
  std::vector<cib::Operation> operations;
  for (const auto& [id, states] : made)
    if (states.before != states.after && ticket_text(cib, id) == states.before)
      operations.push_back({cib::Verb::modify, "status", "<tickets>" + states.after + "</tickets>", true});
  return operations;
}

}  // namespace relevo::controller

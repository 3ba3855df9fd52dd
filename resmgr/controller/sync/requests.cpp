// Bookkeeping of pending commands.
#include "resmgr/controller/sync/requests.hpp"

#include <algorithm>
#include <limits>

#include "common/message/codes/controller.hpp"

namespace relevo::controller {
namespace {

constexpr auto no_id = std::numeric_limits<std::uint64_t>::max();

bool is_change(const Command& command) { return std::holds_alternative<cib::Change>(command.what); }
bool is_attribute_write(const Command& command) { return std::holds_alternative<AttributeRequest>(command.what); }

bool writes_attribute_of(const Command& command, const std::string& node) {
  return is_attribute_write(command) && std::get<AttributeRequest>(command.what).node == node;
}

}  // namespace

Error in_doubt(const UserMessage& why) { return {msg::controller::change_in_doubt(why), ErrorKind::timeout}; }

void PendingCommands::add(ConnectionId connection, std::uint64_t request, Command command, Instant now, Duration limit,
                          bool needs_votes) {
  command.id = 0;
  pending_.push_back({connection, request, std::move(command), false, std::nullopt, now + limit, needs_votes, 0, now});
}

std::vector<const PendingCommands::Pending*> PendingCommands::waiting_changes() const {
  std::vector<const Pending*> changes;
  for (const auto& pending : pending_)
    if (!pending.sent && is_change(pending.command) && pending.needs_votes) changes.push_back(&pending);
  return changes;
}

bool PendingCommands::has_changes() const {
  return std::ranges::any_of(pending_, [](const Pending& pending) { return is_change(pending.command) && pending.needs_votes; });
}

void PendingCommands::hold_if(const std::function<bool(const cib::Change&)>& needs_all_rights) {
  // A change with an ID is not held, because it would block every later command.
  for (auto& pending : pending_)
    if (!pending.was_sent() && !pending.is_held && is_change(pending.command))
      pending.is_held = needs_all_rights(std::get<cib::Change>(pending.command.what));
}

std::vector<Reply> PendingCommands::refuse_held(const Error& error) {
  return take([](const Pending& p) { return p.is_held && !p.was_sent(); }, [&](const Pending&) { return error; });
}

std::vector<Command> PendingCommands::take_unsent(bool with_changes, bool with_held) {
  // Whoever has applied an id takes all smaller ones for applied, too: what has one goes first, in their order.
  std::stable_sort(pending_.begin(), pending_.end(), [](const auto& a, const auto& b) {
    return (a.command.id != 0 ? a.command.id : no_id) < (b.command.id != 0 ? b.command.id : no_id);
  });
  std::vector<Command> commands;
  for (auto& pending : pending_) {
    if (pending.sent) continue;
    const bool waits = !(pending.is_held ? with_held : with_changes) && is_change(pending.command) && pending.needs_votes;
    if (waits && pending.was_sent()) break;
    if (waits) continue;
    if (!pending.was_sent()) pending.command.id = ++last_id_;
    pending.sent = true;
    ++pending.times_sent;
    commands.push_back(pending.command);
  }
  return commands;
}

void PendingCommands::resend_all() {
  // An applied one is sent again too: if the new state holds it, it is recognised and only waits for the disks.
  for (auto& pending : pending_) {
    pending.sent = false;
    pending.applied.reset();
  }
}

void PendingCommands::hold_back(Pending& refused) {
  refused.sent = false;
  // The only copy was delivered after the other node had left, so no replica has applied it. Without an ID, it does not
  // block later commands, such as the confirmation of a fence.
  if (refused.times_sent > 1) return;
  refused.command.id = 0;
  refused.times_sent = 0;
}

void PendingCommands::extend_changes(Instant deadline) {
  // The tools give up after ten minutes, and a change must not be applied after that.
  constexpr auto longest_wait = std::chrono::minutes(9);
  for (auto& pending : pending_)
    if (is_change(pending.command))
      pending.deadline = std::max(pending.deadline, std::min(deadline, pending.submitted + longest_wait));
}

std::optional<Instant> PendingCommands::oldest_attribute_write(const std::string& node, ConnectionId except) const {
  std::optional<Instant> oldest;
  for (const auto& pending : pending_)
    if (pending.connection != except && writes_attribute_of(pending.command, node))
      oldest = std::min(oldest.value_or(Instant::max()), pending.submitted);
  return oldest;
}

std::vector<PendingCommands::Pending> PendingCommands::hand_over_attribute_writes(const std::string& node, ConnectionId owner) {
  std::vector<Pending> writes;
  for (auto& pending : pending_) {
    if (pending.connection == owner || !writes_attribute_of(pending.command, node)) continue;
    writes.push_back(pending);
    pending.connection = owner;
  }
  return writes;
}

PendingCommands::Pending* PendingCommands::find(std::uint64_t id) {
  const auto found = std::find_if(pending_.begin(), pending_.end(), [id](const auto& p) { return p.command.id == id; });
  return found == pending_.end() ? nullptr : &*found;
}

std::optional<Reply> PendingCommands::finish(std::uint64_t id, Answer answer) {
  auto replies =
      take([id](const Pending& p) { return p.command.id == id; }, [&](const Pending&) { return std::move(answer); });
  return replies.empty() ? std::nullopt : std::optional(std::move(replies.front()));
}

void PendingCommands::client_gone(ConnectionId connection) {
  // What was sent cannot be called back; what was not is dropped.
  std::erase_if(pending_, [&](const auto& pending) { return pending.connection == connection; });
}

std::vector<Reply> PendingCommands::stored_everywhere(const cib::Version& lowest) {
  return take([&](const Pending& p) { return p.applied && *p.applied <= lowest; },
              [](const Pending& p) { return *p.applied; });
}

std::vector<Reply> PendingCommands::answer_applied(const Error& error) {
  return take([](const Pending& p) { return p.applied.has_value(); }, [&](const Pending&) { return error; });
}

std::vector<Reply> PendingCommands::expire(Instant now) {
  return take([now](const Pending& p) { return p.deadline <= now; },
              [](const Pending& p) {
    if (p.was_sent()) return Error{msg::controller::change_unconfirmed(), ErrorKind::timeout};
    return Error{msg::controller::membership_changing(), ErrorKind::try_again};
              });
}

std::vector<Reply> PendingCommands::refuse_changes(const Error& error) {
  return take([](const Pending& p) { return !p.sent && is_change(p.command) && p.needs_votes; },
              [&](const Pending& p) { return p.was_sent() ? in_doubt(error.reason) : error; });
}

std::vector<Reply> PendingCommands::refuse_unsent(const Error& error) {
  return take([](const Pending& p) { return !p.sent; },
              [&](const Pending& p) { return p.was_sent() ? in_doubt(error.reason) : error; });
}

std::vector<PendingCommands::Pending> PendingCommands::take_attribute_writes(const std::string& node) {
  std::vector<Pending> taken;
  std::erase_if(pending_, [&](const Pending& pending) {
    if (!writes_attribute_of(pending.command, node)) return false;
    taken.push_back(pending);
    return true;
  });
  return taken;
}

std::vector<Reply> PendingCommands::refuse_attribute_writes(const Error& error) {
  return take([](const Pending& p) { return is_attribute_write(p.command); },
              [&](const Pending& p) { return p.was_sent() ? in_doubt(error.reason) : error; });
}

bool PendingCommands::has_attribute_write(ConnectionId connection) const {
  return std::any_of(pending_.begin(), pending_.end(),
                     [&](const Pending& p) { return p.connection == connection && is_attribute_write(p.command); });
}

std::optional<Instant> PendingCommands::next_deadline() const {
  std::optional<Instant> next;
  for (const auto& pending : pending_)
    if (!next || pending.deadline < *next) next = pending.deadline;
  return next;
}

}  // namespace relevo::controller

// Sends messages to the other members, queues the configuration for the disk, and acknowledges changes once they are
// stored.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {

void Controller::Impl::send(const Message& message, Turn& turn, groups::Guarantee guarantee) {
  // Until a sync has ended, the levels of the members are unknown.
  const auto level = synced ? replica.level() : std::uint8_t{0};
  for (auto& piece : to_pieces(encode(message, level), is_optional(message)))
    turn.out.multicasts.push_back({guarantee, std::move(piece)});
}

void Controller::Impl::configuration_changed() {
  Persist write;
  write.cib = replica.disk_text();
  write.lineage = replica.lineage();
  write.trail = replica.trail().text();
  write.proven = was_proven || replica.is_proven(self);
  disks.changed(replica.cib().version(), std::move(write));
}

void Controller::Impl::confirm_stored(Turn& turn) {
  // A partition that accepts only attributes acknowledges such a write when all its members have stored it. The write
  // may be lost in a later merge, but the agent that made it cannot wait.
  std::erase_if(attribute_writes, [&](std::uint64_t id) {
    const auto* pending = commands.find(id);
    if (pending == nullptr || !replica.takes_only_attributes()) return true;
    const auto stored = synced ? disks.lowest(replica.seniority()) : std::nullopt;
    if (!stored || !pending->applied || *stored < *pending->applied) return false;
    if (auto done = commands.finish(id, *pending->applied)) turn.out.replies.push_back(std::move(*done));
    return true;
  });
  // Nothing else is acknowledged without the right to change. Another partition may have that right, and its
  // configuration would replace this one.
  if (!synced || !replica.may_change()) return;
  // A member with a failed disk is not waited for. That is safe as long as the other members have the votes that a
  // change needs, because every later majority then includes a node that has stored the change.
  auto writers = replica.seniority();
  std::erase_if(writers, [this](const auto& m) { return replica.disk_trouble(m.node).has_value(); });
  if (!replica.is_enough(writers)) {
    const auto why = msg::controller::change_not_stored(join_messages(cib::notices(replica.cib()), "; "));
    for (auto& answered : commands.answer_applied({why, ErrorKind::timeout}))
      turn.out.replies.push_back(std::move(answered));
    return;
  }
  const auto lowest = disks.lowest(writers);
  if (!lowest) return;
  for (auto& answered : commands.stored_everywhere(*lowest)) turn.out.replies.push_back(std::move(answered));
}

void Controller::Impl::publish_disk_error(Turn& turn) {
  // A disk failure is published as a transient attribute, so that all members stop waiting for this node's OnDisk.
  if (!synced) return;
  const auto disk_error = disks.trouble(turn.now);
  if (!trouble_told) trouble_told = replica.disk_trouble(self).value_or("");
  const auto value = disk_error.text();
  if (value == *trouble_told) return;
  trouble_told = value;
  if (disk_error.empty())
    turn.say(Level::notice, msg::event::disk_recovered());
  else
    turn.say(Level::error, msg::event::disk_failed(disk_error));
  AttributeRequest notice{name, std::string(cib::disk_notice), std::nullopt};
  if (!disk_error.empty()) notice.value = value;
  commands.add(nobody, 0, Command{instance, 0, std::move(notice)}, turn.now + settings.request_limit);
}

}  // namespace relevo::controller

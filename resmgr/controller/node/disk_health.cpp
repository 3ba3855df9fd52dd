// Publishes this node's disk error as a transient attribute.
#include "resmgr/controller/node/disk_health.hpp"

#include "common/message/codes/event.hpp"
#include "resmgr/cib/notices.hpp"

namespace relevo::controller {

std::optional<AttributeRequest> DiskHealth::take_notice(const Disks& disks, const NodeView& node, Turn& turn) {
  const auto disk_error = disks.trouble(turn.now);
  if (!published_error_) published_error_ = node.replica.disk_trouble(node.id()).value_or("");
  const auto value = disk_error.text();
  if (value == *published_error_) return std::nullopt;
  published_error_ = value;
  if (disk_error.empty())
    turn.say(Level::notice, msg::event::disk_recovered());
  else
    turn.say(Level::error, msg::event::disk_failed(disk_error));
  AttributeRequest notice{node.name(), std::string(cib::disk_notice), std::nullopt};
  if (!disk_error.empty()) notice.value = value;
  return notice;
}

}  // namespace relevo::controller

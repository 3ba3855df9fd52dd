// A cluster update needs rules of its own, because it continues after a reboot of its coordinator.
#include "resmgr/status/unfinished_commands.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/message/codes/temporary.hpp"
#include "common/message/codes/update.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/status/update_progress.hpp"
#include "resmgr/temporary/notices.hpp"

namespace relevo::status {
namespace {

using temporary::Fate;

bool is_in_membership(const cib::Document& document, const char* node) {
  return cib::read_membership(document.section("status").find_child_by_attribute("node_state", "uname", node))
      .is_member;
}

/// Returns whether the coordinator, which `holding` names, is no longer at work and will not continue by itself.
bool has_update_stopped(const temporary::Holding& holding, const std::optional<UpdateProgress>& progress,
                        WallTime now) {
  if (holding.fate == Fate::running) return false;
  if (!progress || !progress->is_running(now)) return true;
  // relevo-hostd starts the coordinator again after a boot, and the update itself reboots that node once.
  return holding.fate != Fate::rebooted && (holding.fate != Fate::absent || !progress->coordinator.empty());
}

}  // namespace

std::vector<UserMessage> unfinished_commands(const cib::Document& document, const resmgr::Snapshot& snapshot,
                                             const std::vector<temporary::Holding>& holdings, WallTime now) {
  std::vector<UserMessage> warnings;
  const auto progress = read_update_progress(snapshot);
  bool is_updating = progress && progress->is_running(now) &&
                     (progress->coordinator.empty() || is_in_membership(document, progress->coordinator.c_str()));
  const auto nodes = document.section("nodes").children("node");
  const bool can_resume = progress && std::all_of(nodes.begin(), nodes.end(), [&](const pugi::xml_node& node) {
                            return is_in_membership(document, node.attribute("uname").value());
                          });
  for (const auto& holding : holdings) {
    const bool is_update = holding.purpose == temporary::Purpose::cluster_update;
    if (is_update ? !has_update_stopped(holding, progress, now) : holding.fate == Fate::running) continue;
    is_updating = is_updating && !is_update;
    warnings.push_back(temporary::status_warning(
        holding, is_update && can_resume ? "relevo cluster update --resume" : temporary::revert_command(holding)));
  }
  if (progress)
    warnings.insert(warnings.begin(), (is_updating ? msg::update::notice_running : msg::update::notice_stopped)(
                                          progress->updated, progress->nodes));
  // The migration sets maintenance mode under Pacemaker too, so its own property is the record.
  if (cib::property(document, "relevo-migrate") && cib::bool_option(document, "maintenance-mode"))
    warnings.push_back(msg::temporary::migration_unfinished());
  return warnings;
}

}  // namespace relevo::status

// Reads failed starts and stops from the operation history.
#include "resmgr/procedure/failed_action.hpp"

#include "common/message/codes/general.hpp"
#include "common/message/codes/procedure.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::procedure {

UserMessage failed_action(const cib::Document& document, const std::string& resource, std::string_view action) {
  const auto element = edit::find_resource(document, resource);
  if (!element) return {};
  const auto is_part = [&](std::string_view recorded) {
    const auto primitive = model::primitive_id(recorded);
    return primitive == resource || !xml::find(*element, "primitive", primitive).empty();
  };
  for (const auto& state : document.section("status").children("node_state")) {
    if (!cib::read_membership(state).has_controller) continue;  // ignore the history of offline nodes
    for (const auto record : op_history::NodeHistory(state).resources()) {
      const auto id = record.id();
      // The recovery stop overwrites the last result of a failed start, so read the separate failure entry.
      const auto last = action == "stop" ? record.last() : record.last_failure();
      if (!is_part(id) || last.task() != action || last.is_pending() || last.has_rc(model::ocf_ok)) continue;
      const auto reason = last.exit_reason();
      const auto failure = msg::procedure::action_failed(action, id, xml::attribute_or(state, "uname"));
      return reason.empty() ? failure : msg::general::context(failure, reason);
    }
  }
  return {};
}

}  // namespace relevo::procedure

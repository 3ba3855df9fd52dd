// The checks behind check_watchdog_property().
#include "resmgr/edit/watchdog_properties.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::edit {

void check_watchdog_property(const EditContext& context, const std::string& name, const std::string& value,
                             EditResult& change) {
  const auto property = model::canonical_name(name);
  const bool is_enabled = cib::bool_option(context.document, "have-watchdog");
  if (property == "stonith-watchdog-timeout" && !is_enabled && parse_duration(value) != std::chrono::milliseconds(0))
    change.add_error(msg::self_fencing::timeout_needs_watchdog());
  if (!context.live) return;
  if (property == "have-watchdog" && parse_bool(value) != is_enabled)
    change.add_error(msg::self_fencing::property_is_automatic());
  const auto is_armed = [](const cib::NodeWatchdog& node) { return node.state == cib::watchdog_state::armed; };
  if (std::ranges::none_of(cib::node_watchdogs(context.document), is_armed)) return;
  if (property == "maintenance-mode" && parse_bool(value) == true)
    change.warnings.push_back(msg::self_fencing::armed_in_maintenance());
  if (property == "stonith-enabled" && parse_bool(value) == false)
    change.warnings.push_back(msg::self_fencing::armed_without_fencing());
}

}  // namespace relevo::edit

// Finds the notices among the transient attributes of all nodes, and formats their messages.
#include "resmgr/cib/notices.hpp"

#include "common/message/codes/cib.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "common/message/codes/verify.hpp"
#include "common/message/codes/via.hpp"
#include "common/message/codes/witness_report.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/unit_notices.hpp"

namespace relevo::cib {

bool has_notice(const Document& cib, std::string_view notice) {
  for (auto state : cib.section("status").children("node_state"))
    for (auto pair : state.child("transient_attributes").child("instance_attributes").children("nvpair"))
      if (xml::attribute_or(pair, "name") == notice) return true;
  return false;
}

std::vector<UserMessage> notices(const Document& cib) {
  std::vector<UserMessage> all;
  for (auto state : cib.section("status").children("node_state")) {
    const auto node = xml::attribute_or(state, "uname", xml::attribute_or(state, "id"));
    for (auto pair : state.child("transient_attributes").child("instance_attributes").children("nvpair")) {
      const auto name = xml::attribute_or(pair, "name");
      const auto value = xml::attribute_or(pair, "value");
      if (name == disk_notice) all.push_back(msg::cib::cannot_save_configuration(node, value));
      if (name == alert_notice) all.push_back(msg::cib::cannot_send_alerts(node, value));
      if (name == safe_mode_notice) all.push_back(msg::cib::safe_mode(node, value));
      if (name == repeating_plan_notice) all.push_back(msg::cib::repeating_plan(value));
      if (name == storage_lost_notice) all.push_back(msg::cib::storage_lost(node, value));
      if (name == storage_unknown_notice) all.push_back(msg::cib::storage_unknown(node));
      if (name == power_on_notice) all.push_back(msg::self_fencing::power_on_failed(node, value));
      // The attribute of a node that has joined stays while a member runs release 0.4.
      if (name == missed_fencing_notice && !read_membership(state).has_controller)
        all.push_back(msg::verify::offline_node_misses_fencing(node));
      if (name == witness_notice) all.push_back(msg::witness_report::notice(node, value));
      if (name.starts_with(assignment_prefix) && value != assignment_confirmed)
        all.push_back(msg::via::not_confirmed(name.substr(assignment_prefix.size()), node));
      if (name == unit_notice) add_unit_notices(node, value, all);
      if (name == discarded_configuration_notice)
        all.push_back(msg::cib::configuration_discarded(node, value, discarded_configuration_notice));
    }
  }
  return all;
}

}  // namespace relevo::cib

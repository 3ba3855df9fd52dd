// Finds the notices among the transient attributes of all nodes, and formats their messages.
#include "resmgr/cib/notices.hpp"

#include <fmt/format.h>

#include "common/xml/tree.hpp"

namespace relevo::cib {

std::string repeating_plan_text(std::string_view action) {
  return fmt::format(
      "the cluster repeats the {} without progress. Check whether that agent changes an attribute or the "
      "configuration in each call",
      action);
}

bool has_notice(const Document& cib, std::string_view notice) {
  for (auto state : cib.section("status").children("node_state"))
    for (auto pair : state.child("transient_attributes").child("instance_attributes").children("nvpair"))
      if (xml::attribute_or(pair, "name") == notice) return true;
  return false;
}

std::vector<std::string> notices(const Document& cib) {
  std::vector<std::string> all;
  for (auto state : cib.section("status").children("node_state")) {
    const auto node = xml::attribute_or(state, "uname", xml::attribute_or(state, "id"));
    for (auto pair : state.child("transient_attributes").child("instance_attributes").children("nvpair")) {
      const auto name = xml::attribute_or(pair, "name");
      const auto value = xml::attribute_or(pair, "value");
      if (name == disk_notice)
        all.push_back(
            fmt::format("{} cannot save the configuration on its disk, the others go on without it: {}", node, value));
      if (name == alert_notice) all.push_back(fmt::format("{} cannot tell what happens there: {}", node, value));
      if (name == safe_mode_notice)
        all.push_back(
            fmt::format("the resource manager on {} is in safe mode: {}. It keeps resources running, but it does not "
                        "plan, fence or send alerts. Run 'relevo undo' or correct the configuration",
                        node, value));
      if (name == repeating_plan_notice) all.push_back(repeating_plan_text(value));
      if (name == discarded_configuration_notice)
        all.push_back(fmt::format(
            "changes that {0} took while it was apart from the others were not kept: they are in {1} beside its "
            "cib.xml; 'crm_attribute -N {0} -l reboot -n {2} -D' ends this notice",
            node, value, discarded_configuration_notice));
    }
  }
  return all;
}

}  // namespace relevo::cib

// The table of meta attributes, and the check for invalid values and misspelled names.
#include "resmgr/model/meta_attributes.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/model.hpp"

namespace relevo::model {

const std::vector<ClusterOption>& meta_attributes() {
  using enum OptionType;
  static const std::vector<ClusterOption> table{
      {"allow-migrate", boolean, "false", "", "It may move while it runs, if its agent can do that"},
      {"allow-unhealthy-nodes", boolean, "false", "", "It may run where the health of the node is bad"},
      {"clone-max", integer, "", "", "How many instances there are; as many as nodes when nothing is said"},
      {"clone-min", integer, "0", "", "So many instances must run before what is ordered after the clone starts"},
      {"clone-node-max", integer, "1", "", "How many instances one node may have"},
      {"container-attribute-target", text, "", "", "Whose attributes the rules of a bundle ask for"},
      {"critical", boolean, "true", "", "What it is colocated with goes along when it has to move"},
      {"failure-timeout", duration, "0", "", "After this time a failure is forgotten; 0 is never"},
      {"globally-unique", boolean, "false", "", "Each instance is another thing, not one of many alike"},
      {"interleave", boolean, "false", "", "Orders hold between the instances of one node, not between whole clones"},
      {"is-managed", boolean, "true", "", "The cluster starts, stops and recovers it"},
      {"maintenance", boolean, "false", "", "The cluster leaves it alone and does not look after it either"},
      {"master-max", integer, "1", "", "", "promoted-max"},
      {"master-node-max", integer, "1", "", "", "promoted-node-max"},
      {"migration-threshold", score, "INFINITY", "", "After so many failures it leaves the node"},
      {"multiple-active", choice, "stop_start", "block|stop_only|stop_start|stop_unexpected",
       "What happens when it is found running on more nodes than it should"},
      {"notify", boolean, "false", "", "Instances are told before and after others start and stop"},
      {"ordered", boolean, "false", "", "Instances start one after the other"},
      {"priority", score, "0", "", "Who has more stays when not all can run"},
      {"promotable", boolean, "false", "", "Some instances are promoted"},
      {"promoted-max", integer, "1", "", "How many instances are promoted"},
      {"promoted-node-max", integer, "1", "", "How many promoted instances one node may have"},
      {"relevo-start-alone", boolean, "false", "",
       "Start without quorum while the cluster has at most two nodes and fencing is disabled"},
      {"remote-addr", text, "", "", "The address of the remote node that it makes"},
      {"remote-allow-migrate", boolean, "false", "", "The remote node that it makes may move while it runs"},
      {"remote-connect-timeout", duration, "60s", "", "How long a connection to the remote node may take"},
      {"remote-node", text, "", "", "The name of the remote node that it makes"},
      {"remote-port", integer, "3121", "", "The port of the remote node that it makes"},
      {"requires", choice, "", "nothing|quorum|fencing|unfencing", "What must hold before it may start"},
      {"resource-stickiness", score, "", "", "How much it prefers to stay where it runs"},
      {"target-role", choice, "Started", "Started|Stopped|Promoted|Unpromoted|Master|Slave",
       "What the cluster keeps it in"},
  };
  return table;
}

UserMessage meta_attribute_warning(const std::string& name, const std::string& value) {
  if (value.empty()) return {};  // an empty value removes the attribute
  if (const auto* attribute = find_option(meta_attributes(), name)) {
    const auto ok = check_value(*attribute, value);
    return ok ? UserMessage() : ok.error().reason;
  }
  const auto suggestion = did_you_mean(name, names_of(meta_attributes()));
  return suggestion ? msg::model::unknown_meta_attribute(name, *suggestion) : UserMessage();
}

}  // namespace relevo::model

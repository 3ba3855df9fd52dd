// The table of meta attributes, and the check for invalid values and misspelled names.
#include "resmgr/model/meta_attributes.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/model.hpp"

namespace relevo::model {

const std::vector<ClusterOption>& meta_attributes() {
  using enum OptionType;
  static const std::vector<ClusterOption> table{
      {"allow-migrate", boolean, "false", "",
       "Whether the cluster moves the resource by live migration. The agent must support 'migrate_to' and "
       "'migrate_from'."},
      {"allow-unhealthy-nodes", boolean, "false", "",
       "Whether the resource may run on a node that is marked unhealthy by its health score."},
      {"clone-max", integer, "", "", "The number of clone instances. The default is the number of nodes."},
      {"clone-min", integer, "0", "",
       "The number of instances that must be running before resources ordered after the clone can start."},
      {"clone-node-max", integer, "1", "", "The maximum number of instances of a globally unique clone on one node."},
      without_effect({"container-attribute-target", text, "", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not support bundles."}),
      {"critical", boolean, "true", "",
       "The default for the 'influence' option of this resource's colocation constraints. If true, both colocated "
       "resources move when this resource reaches its 'migration-threshold'. If false, this resource stops and the "
       "other resource stays on its node."},
      {"failure-timeout", duration, "0", "",
       "The time after which a failure expires. 0 means that failures never expire."},
      {"globally-unique", boolean, "false", "",
       "Whether each clone instance is distinct from the others. If false, the clone is anonymous and its instances "
       "are interchangeable."},
      {"interleave", boolean, "false", "",
       "If true, an ordering constraint between two clones applies only between instances on the same node."},
      {"is-managed", boolean, "true", "",
       "Whether the cluster starts, stops and recovers the resource. An unmanaged resource is still monitored."},
      {"maintenance", boolean, "false", "", "If true, the cluster neither manages nor monitors the resource."},
      {"master-max", integer, "1", "", "", "promoted-max"},
      {"master-node-max", integer, "1", "", "", "promoted-node-max"},
      {"migration-threshold", score, "INFINITY", "",
       "The number of failures after which the resource is banned from a node."},
      {"multiple-active", choice, "stop_start", "block|stop_only|stop_start|stop_unexpected",
       "How to recover a resource that is running on several nodes at once. After 'stop_only', the resource "
       "stays stopped until a cleanup."},
      {"notify", boolean, "false", "",
       "Whether the instances of a clone are notified before and after an instance starts, stops, or changes its "
       "role."},
      {"ordered", boolean, "false", "", "Whether clone instances start sequentially instead of in parallel."},
      {"priority", score, "0", "",
       "The priority of the resource. If not all resources can run, the cluster stops lower-priority resources first."},
      {"promotable", boolean, "false", "", "Whether instances of the clone can be promoted."},
      {"promoted-max", integer, "1", "", "The maximum number of promoted instances."},
      {"promoted-node-max", integer, "1", "", "The maximum number of promoted instances on one node."},
      {"relevo-check-command", text, "", "",
       "A shell command that tests whether a node could start the resource. The takeover checks run it as root, in "
       "place of the built-in configuration test. With ACLs, setting it requires write access to all resources."},
      {"relevo-drain", duration, "0", "",
       "How long a planned stop or demotion waits after the resource's endpoint has begun to fail, so that "
       "load balancers can react. The wait is at most half of cluster-delay."},
      {"relevo-kill-after", duration, "0", "",
       "How long the unit of a service may take to stop after a failed health check, before it is killed. The value 0 "
       "disables this. A service with a file system or local data is never killed."},
      {"relevo-local-files", text, "", "",
       "The configuration files and data that may differ between the nodes, as patterns separated by commas."},
      {"relevo-parallel-addresses", boolean, "false", "",
       "Whether consecutive virtual IPs in a group start and stop together. The other members keep their order."},
      {"relevo-start-alone", boolean, "false", "",
       "Whether the resource may start without quorum. This attribute applies only to one-node and two-node clusters "
       "that have neither fencing nor a quorum device."},
      {"relevo-takeover-check", boolean, "true", "",
       "Whether 'relevo doctor' and the hourly takeover checks examine the resource. Set it to false if the "
       "validate-all action of its agent has side effects."},
      {"relevo-trial-interval", duration, "0", "",
       "How often each standby node repeats the trial start. The value 0 disables the schedule."},
      without_effect({"remote-addr", text, "", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not support remote or guest nodes."}),
      without_effect({"remote-allow-migrate", boolean, "false", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not support remote or guest nodes."}),
      without_effect({"remote-connect-timeout", duration, "60s", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not support remote or guest nodes."}),
      {"remote-node", text, "", "",
       "Accepted for compatibility with Pacemaker. Relevo does not support remote or guest nodes."},
      without_effect({"remote-port", integer, "3121", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not support remote or guest nodes."}),
      {"requires", choice, "", "nothing|quorum|fencing|unfencing",
       "What the resource requires before it can start. The default depends on the fencing configuration. If the "
       "value is 'nothing', the resource can start and keep running even if the cluster has no quorum."},
      {"resource-stickiness", score, "", "",
       "How strongly the resource prefers to stay on its current node. 'relevo cluster setup' sets a default of 1."},
      {"target-role", choice, "Started", "Started|Stopped|Promoted|Unpromoted|Master|Slave",
       "The state in which the cluster tries to keep the resource."},
  };
  return table;
}

UserMessage meta_attribute_warning(const std::string& name, const std::string& value) {
  if (value.empty()) return {};  // an empty value removes the attribute
  if (const auto* attribute = find_option(meta_attributes(), name)) {
    const auto ok = check_value(*attribute, value);
    if (!ok) return ok.error().reason;
    return attribute->has_effect ? UserMessage() : msg::model::option_has_no_effect(name);
  }
  const auto suggestion = did_you_mean(name, names_of(meta_attributes()));
  return suggestion ? msg::model::unknown_meta_attribute(name, *suggestion) : UserMessage();
}

}  // namespace relevo::model

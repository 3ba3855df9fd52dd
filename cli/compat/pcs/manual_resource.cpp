// The --help text of the `pcs resource` commands. manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_resources() {
  return R"(
resource [status [RESOURCE] [node=NODE]] [--hide-inactive]
  Show which resources run on which nodes. --hide-inactive omits stopped resources.
resource config [RESOURCE...] [--output-format text|cmd|json]
  Show the resource configuration as text, as commands, or as JSON.
resource create NAME [CLASS:[PROVIDER:]]AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [clone|promotable [ID] [OPTION=VALUE...] | --group ID [--before RESOURCE | --after RESOURCE] | bundle ID] [--with RESOURCE] [--disabled] [--no-default-ops] [--wait[=SECONDS]]
  Create a resource and start it.
    --with RESOURCE     Colocate the new resource with RESOURCE, and start it after RESOURCE
    --group ID          Add the resource to a group, and create the group if necessary
    clone               Run an instance of the resource on every node
    promotable          Create a clone whose instances can be promoted
    --disabled          Do not start the resource
    --no-default-ops    Do not add the agent's default operations, except monitor
  Example: relevo resource create VIP IPaddr2 ip=10.0.0.100
  Example: relevo resource create web systemd:nginx --with VIP
resource delete|remove RESOURCE... [--force]
  Stop resources and delete them, together with the constraints that refer to them.
  --force deletes them without waiting for them to stop.
resource update RESOURCE [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--wait[=SECONDS]]
  Change the parameters of a resource. An empty value removes a parameter.
  An 'op' clause replaces the first existing operation that has the same action.
  Example: relevo resource update VIP ip=10.0.0.101
resource meta RESOURCE OPTION=VALUE...
  Set meta attributes of a resource, such as resource-stickiness or migration-threshold.
  Example: relevo resource meta web resource-stickiness=100
resource op add RESOURCE ACTION [OPTION=VALUE...] [--force]
  Add an operation to a resource. To add a second operation with the same action, use --force.
  Example: relevo resource op add web monitor interval=30s
resource op remove|delete RESOURCE ACTION [OPTION=VALUE...]
resource op remove|delete OPERATION_ID
  Remove an operation from a resource.
resource group add GROUP RESOURCE... [--before RESOURCE | --after RESOURCE] [--wait[=SECONDS]]
  Add resources to a group, and create the group if necessary.
  The members of a group run on the same node and start in order.
  Example: relevo resource group add website VIP web
resource group remove|delete GROUP [RESOURCE...]
resource ungroup GROUP [RESOURCE...]
  Remove the named resources, or all resources, from a group without deleting them.
resource group list
  List the groups and their members.
resource clone RESOURCE|GROUP [ID] [OPTION=VALUE...] [--wait[=SECONDS]]
  Run a resource or group on several nodes. By default, one instance runs on every node.
resource promotable RESOURCE|GROUP [ID] [OPTION=VALUE...] [--wait[=SECONDS]]
  Create a promotable clone, for example for a database with a primary and replicas.
resource unclone CLONE|RESOURCE|GROUP
  Convert a clone back into a single resource or group.
resource bundle create BUNDLE container docker|podman image=IMAGE [OPTION=VALUE...] [network OPTION=VALUE...] [port-map OPTION=VALUE...]... [storage-map OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled]
resource bundle reset BUNDLE container image=IMAGE ...
resource bundle update BUNDLE [container OPTION=VALUE...] [network OPTION=VALUE...] [port-map|storage-map add OPTION=VALUE...|remove ID...]... [meta OPTION=VALUE...]
  Create, reset or update a container bundle. Running a resource inside a bundle is not supported yet.
resource enable RESOURCE... [--wait[=SECONDS]]
  Allow resources to start.
resource disable RESOURCE... [--safe [--no-strict]] [--simulate] [--wait[=SECONDS]]
  Stop resources and keep them stopped. --simulate previews the change without applying it.
  --safe refuses the change if other resources would move or stop. --no-strict allows other resources to move.
resource safe-disable RESOURCE... [--no-strict] [--wait[=SECONDS]]
  Disable resources only if no other resource would move or stop. --no-strict allows other resources to move.
resource manage|unmanage RESOURCE... [--monitor]
  Put resources into managed or unmanaged mode. The cluster does not start, stop or recover unmanaged resources.
  --monitor also enables or disables their monitor operations.
resource restart RESOURCE [NODE] [--wait=SECONDS]
  Stop a resource and start it again. For a clone, name a node to restart only the instance on that node.
resource move RESOURCE [NODE] [--promoted] [--wait[=SECONDS]]
  Move a resource to another node, without leaving a constraint behind.
  The resource may move back if its stickiness is too low.
  Example: relevo resource move web node2
resource move-with-constraint RESOURCE [NODE] [lifetime=PT10M] [--promoted] [--wait[=SECONDS]]
  Move a resource by creating a location constraint.
  The constraint remains until its lifetime expires or you run 'resource clear'.
resource ban RESOURCE [NODE] [lifetime=PT10M] [--promoted] [--wait[=SECONDS]]
  Prevent a resource from running on a node. NODE defaults to the resource's current node.
  The ban remains until its lifetime expires or you run 'resource clear'.
  Example: relevo resource ban web node1 lifetime=PT1H
resource clear RESOURCE [NODE] [--promoted] [--expired] [--wait[=SECONDS]]
  Remove the constraints that 'ban' and 'move-with-constraint' created. --expired removes only the expired ones.
resource cleanup [RESOURCE] [node=NODE]
  Clear resource failures, so that the cluster tries to start the failed resources again.
  Example: relevo resource cleanup web node=node1
resource refresh [RESOURCE] [node=NODE]
  Discard the operation history of resources and probe their state again.
resource failcount [show [RESOURCE] [node=NODE] [operation=ACTION [interval=TIME]]] [--full]
  Show resource fail counts. --full lists each operation separately.
resource failcount reset [RESOURCE] [node=NODE]
  Reset resource fail counts. This is the same as 'resource cleanup'.
resource utilization [RESOURCE [NAME=NUMBER...]]
  Show or set the utilization attributes of a resource (the capacity that it requires).
  They take effect only if the placement-strategy property is set.
resource relocate show|dry-run|run [RESOURCE...]
  Move resources to their preferred nodes, ignoring stickiness. 'show' and 'dry-run' only preview the moves.
resource relocate clear
  Remove the constraints that an interrupted 'resource relocate run' left behind.
resource relations RESOURCE [--full]
  Show a tree of the resources that are related to RESOURCE through constraints or groups.
resource debug-start|debug-stop|debug-monitor|debug-promote|debug-demote RESOURCE [--full]
  Run a resource's agent directly on this node and show its output.
  Warning: this bypasses the cluster. Starting a resource that is running on another node can corrupt data.
resource list [FILTER] [--nodesc]
  List the resource agents that are installed on this node. --nodesc omits their descriptions.
resource describe [CLASS:[PROVIDER:]]AGENT [--full]
  Show the parameters of a resource agent.
  Example: relevo resource describe IPaddr2
resource standards
  List the supported agent standards.
resource providers
  List the installed OCF providers.
resource agents [CLASS[:PROVIDER]]
  List the names of all agents, or those of one standard or provider.
)";
}

}  // namespace relevo::cli::pcs

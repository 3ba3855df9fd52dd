// The --help text of the `pcs resource` commands. manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_resources() {
  return R"(
resource [status [RESOURCE|TAG] [node=NODE]] [--hide-inactive] [--node NODE] [--json]
  Show which resources run on which nodes. --hide-inactive omits stopped resources.
resource config [RESOURCE...] [--output-format text|cmd|json] [--show-secrets]
  Show the resource configuration as text, as commands, or as JSON.
  Passwords in ordinary parameters are always shown. With --show-secrets, root also sees secret parameters.
resource create NAME [CLASS:[PROVIDER:]]AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [clone|promotable [ID] [meta] [OPTION=VALUE...] | group ID [before RESOURCE | after RESOURCE] | --group ID [--before RESOURCE | --after RESOURCE] | bundle ID] [--with RESOURCE] [--disabled] [--no-default-ops] [--wait[=SECONDS]] [--future] [--agent-validation] [--force]
  Create a resource and start it.
    --with RESOURCE     Colocate the new resource with RESOURCE, and start it after RESOURCE
    --group ID          Add the resource to a group, and create the group if necessary
    clone               Run an instance of the resource on every node
    promotable          Create a clone whose instances can be promoted
    --disabled          Do not start the resource
    --no-default-ops    Do not add the agent's default operations, except monitor
    --future            Treat 'meta' options after 'clone' or 'promotable' as clone meta attributes
    --agent-validation  Do not create the resource if the agent's validate-all action fails
  Example: relevo resource create VIP IPaddr2 ip=10.0.0.100
  Example: relevo resource create web systemd:nginx --with VIP
resource delete|remove RESOURCE... [--force] [--no-stop]
  Stop resources and delete them, together with the constraints that refer to them.
  The resources are also removed from tags, ACLs and fencing levels.
  --no-stop or --force deletes the resources without waiting for them to stop.
resource update RESOURCE [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--wait[=SECONDS]] [--agent-validation] [--force]
  Change the parameters of a resource. An empty value removes a parameter.
  An 'op' clause replaces the first existing operation that has the same action and role.
  Example: relevo resource update VIP ip=10.0.0.101
resource meta RESOURCE OPTION=VALUE... [--wait[=SECONDS]] [--force]
  Set meta attributes of a resource, such as resource-stickiness or migration-threshold.
  Example: relevo resource meta web resource-stickiness=100
resource description RESOURCE [TEXT]
  Set the description of a resource, or print it if TEXT is omitted. An empty TEXT removes the description.
resource op add RESOURCE ACTION [OPTION=VALUE...] [--force]
  Add an operation to a resource. To add a second operation with the same action and role, use --force.
  Example: relevo resource op add web monitor interval=30s
resource op remove|delete RESOURCE ACTION [OPTION=VALUE...]
resource op remove|delete OPERATION_ID
  Remove an operation from a resource.
resource group add GROUP RESOURCE... [--before RESOURCE | --after RESOURCE] [--wait[=SECONDS]]
  Add resources to a group, and create the group if necessary.
  The members of a group run on the same node and start in order.
  Example: relevo resource group add website VIP web
resource group remove|delete GROUP [RESOURCE...] [--wait[=SECONDS]]
resource ungroup GROUP [RESOURCE...] [--wait[=SECONDS]]
  Remove the named resources, or all resources, from a group without deleting them.
resource group list
  List the groups and their members.
resource clone RESOURCE|GROUP [ID] [meta] [OPTION=VALUE...] [--wait[=SECONDS]] [--force]
  Clone a resource or group, so that it runs on several nodes. By default, one instance runs on every node.
resource promotable RESOURCE|GROUP [ID] [meta] [OPTION=VALUE...] [--wait[=SECONDS]] [--force]
  Create a promotable clone, for example for a database with a primary and replicas.
resource unclone CLONE|RESOURCE|GROUP [--wait[=SECONDS]]
  Convert a clone back into a single resource or group.
  If you name a member of a cloned group, only that member is removed from the clone.
resource bundle create BUNDLE container docker|podman image=IMAGE [OPTION=VALUE...] [network OPTION=VALUE...] [port-map OPTION=VALUE...]... [storage-map OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled] [--wait[=SECONDS]] [--force]
resource bundle reset BUNDLE container image=IMAGE [OPTION=VALUE...] [network OPTION=VALUE...] [port-map OPTION=VALUE...]... [storage-map OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled] [--wait[=SECONDS]] [--force]
resource bundle update BUNDLE [container OPTION=VALUE...] [network OPTION=VALUE...] [port-map|storage-map add OPTION=VALUE...|remove ID...]... [meta OPTION=VALUE...] [--wait[=SECONDS]] [--force]
  Create, reset or update a container bundle. Running a resource inside a bundle is not supported yet.
resource enable RESOURCE... [--wait[=SECONDS]]
  Allow resources to start.
resource disable RESOURCE... [--safe [--no-strict]] [--simulate] [--wait[=SECONDS]] [--brief] [--force]
  Stop resources and keep them stopped. --simulate previews the change without applying it.
  --safe refuses the change if other resources would move or stop. --no-strict allows other resources to move.
  --simulate with --brief lists only the other resources that would be affected.
resource safe-disable RESOURCE... [--no-strict] [--wait[=SECONDS]] [--simulate] [--brief] [--force]
  Disable resources only if no other resource would move or stop. --no-strict allows other resources to move.
resource manage|unmanage RESOURCE... [--monitor]
  Put resources into managed or unmanaged mode. The cluster does not start, stop or recover unmanaged resources.
  --monitor also enables or disables their monitor operations.
resource restart RESOURCE [NODE] [--wait=SECONDS]
  Stop a resource and start it again. For a clone, name a node to restart only the instance on that node.
resource move RESOURCE [NODE] [--promoted] [--wait[=SECONDS]] [--strict] [--node NODE]
  Move a resource to another node, without leaving a constraint behind.
  The resource may move back if its stickiness is too low. --strict refuses a move that affects other resources.
  Example: relevo resource move web node2
resource move-with-constraint RESOURCE [NODE] [lifetime=PT10M] [--promoted] [--wait[=SECONDS]] [--strict] [--node NODE]
  Move a resource by creating a location constraint.
  The constraint remains until its lifetime expires or you run 'resource clear'.
resource ban RESOURCE [NODE] [lifetime=PT10M] [--promoted] [--wait[=SECONDS]] [--node NODE]
  Prevent a resource from running on a node. NODE defaults to the resource's current node.
  The ban remains until its lifetime expires or you run 'resource clear'.
  Example: relevo resource ban web node1 lifetime=PT1H
resource clear RESOURCE [NODE] [--promoted] [--expired] [--wait[=SECONDS]] [--node NODE]
  Remove the constraints that 'ban' and 'move-with-constraint' created. --expired removes only expired constraints.
resource cleanup [RESOURCE] [node=NODE] [operation=ACTION [interval=TIME]] [--strict] [--node NODE] [--wait[=SECONDS]]
  Clear resource failures, so that the cluster tries to start the failed resources again.
  If RESOURCE is in a group, the command affects the whole group. --strict limits the command to RESOURCE.
  Example: relevo resource cleanup web node=node1
resource refresh [RESOURCE] [node=NODE] [--strict] [--node NODE] [--wait[=SECONDS]]
  Discard the operation history of resources and probe their state again.
  If RESOURCE is in a group, the command affects the whole group. --strict limits the command to RESOURCE.
resource failcount [show [RESOURCE] [node=NODE] [operation=ACTION [interval=TIME]]] [--full] [--node NODE]
  Show resource fail counts. --full lists each operation separately.
resource failcount reset|delete [RESOURCE] [node=NODE] [--node NODE] [--wait[=SECONDS]]
  Reset resource fail counts. This is the same as 'resource cleanup --strict'.
resource utilization [RESOURCE]
  Show the utilization attributes of one resource or of all resources.
resource utilization RESOURCE NAME=NUMBER...
  Set the utilization attributes of a resource (the capacity that it requires).
  Utilization is ignored unless the placement-strategy property is set.
resource relocate show|dry-run|run [RESOURCE...] [--wait[=SECONDS]]
  Move resources to their preferred nodes, ignoring stickiness. 'show' and 'dry-run' only preview the moves.
resource relocate clear
  Remove the constraints that an interrupted 'resource relocate run' left behind.
resource relations RESOURCE [--full]
  Show a tree of the resources that are related to RESOURCE through constraints or groups.
resource debug-start|debug-stop|debug-monitor|debug-promote|debug-demote RESOURCE [--full] [--force]
  Run a resource's agent directly on this node and show its output. --full traces a shell agent.
  --force runs the agent of a clone even if the clone is active.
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
cib element description ID [TEXT]
  Set the description of a resource, operation, node, alert or ACL element, or print it if TEXT is omitted.
  An empty TEXT removes the description.
)";
}

}  // namespace relevo::cli::pcs

// The --help text of the `pcs resource` commands. manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_resources() {
  return R"(
resource [status [RESOURCE] [node=NODE]] [--hide-inactive]
  What is running, where.
resource config [RESOURCE...] [--output-format text|cmd|json]
  How resources are configured: as text, as the commands that make them, as JSON.
resource create NAME [CLASS:[PROVIDER:]]AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [clone|promotable [ID] [OPTION=VALUE...] | --group ID [--before RESOURCE | --after RESOURCE] | bundle ID] [--with RESOURCE] [--disabled] [--no-default-ops] [--wait[=SECONDS]]
  A new resource, which the cluster starts at once.
    --with RESOURCE     runs where that one runs, and starts after it
    --group ID          a member of the group, which is made when there is none
    clone, promotable   one on every node; one or more of them may be promoted
    --no-default-ops    of the operations that the agent suggests only the monitors
  Examples: resource create VIP IPaddr2 ip=10.0.0.100
            resource create web systemd:nginx --with VIP
resource delete|remove RESOURCE... [--force]
  Stops resources, groups, clones or bundles and takes them out of the configuration, with the constraints that name them.
resource update RESOURCE [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--wait[=SECONDS]]
  Other parameters; an empty value removes one. An operation takes the place of the first of its action.
resource meta RESOURCE OPTION=VALUE...
  Other meta attributes, such as resource-stickiness or migration-threshold.
resource op add RESOURCE ACTION [OPTION=VALUE...] [--force]
resource op remove|delete RESOURCE ACTION [OPTION=VALUE...]
resource op remove|delete OPERATION_ID
  One more operation, or one less. A second one of the same action needs --force.
resource group add GROUP RESOURCE... [--before RESOURCE | --after RESOURCE] [--wait[=SECONDS]]
  Resources that run in one place, one after the other. The group is made when there is none.
resource group remove|delete GROUP [RESOURCE...]
resource ungroup GROUP [RESOURCE...]
  Takes resources, or all, out of the group. They stay.
resource group list
  Groups and their members.
resource clone RESOURCE|GROUP [ID] [OPTION=VALUE...] [--wait[=SECONDS]]
resource promotable RESOURCE|GROUP [ID] [OPTION=VALUE...] [--wait[=SECONDS]]
  One on every node; of a promotable clone some are promoted.
resource unclone CLONE|RESOURCE|GROUP
  One again.
resource bundle create BUNDLE container docker|podman image=IMAGE [OPTION=VALUE...] [network OPTION=VALUE...] [port-map OPTION=VALUE...]... [storage-map OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled]
resource bundle reset BUNDLE container image=IMAGE ...
resource bundle update BUNDLE [container OPTION=VALUE...] [network OPTION=VALUE...] [port-map|storage-map add OPTION=VALUE...|remove ID...]... [meta OPTION=VALUE...]
  Containers that the cluster runs, with or without a resource in them.
resource enable RESOURCE... [--wait[=SECONDS]]
resource disable RESOURCE... [--safe [--no-strict]] [--simulate] [--wait[=SECONDS]]
resource safe-disable RESOURCE... [--no-strict] [--wait[=SECONDS]]
  Lets the cluster run them, or keeps them stopped. A safe one is refused when others would be moved or stopped; with --no-strict only when they would be stopped.
resource manage|unmanage RESOURCE... [--monitor]
  Whether the cluster starts, stops and recovers them; with --monitor also whether it looks after them.
resource restart RESOURCE [NODE] [--wait=SECONDS]
  Stops and starts it; a clone also on one node only.
resource move RESOURCE [NODE] [--promoted] [--wait[=SECONDS]]
  To another node, once: it stays there as far as its stickiness holds it.
resource move-with-constraint RESOURCE [NODE] [lifetime=PT10M] [--promoted] [--wait[=SECONDS]]
  The same with a constraint that stays, or ends by itself.
resource ban RESOURCE [NODE] [lifetime=PT10M] [--promoted] [--wait[=SECONDS]]
resource clear RESOURCE [NODE] [--promoted] [--expired] [--wait[=SECONDS]]
  Forbids it a node until 'clear', which also ends what a move left.
resource cleanup [RESOURCE] [node=NODE]
resource refresh [RESOURCE] [node=NODE]
  Forgets failures, or everything, and looks again: the cluster tries once more.
resource failcount [show [RESOURCE] [node=NODE] [operation=ACTION [interval=TIME]]] [--full]
resource failcount reset [RESOURCE] [node=NODE]
  How often what has failed, where.
resource utilization [RESOURCE [NAME=NUMBER...]]
  What it uses of a node, for clusters with a placement-strategy.
resource relocate show|dry-run|run [RESOURCE...]
resource relocate clear
  What would move if nothing held resources where they are; 'run' moves it. 'clear' ends what a run has left that was cut short.
resource relations RESOURCE [--full]
  What it is tied to, as a tree.
resource debug-start|debug-stop|debug-monitor|debug-promote|debug-demote RESOURCE [--full]
  Runs its agent here and now, past the cluster, and shows what the agent says.
resource list [FILTER] [--nodesc]
resource describe [CLASS:[PROVIDER:]]AGENT [--full]
resource standards
resource providers
resource agents [CLASS[:PROVIDER]]
  What agents are installed on this node, and what they take.
resource defaults [config] [--full] [--all]
resource defaults [update] OPTION=VALUE...
resource op defaults [config] [--full] [--all]
resource op defaults [update] OPTION=VALUE...
  What holds for resources and operations that say nothing else.
resource defaults set create [id=ID] [score=SCORE] meta OPTION=VALUE... [rule CONDITION [and|or CONDITION]...]
resource defaults set update ID [meta] OPTION=VALUE...
resource defaults set remove|delete ID...
resource op defaults set create|update|remove ...
  The same for some of them. CONDITION: resource CLASS:PROVIDER:TYPE, op ACTION [interval=TIME], date gt|lt DATE.
)";
}

}  // namespace relevo::cli::pcs

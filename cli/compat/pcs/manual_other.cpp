// The --help text of all pcs commands except `resource`. manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_other_commands() {
  return R"(
constraint [config] [--full] [--all]
  List all constraints. --full shows their IDs, and --all includes expired rules.
constraint location RESOURCE prefers|avoids NODE[=SCORE]...
  Make a resource prefer or avoid the named nodes. The default score is INFINITY.
  To apply the constraint to all resources whose names match a pattern, write 'regexp%PATTERN' as the resource.
  Example: relevo constraint location web prefers node1=100
constraint location RESOURCE rule [id=ID] [constraint-id=ID] [score=SCORE|score-attribute=NAME] [role=Promoted|Unpromoted] [resource-discovery=always|never|exclusive] EXPRESSION
constraint rule add CONSTRAINT [id=ID] [score=SCORE|score-attribute=NAME] [role=ROLE] EXPRESSION
  Create a rule-based location constraint, or add a rule to an existing one. EXPRESSION is one of:
    ATTRIBUTE eq|ne|lt|gt|lte|gte [string|integer|number|version] VALUE
    defined|not_defined ATTRIBUTE
    date gt|lt DATE
    date in_range DATE to DATE
    date in_range DATE to duration hours=8
    date-spec hours=9-16 weekdays=1-5
    EXPRESSION and|or EXPRESSION
    ( EXPRESSION )
  The attribute '#uname' contains the node name.
  Example: relevo constraint location web rule score=-INFINITY not_defined pingd
constraint location add ID RESOURCE NODE SCORE [resource-discovery=always|never|exclusive]
  Create a location constraint with the given ID.
constraint location [config [resources [RESOURCE...]|nodes [NODE...]]] [--full] [--all]
  List the location constraints, grouped by resource or by node.
constraint colocation add [ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [id=ID] [influence=true|false] [node-attribute=NAME]
  Colocate the first resource with the second. A negative score keeps them on different nodes.
  ROLE is Promoted, Unpromoted, Started or Stopped.
  Example: relevo constraint colocation add web with VIP
constraint colocation set RESOURCE... [sequential=true|false] [role=ROLE] [set RESOURCE... ]... [setoptions [id=ID] [score=SCORE]]
  Create a colocation constraint for one or more sets of resources.
constraint colocation delete|remove RESOURCE RESOURCE
  Delete the colocation constraints between two resources.
constraint order [ACTION] RESOURCE then [ACTION] RESOURCE [kind=Mandatory|Optional|Serialize] [symmetrical=true|false] [require-all=true|false] [id=ID]
  Start the second resource after the first, and stop them in reverse order.
  ACTION is start, stop, promote or demote.
  Example: relevo constraint order VIP then web
constraint order set RESOURCE... [sequential=true|false] [require-all=true|false] [action=ACTION] [set RESOURCE... ]... [setoptions [id=ID] [kind=KIND] [symmetrical=true|false]]
  Create an ordering constraint for one or more sets of resources.
constraint order delete|remove RESOURCE...
  Remove resources from all ordering constraints.
constraint ticket add TICKET [ROLE] RESOURCE [loss-policy=fence|stop|freeze|demote] [id=ID]
  Allow a resource to run only while TICKET is granted to the cluster.
constraint ticket set RESOURCE... [role=ROLE] [set RESOURCE... ]... setoptions ticket=TICKET [loss-policy=POLICY] [id=ID]
  Allow sets of resources to run only while TICKET is granted to the cluster.
constraint ticket delete|remove TICKET RESOURCE
  Delete a ticket constraint from a resource.
constraint colocation|order|ticket [config] [--full]
  List the constraints of one type. --full shows their IDs.
constraint delete|remove ID...
  Delete constraints by ID. Run 'constraint --full' to see the IDs.
constraint rule delete|remove ID...
  Delete rules by ID. Run 'constraint --full' to see the IDs.
constraint ref RESOURCE...
  List the constraints that refer to a resource.
property [config] [NAME...] [--all] [--defaults]
  Show the cluster properties that are set.
  --all includes unset properties with their default values. --defaults shows only the default values.
property describe [NAME...]
  Show the description, allowed values and default of cluster properties.
property set NAME=VALUE... [--force]
  Set cluster properties.
  Example: relevo property set maintenance-mode=true
property unset NAME...
  Reset cluster properties to their defaults.
node standby|unstandby [NODE...|--all] [--wait[=SECONDS]]
  Move all resources off a node (standby), or allow the node to run resources again (unstandby).
  Example: relevo node standby node1
node maintenance|unmaintenance [NODE...|--all] [--wait[=SECONDS]]
  Put a node into maintenance mode, or take it out of maintenance mode.
  In maintenance mode, the resources keep running but are not recovered if they fail.
node attribute [NODE] [--name NAME]
  Show node attributes.
node attribute NODE NAME=VALUE...
  Set node attributes for use in rules. An empty value removes an attribute.
  Example: relevo node attribute node1 site=east
node utilization [NODE] [--name NAME]
  Show node utilization attributes (the capacity that each node provides).
node utilization NODE NAME=NUMBER...
  Set the utilization attributes of a node. They take effect only if the placement-strategy property is set.
  Example: relevo node utilization node1 cpu=8 ram=32000
stonith create NAME AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled]
  Create a fence device. The cluster fences failed nodes only if the stonith-enabled property is true.
  Example: relevo stonith create ipmi1 fence_ipmilan ip=192.0.2.11 username=admin password=secret pcmk_host_list=node1
stonith [status] [DEVICE] [node=NODE]
  Show the status of the fence devices.
stonith config [DEVICE...] [--output-format text|cmd|json]
  Show the configuration of the fence devices.
stonith fence NODE [--off]
  Fence a node now. The node is rebooted, unless you pass --off.
  Example: relevo stonith fence node2
stonith confirm NODE [--force]
  Confirm manually that a node is powered off, so that its resources can start on other nodes.
  Without --force, you must type the node name to confirm.
  Warning: if the node is still running, this can corrupt data.
stonith history
stonith history show [NODE]
  Show the fencing history.
stonith history cleanup [NODE]
  Remove failed fencing actions from the history.
stonith history update
  Do nothing (accepted for compatibility with pcs). The fencing history is synchronized automatically.
stonith sbd status
  Show the SBD status. Relevo does not support SBD, so it is always reported as not in use.
stonith list [FILTER] [--nodesc]
  List the fence agents that are installed on this node. --nodesc omits their descriptions.
stonith describe AGENT [--full]
  Show the parameters of a fence agent. --full includes the options that all fence devices accept.
stonith delete|remove|enable|disable DEVICE...
  Delete, enable or disable fence devices.
stonith update DEVICE OPTION=VALUE...
  Change the parameters of a fence device.
stonith meta DEVICE OPTION=VALUE...
  Set meta attributes of a fence device.
stonith op add|delete|remove DEVICE ACTION [OPTION=VALUE...]
  Add or remove a fence device operation.
stonith level [config]
  List the fencing levels.
stonith level add LEVEL TARGET DEVICE...
  Add a fencing level. The cluster tries level 1 first, and tries the next level if that fails.
  TARGET is a node name, 'regexp%PATTERN' or 'attrib%NAME=VALUE'.
  Example: relevo stonith level add 1 node1 ipmi1
stonith level delete|remove LEVEL [target TARGET] [stonith DEVICE...]
  Delete a fencing level.
stonith level clear [target TARGET | stonith DEVICE...]
  Delete all fencing levels, or only those with the given target or devices.
stonith level verify
  Check that the nodes and devices in the fencing levels exist.
cluster cib [FILE] [scope=SECTION|--config]
  Print the CIB as XML, or save it to a file. To edit the saved file, pass '-f FILE' to other commands.
  Example: relevo cluster cib cib.xml
cluster cib-push FILE [diff-against=ORIGINAL|scope=SECTION|--config] [--wait[=SECONDS]]
  Push a CIB file to the cluster. With diff-against, apply only the differences between ORIGINAL and FILE.
  Example: relevo cluster cib-push cib.xml --config
cluster edit [scope=SECTION|--config]
  Edit the CIB in $EDITOR.
cluster report [--from TIME] [--to TIME] FILE
  Write the status, configuration, history and logs of this node to an archive for troubleshooting.
  Passwords in the CIB are omitted. By default, the report covers the last 24 hours.
  Example: relevo cluster report --from '2026-12-24 18:00:00' report
cluster verify [--full]
  Check the configuration for errors. --full also shows warnings.
cluster cib-upgrade
  Upgrade the CIB to the latest schema version that Relevo supports.
cluster corosync
  Print this node's cluster.conf (Relevo's equivalent of corosync.conf).
cluster config [show]
  Show the cluster name and node addresses.
cluster reload|sync [corosync]
  Apply this node's cluster.conf to all nodes. If any node rejects the file, no node applies it.
cluster setup NAME (NODE [addr=ADDRESS]...)... [transport udp|udpu|knet [OPTIONS]] [totem OPTIONS] [quorum OPTIONS] [--force] [--start] [--enable]
  Create a cluster on hosts that you have authenticated with 'host auth'.
  Warning: --force destroys any existing cluster on those hosts.
  Example: relevo cluster setup web node1 node2 --start --enable
cluster start|stop|enable|disable|destroy [--all|NODE...]
  Start or stop the cluster, enable or disable it at boot, or destroy it. Without arguments, act on this node only.
  Warning: 'destroy' stops all resources on the affected nodes and removes their configuration, key and state.
cluster node add NODE [addr=ADDRESS]... [--start] [--enable]
  Add a node to the running cluster.
cluster node remove NODE... [--skip-offline]
  Remove nodes from the running cluster, and move their resources to other nodes.
  --skip-offline removes a node that is unreachable.
cluster link add NODE=ADDRESS... [options NAME=VALUE...]
cluster link delete|remove NUMBER...
cluster link update NUMBER [NODE=ADDRESS]... [options NAME=VALUE...]
  Add, remove or change a network link between the nodes. You do not need to stop the cluster.
cluster renew [--all|NODE...]
  Restart the cluster daemons after an upgrade, without stopping resources.
cluster status|key
  Show this node's daemon, membership and quorum status (status), or manage the cluster keys (key).
host auth (HOST [addr=ADDRESS[:PORT]])... [-u USER] [-p PASSWORD]
  Authenticate this host and the named hosts to each other with a password.
  Example: relevo host auth node1 node2
host deauth [HOST]...
  Deauthenticate the named hosts, or all hosts.
host invite [addr=ADDRESS]
  Print a command to run on another host, to authenticate that host without a password.
  The command is single-use and expires in 10 minutes.
host join INVITATION
  Accept an invitation from 'host invite'. Run this command on the invited host.
host tokens [end NAME|all]
  List the login tokens of external pcs clients, or revoke them with 'end'.
tag [config [TAG...]]
  List tags and their resources.
tag create TAG RESOURCE...
  Create a tag. A tag is a named set of resources that you can use in constraints.
  Example: relevo tag create frontend VIP web
tag delete|remove TAG...
  Delete tags without deleting their resources.
tag update TAG [add RESOURCE... [--before RESOURCE|--after RESOURCE]] [remove RESOURCE...]
  Add resources to a tag, or remove resources from it.
alert [config]
  List the alerts and their recipients.
alert create path=PROGRAM [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
  Create an alert. The cluster runs the alert agent PROGRAM on node, resource and fencing events.
  Example: relevo alert create id=mail path=/usr/lib/relevo/alerts/mail
alert update ALERT [path=PROGRAM] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
  Change the agent, description or options of an alert.
alert delete|remove ALERT...
  Delete alerts and their recipients.
alert recipient add ALERT value=TEXT [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
  Add a recipient to an alert. The value, such as an email address, is passed to the alert agent.
  Example: relevo alert recipient add mail value=ops@example.com
alert recipient update RECIPIENT [value=TEXT] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
  Change the value, description or options of a recipient.
alert recipient delete|remove RECIPIENT...
  Delete recipients.
alert test ALERT
  Run an alert agent on this node with a test event.
  The test event is a node alert for this node, with the state 'member'.
acl [config]
  Show the access control lists (ACLs).
  Warning: Relevo stores ACLs but does not enforce them.
acl enable|disable
  Set the enable-acl cluster property.
  Warning: Relevo stores ACLs but does not enforce them.
acl role create ROLE [description=TEXT] [read|write|deny xpath XPATH|id ID]...
acl role delete|remove ROLE
acl role assign ROLE [to] [user|group] NAME
acl role unassign ROLE [from] [user|group] NAME
  Create or delete an ACL role, or change its assignment to users and groups.
  Warning: Relevo stores ACLs but does not enforce them.
acl user|group create NAME [ROLE...]
acl user|group delete|remove NAME
  Create or delete an ACL user or group.
  Warning: Relevo stores ACLs but does not enforce them.
acl permission add ROLE read|write|deny xpath XPATH|id ID...
acl permission delete|remove PERMISSION
  Add permissions to an ACL role, or delete a permission.
  Warning: Relevo stores ACLs but does not enforce them.
status [--full] [--hide-inactive]
  Show the status of the cluster. With --json, print it as JSON.
  --full adds node attributes, fail counts and the fencing history. --hide-inactive omits stopped resources.
status resources [RESOURCE|TAG] [node=NODE] [--hide-inactive]
  Show which resources run on which nodes.
status nodes [corosync|both|config]
  Show the status of the nodes.
status cluster|corosync|quorum|pcsd|xml
  Show one section of the status: the summary (cluster), membership (corosync), quorum votes (quorum),
  or host reachability (pcsd). 'xml' prints the whole status as XML.
config [show] [--corosync_conf FILE]
  Show the whole configuration as text.
config backup [FILE]
  Write the configuration and the cluster key to an archive, or to standard output.
  Warning: the archive contains the cluster key. Store it securely.
  Example: relevo config backup cluster-backup
config restore [FILE] [--local]
  Restore a backup from a file or from standard input.
  If the cluster is running on this node, only the CIB configuration is restored. Otherwise, all files are restored.
  --local requires the cluster to be stopped on this node.
config checkpoint
  List the checkpoints. A checkpoint is a snapshot of the configuration, taken after each change.
  Run 'relevo history' to see the effects of each change.
config checkpoint view NUMBER
  Show the configuration saved in a checkpoint.
config checkpoint diff NUMBER NUMBER|live
  Compare a checkpoint with another checkpoint, or with the current configuration (live).
config checkpoint restore NUMBER [--plan]
  Restore the configuration from a checkpoint. --plan previews the change without applying it.
)";
}

}  // namespace relevo::cli::pcs

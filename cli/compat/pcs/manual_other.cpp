// The --help text of the pcs commands for the cluster, its hosts and its status.
// manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_other_commands() {
  return R"(
cluster cib [FILE] [scope=SECTION|--config]
  Print the CIB as XML, or save it to a file. To edit the saved file, pass '-f FILE' to other commands.
  Example: relevo cluster cib cib.xml
cluster cib-push FILE [diff-against=ORIGINAL|scope=SECTION|--config] [--wait[=SECONDS]]
  Push a CIB file to the cluster. With diff-against, apply only the differences between ORIGINAL and FILE.
  Example: relevo cluster cib-push cib.xml --config
cluster edit [scope=SECTION|--config]
  Edit the CIB in $EDITOR.
cluster report [--from TIME] [--to TIME] [--incident ID] [--local] [--max-size MB] FILE [--overwrite|--force]
  Write the status, configuration, history and logs of all hosts to an archive for troubleshooting.
  Passwords in the CIB are omitted. By default, the report covers the last 24 hours and has at most 100 MB.
  --incident selects the period around an incident. --local collects only this host.
  Example: relevo cluster report --from '2026-12-24 18:00:00' report
cluster verify [--full]
  Check the configuration for errors. --full also shows warnings.
cluster cib-upgrade
  Upgrade the CIB to the latest schema version that Relevo supports.
cluster corosync [NODE]
  Print this node's cluster.conf (Relevo's equivalent of corosync.conf).
cluster config [show] [--output-format text|cmd|json] [--corosync_conf FILE]
  Show the nodes, links and options in cluster.conf, or in FILE.
cluster config update [transport OPTION=VALUE...] [compression OPTION=VALUE...] [crypto OPTION=VALUE...] [totem OPTION=VALUE...] [--corosync_conf FILE] [--force]
  Change options in cluster.conf on all nodes, or in FILE. An empty value removes an option.
  If the cluster is stopped, --force changes only the local cluster.conf.
  Example: relevo cluster config update totem token=5000
cluster config uuid generate [--corosync_conf FILE] [--force]
  Generate a UUID for the cluster. --force replaces an existing UUID.
cluster rename NAME [--corosync_conf FILE] [--force]
cluster node rename-corosync NODE NAME [--corosync_conf FILE] [--force]
  Change the cluster name or a node name in the local cluster.conf, or in FILE.
  Stop the cluster on all nodes first. Then run the command with --force on every node.
  Warning: nodes with different cluster names form separate clusters, and can run the same resources.
cluster node rename-cib NODE NAME [--force]
  Update constraints, rules, fencing levels and fence devices after NODE has been renamed to NAME.
cluster node clear NODE [--force]
  Delete a former cluster node from the CIB. With --force, NODE can be an offline node that is still in cluster.conf.
  Warning: power off the node before you delete it. Otherwise, its resources can become active on two nodes.
cluster node add-remote NAME [ADDRESS] [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--no-default-ops] [--force]
cluster node add-guest NAME RESOURCE [OPTION=VALUE...]
  Add a remote or guest node to a CIB file (-f) for use with Pacemaker.
  Relevo itself does not support remote or guest nodes.
cluster node delete-remote|remove-remote|delete-guest|remove-guest NAME [--force]
  Remove a remote node or a guest node from the CIB. --force removes all nodes with that name or address.
cluster standby|unstandby [NODE...|--all] [--wait[=SECONDS]]
  Put nodes into standby mode, or take them out of it. These are aliases of 'node standby' and 'node unstandby'.
cluster uidgid
  List the users and groups that may connect to the membership daemon on this node (the entries in uidgid.d).
cluster uidgid add|delete|remove [uid=USER] [gid=NAME]
  Grant or revoke access to the membership daemon on this node. Run 'cluster reload' to apply the change.
  Warning: users with this access can change the cluster key and force nodes to leave the cluster.
cluster reload|sync [corosync]
  Apply this node's cluster.conf to all nodes. If any node rejects the file, no node applies it.
cluster setup NAME (NODE [addr=ADDRESS]...)... [transport udp|udpu|knet [OPTIONS]] [totem OPTIONS] [quorum OPTIONS] [--corosync_conf FILE [--overwrite]] [--no-cluster-uuid] [--force] [--start] [--enable]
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
  Authenticate the named hosts, so that they and this host can manage each other.
  The command logs in to each named host with a user name and password.
  Example: relevo host auth node1 node2
host deauth [HOST]...
  Deauthenticate the named hosts, or all hosts.
host invite [addr=ADDRESS]
  Print a command that authenticates another host without a password. Run the printed command on that host.
  The command is single-use and expires in 10 minutes.
host join INVITATION
  Accept an invitation from 'host invite'. Run this command on the invited host.
host tokens [end NAME|all]
  List the login tokens of external pcs clients, or revoke them with 'end'.
qdevice destroy net
qdevice net-client destroy
  Check that no quorum device is set up on this host. This command exists for pcs scripts, and deletes nothing.
  Use relevo-arbiter to manage a quorum device.
status [status] [--full] [--hide-inactive] [--json] [--corosync_conf FILE]
  Show the status of the cluster. With --json, print it as JSON.
  --full adds node attributes, fail counts and the fencing history. --hide-inactive omits stopped resources.
status resources [RESOURCE|TAG] [node=NODE] [--node NODE] [--hide-inactive] [--json]
  Show which resources run on which nodes.
status failover [--json]
  Show for each active resource whether it would fail over if its node were lost now.
status nodes [corosync|both] [--json]
status nodes config [--corosync_conf FILE] [--json]
  Show the status of the nodes.
status cluster|corosync|quorum|xml
status pcsd [NODE...]
  Show one section of the status: the summary (cluster), membership (corosync), quorum votes (quorum),
  or host reachability (pcsd). 'xml' prints the whole status as XML.
status wait [TIMEOUT]
  Wait until the cluster has no pending actions. The default timeout is 60 minutes.
  Example: relevo status wait 30s
status query resource RESOURCE exists|is-stonith [--quiet]
status query resource RESOURCE is-type primitive|group|clone|bundle [unique] [promotable] [--quiet]
status query resource RESOURCE is-in-group|is-in-clone|is-in-bundle [ID] [--quiet]
status query resource RESOURCE is-state STATE [on-node NODE] [members all|any|none] [instances all|any|none] [--quiet]
  Check a condition on a resource, and print True (exit status 0) or False (exit status 2). --quiet prints nothing.
  STATE is started, stopped, promoted, unpromoted, starting, stopping, promoting, demoting, migrating, monitoring,
  pending, active, enabled, disabled, managed, unmanaged, maintenance, failed, failure_ignored, blocked, orphaned,
  or 'locked_to [NODE]'. By default, all members of a group, or at least one instance of a clone, must be in STATE.
  Example: relevo status query resource web is-state started on-node node1
status query resource RESOURCE get-type|get-nodes|get-members|get-index-in-group
  Print the type of a resource, its current nodes, its members, or its position in its group (starting at 0).
)";
}

}  // namespace relevo::cli::pcs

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
)";
}

}  // namespace relevo::cli::pcs

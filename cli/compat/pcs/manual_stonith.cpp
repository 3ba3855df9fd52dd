// The --help text of the `pcs stonith` commands. manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_fencing() {
  return R"(
stonith create NAME AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled] [--group ID [--before RESOURCE | --after RESOURCE]] [--no-default-ops] [--agent-validation] [--wait[=SECONDS]] [--force]
  Create a fence device. The cluster fences failed nodes only if the stonith-enabled property is true.
  Example: relevo stonith create ipmi1 fence_ipmilan ip=192.0.2.11 username=admin password=secret pcmk_host_list=node1
stonith [status] [DEVICE] [node=NODE] [--hide-inactive] [--node NODE] [--json]
  Show the status of the fence devices.
stonith config [DEVICE...] [--output-format text|cmd|json] [--show-secrets]
  Show the configuration of the fence devices.
stonith fence NODE [--off]
  Fence a node now. The node is rebooted, unless you pass --off.
  Example: relevo stonith fence node2
stonith confirm NODE [--force] [--yes]
  Confirm manually that a node is powered off, so that its resources can start on other nodes.
  Without --yes or --force, you must type the node name to confirm.
  Warning: if the node is still running, this can corrupt data.
stonith history [--json]
stonith history show [NODE] [--json]
  Show the fencing history.
stonith history cleanup [NODE]
  Remove failed fencing actions from the history.
stonith history update
  Do nothing (accepted for compatibility with pcs). The fencing history is synchronized automatically.
stonith sbd enable [watchdog=PATH[@NODE]]... [device=PATH[@NODE]]... [SBD_NAME=VALUE]... [--no-watchdog-validation]
  Enable watchdog fencing (SBD) on all nodes, optionally with up to three shared disks. No restart is required.
  The command briefly activates each watchdog device as a test. --no-watchdog-validation skips the test.
stonith sbd disable [--force]
  Disable watchdog fencing.
  --force proceeds even if the cluster has no other fencing method, and deletes the fence devices that need SBD.
stonith sbd status [--full]
  Show the SBD status of each node and the messages on the SBD disks. --full adds the disk headers.
stonith sbd config
  Show the SBD settings, and the watchdog and disks of each node.
stonith sbd device setup device=PATH... [NAME=SECONDS]... [--yes] [--force]
  Initialize shared disks for SBD. Warning: this destroys the data on the disks.
  --yes or --force skips the confirmation.
  NAME is one of watchdog-timeout (default 5), allocate-timeout (2), loop-timeout (1) and msgwait-timeout (10).
  The timeouts are in seconds.
stonith sbd device message PATH NODE TYPE
  Send an SBD message to a node through the shared disk PATH. TYPE is test, reset, off, crashdump, exit or clear.
stonith sbd watchdog list
  List the watchdog devices of this node without activating them.
stonith sbd watchdog test [PATH] [--yes] [--force]
  Test a watchdog device by letting its timer expire.
  Warning: this resets the host without a shutdown. --yes or --force skips the confirmation.
stonith list [FILTER] [--nodesc]
  List the fence agents that are installed on this node. --nodesc omits their descriptions.
stonith describe AGENT [--full]
  Show the parameters of a fence agent. --full includes the options that all fence devices accept.
stonith delete|remove DEVICE... [--no-stop] [--force]
  Stop and delete fence devices, and remove them from the fencing levels.
  With --no-stop or --force, the devices are deleted without being stopped first.
stonith enable DEVICE... [--wait[=SECONDS]]
  Enable the named fence devices, so that the cluster can use them.
stonith disable DEVICE... [--safe [--no-strict]] [--simulate] [--brief] [--wait[=SECONDS]] [--force]
  Disable the named fence devices, so that the cluster does not use them.
  The options are the same as for 'resource disable'.
stonith description DEVICE [TEXT]
  Set the description of a fence device, or print it if TEXT is omitted. An empty TEXT removes the description.
stonith update DEVICE [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--agent-validation] [--wait[=SECONDS]] [--force]
  Change the parameters of a fence device.
stonith meta DEVICE OPTION=VALUE... [--wait[=SECONDS]] [--force]
  Set meta attributes of a fence device.
stonith op add DEVICE ACTION [OPTION=VALUE...] [--force]
stonith op delete|remove DEVICE ACTION [OPTION=VALUE...]
stonith op delete|remove OPERATION_ID
  Add or remove a fence device operation.
stonith level [config] [--output-format text|cmd|json]
  List the fencing levels.
stonith level add LEVEL TARGET DEVICE... [id=ID] [--force]
  Add a fencing level from 1 to 9. The cluster tries level 1 first, and tries the next level if that fails.
  TARGET is a node name, 'regexp%PATTERN' or 'attrib%NAME=VALUE'.
  Example: relevo stonith level add 1 node1 ipmi1
stonith level delete|remove LEVEL [target TARGET] [stonith DEVICE...]
  Delete a fencing level.
stonith level clear [target TARGET | stonith DEVICE...]
  Delete all fencing levels, or only those with the given target or devices.
stonith level verify
  Check that the nodes and devices in the fencing levels exist.
)";
}

}  // namespace relevo::cli::pcs

// The --help text of the `pcs stonith` commands. manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_fencing() {
  return R"(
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
)";
}

}  // namespace relevo::cli::pcs

// The query commands of stonith_admin, for devices, agents and the fencing history. Internal to that program.
#pragma once

#include <string>

#include <pugixml.hpp>

#include "cli/support/options.hpp"

namespace relevo::cli::pacemaker::fencing {

/// The output of a command. A command fills in both formats, and the caller prints the requested one.
struct CommandOutput {
  std::string text;
  pugi::xml_node xml;  ///< the root element, to which the command appends its own
  int code = 0;        ///< the exit code, if the command returns no error
};

/// Runs one command. `value` is the argument of the command's option.
using Command = Status (*)(const Arguments& arguments, const std::string& value, CommandOutput& result);

/// --list-registered: lists the configured fence devices.
Status list_devices(const Arguments& arguments, const std::string& value, CommandOutput& result);
/// --list: lists the devices that may be able to fence a node, according to the configuration.
Status list_devices_for(const Arguments& arguments, const std::string& node, CommandOutput& result);
/// --list-targets: lists the nodes that a device may be able to fence, according to the configuration.
Status list_targets(const Arguments& arguments, const std::string& device, CommandOutput& result);
/// --list-installed: lists the fence agents on this host.
Status list_agents(const Arguments& arguments, const std::string& value, CommandOutput& result);
/// --metadata: prints the metadata of the agent that --agent names.
Status show_metadata(const Arguments& arguments, const std::string& value, CommandOutput& result);
/// --validate: checks device options against the agent's metadata.
Status validate(const Arguments& arguments, const std::string& value, CommandOutput& result);
/// --query: succeeds if the device is active and has not failed, according to the CIB. It does not run the agent.
Status query(const Arguments& arguments, const std::string& device, CommandOutput& result);
/// --history: prints the fencing history of a node, or of all nodes for `*`. With --cleanup, clears failed entries.
Status history(const Arguments& arguments, const std::string& node, CommandOutput& result);
/// --last: prints when a node was last fenced successfully.
Status last_fenced(const Arguments& arguments, const std::string& node, CommandOutput& result);

}  // namespace relevo::cli::pacemaker::fencing

// Controls the two cluster stacks that a node can run: Corosync with Pacemaker, and Relevo. Both provide the same
// command-line tools, so the same calls work for either.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::migrate {

/// The programs, systemd units and files of one stack.
struct Stack {
  std::string name;            ///< used in messages
  std::string tool_directory;  ///< the directory that contains crm_attribute, cibadmin and the other tools
  std::string membership_unit, manager_unit;  ///< the units of the membership daemon and the resource manager
  std::string cib;                            ///< the CIB file that the resource manager reads at startup
};
[[nodiscard]] const Stack& pacemaker_stack();
[[nodiscard]] const Stack& relevo_stack();

/// Checks that systemd is running and that the stack is installed. Errors: unsupported, without systemd; not_found,
/// with what to install.
Status check_installed(const Stack& stack);
/// Runs one of the stack's tools and returns its output. Errors: the tool's error message.
Result<std::string> run_stack_tool(const Stack& stack, const std::string& program,
                                   const std::vector<std::string>& args);
/// Returns the CIB, including the status, from the local resource manager.
Result<cib::Document> read_cib(const Stack& stack);
/// Writes the CIB file of a stack, as an administrator would for a manual import. The stack's resource manager must not
/// be running.
Status write_cib(const Stack& stack, const cib::Document& document);

/// Returns a property of a systemd unit, or an empty string if it cannot be read.
[[nodiscard]] std::string property_of(const std::string& unit, const std::string& property);
/// Returns whether a unit is in any state other than inactive or failed. A unit that is starting or stopping counts.
[[nodiscard]] bool is_active(const std::string& unit);
/// Returns whether either unit of the stack is active.
[[nodiscard]] bool is_stack_running(const Stack& stack);
/// Returns whether systemd is stopping a unit of the stack. Such a unit still counts as active.
[[nodiscard]] bool is_stack_stopping(const Stack& stack);
/// Returns whether the stack's resource manager starts at boot.
[[nodiscard]] bool is_enabled(const Stack& stack);

}  // namespace relevo::cli::migrate

// Determines which cluster tools a command finds when the kernel or systemd starts it with a fixed PATH.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "resmgr/doctor/host_view.hpp"

namespace relevo::doctor {

/// The PATH of DRBD's handlers. The kernel module sets it.
constexpr std::string_view kernel_path = "/sbin:/usr/sbin:/bin:/usr/bin";
/// The PATH of system services. Source: systemd.exec(5).
constexpr std::string_view systemd_path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// What a shell command needs, and what it would find.
struct ToolSearch {
  std::string missing_program;  ///< the command's own program, if it has an absolute path and is not executable
  bool calls_tools = false;     ///< the command or its script calls a cluster tool, such as cibadmin
  bool calls_fence_peer_script = false;  ///< it runs DRBD's crm-fence-peer script, which places a constraint
  std::string wrong_tool;                ///< the first tool that does not lead to Relevo
  std::string found_at;                  ///< the program that would run as `wrong_tool`; empty if there is none
};

/// Examines a command line, and the script that it runs. It follows assignments to PATH in both.
[[nodiscard]] ToolSearch search_tools(const HostView& host, std::string_view command, std::string_view path);

}  // namespace relevo::doctor

// Recognizes a single command that controls or queries keepalived.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace relevo::script_scan {

/// What a command does to keepalived. `start` includes a restart and a reload. Nodes exchange the numbers.
enum class Action { stop = 0, start = 1, query = 2 };

/// Returns the last component of a path.
[[nodiscard]] inline std::string base_name(const std::string& path) { return path.substr(path.rfind('/') + 1); }
/// Returns whether the program controls or lists processes, services or containers.
[[nodiscard]] bool is_process_tool(const std::string& program);
/// Returns what the command does to keepalived, if anything. `arguments` starts with the program.
/// `reads_process_list` states that the standard input may be the output of a process tool.
[[nodiscard]] std::optional<Action> action_on_keepalived(const std::vector<std::string>& arguments,
                                                         bool reads_process_list);

}  // namespace relevo::script_scan

// Reads the kernel's table of mounts. Source: proc_pid_mountinfo(5).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace relevo {

/// One line of /proc/PID/mountinfo.
struct Mount {
  std::string id, parent;
  std::string device;  ///< `MAJOR:MINOR`
  std::string path;
  std::vector<std::string> options;  ///< of the mount and of its file system
  std::string type, source;
};

/// Returns the mounts in the order of the text. Skips malformed lines.
[[nodiscard]] std::vector<Mount> parse_mount_table(std::string_view text);
/// Decodes escapes such as `\040`, which that table and /etc/fstab use.
[[nodiscard]] std::string without_octal_escapes(std::string_view field);
/// Returns whether a path is the directory itself or lies below it.
[[nodiscard]] bool is_at_or_below(std::string_view path, std::string_view directory);

}  // namespace relevo

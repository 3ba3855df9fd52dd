// Reads the kernel's tables of sockets, and finds the resource to which a process belongs.
#pragma once

#include "resmgr/doctor/work.hpp"

namespace relevo::doctor {

/// Returns the listening sockets in a file such as /proc/net/tcp6, by inode. Their `resource` is empty.
/// `protocol` is `TCP` or `UDP`. Source: proc_net(5).
[[nodiscard]] std::map<std::string, takeover::Listener> parse_socket_table(
    std::string_view table, const std::string& protocol, const std::set<std::string>& virtual_addresses);

/// The contents of the files `cgroup`, `environ` and `cmdline` of a process.
struct ProcessFiles {
  std::string cgroup, environment, command_line;
};

/// Returns whether the process belongs to the resource, as far as those files show.
[[nodiscard]] bool belongs_to(const ProcessFiles& process, const ResourceCheck& resource);

}  // namespace relevo::doctor

// The lab's fence device, with which a node can power off another node of the same lab. Each node has a socket in its
// /run, which is the only way to reach the device. The node's keeper, its parent process outside, serves that socket.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "cli/lab/topology.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::lab {

constexpr const char* power_socket = "/run/relevo-lab-power/socket";  ///< the path inside each node

/// Creates an unbound socket. The keeper creates it and accepts connections, and the host binds it in its file system.
Result<io::Fd> make_power_socket();
/// Binds the socket to `power_socket` and listens on it. Call it inside the host, after its /run is mounted.
Status bind_power_socket(int socket);
/// Accepts one request of the host `requester`, and serves it in a child process. Call it outside the host.
void serve_power_request(const Lab& lab, const Host& requester, const io::Fd& socket);
/// Powers a node on in a child process, and starts the cluster on it unless the lab is bare.
void power_on_in_background(const Lab& lab, const Host& host);

/// Reads from a descriptor until end of file or an error.
[[nodiscard]] std::string read_to_end(int fd);

/// The main function of the fence agent `fence_relevo_lab`, which runs inside a node. Returns the exit code.
int fence_agent_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::lab

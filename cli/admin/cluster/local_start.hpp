// Starts the cluster on this node, for `relevo cluster start` and `crm cluster start`.
#pragma once

#include <cstdint>
#include <string>

namespace relevo::cli::cluster_admin {

/// The highest value of StartRequest::wait_s that the commands accept.
constexpr std::uint32_t longest_start_wait_s = 3600;

/// The parameters of start_local_node().
struct StartRequest {
  std::string root{};         ///< the value of --root
  std::uint32_t wait_s = 60;  ///< how many seconds to wait for the daemons
  bool no_wait = false;
};

/// Starts the daemons and waits until they are operational. Prints the result and returns the exit code.
int start_local_node(const StartRequest& request);

}  // namespace relevo::cli::cluster_admin

// Divides the file descriptors of relevo-resmgrd among their users.
//
// The daemon does not raise its soft limit. Services would inherit it, and select() fails above 1,024 descriptors.
#pragma once

#include <sys/resource.h>

#include <algorithm>
#include <cstddef>

namespace relevo::resmgr {

/// Agents get half of the descriptors, and watched processes a quarter. The rest is for clients and files.
struct DescriptorBudget {
  std::size_t agents = 0;             ///< each running agent takes two pipes and a pidfd
  std::size_t watched_processes = 0;  ///< each takes a pidfd
};

/// Returns the budget for the current soft RLIMIT_NOFILE.
[[nodiscard]] inline DescriptorBudget descriptor_budget() {
  rlimit limit{1024, 1024};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  const auto usable = static_cast<std::size_t>(std::clamp<rlim_t>(limit.rlim_cur, 64, 8192));
  return {usable / 2 / 3, usable / 4};
}

}  // namespace relevo::resmgr

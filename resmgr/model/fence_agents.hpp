// The search path for fence agents.
#pragma once

#include <array>

namespace relevo::model {

/// The directories in search order: the system's, then one that exists only on lab hosts.
constexpr std::array fence_agent_dirs{"/usr/sbin", "/etc/relevo-lab"};

}  // namespace relevo::model

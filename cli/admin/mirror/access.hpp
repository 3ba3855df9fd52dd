// Carries the orders of a command to the nodes. Another node gets them signed, through relevo-hostd.
#pragma once

#include <string>

#include "cli/plans/service/mirror_change.hpp"

namespace relevo::cli::mirror {

/// The hidden command that performs the order on its standard input.
inline constexpr const char* order_command = "service-mirror";

/// Fails unless this process may change the disks of this host.
Status require_root();
/// Returns the access for a command on `local_node`. With `is_confirmed`, it asks no question.
[[nodiscard]] service::MirrorAccess access_from(const std::string& local_node, bool is_confirmed);
/// Performs an order that relevo-hostd has received. Its sandbox hides the kernel's modules and parts of the file
/// system, so the order runs in a transient unit.
Result<nlohmann::json> perform_in_unit(const nlohmann::json& order);
/// Is the body of `order_command`. Returns the text for its standard output.
[[nodiscard]] std::string answer_order(const std::string& text);

}  // namespace relevo::cli::mirror

// Checks that resources run on the same nodes after a migration, and stay there when maintenance mode ends.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::migrate {

/// Returns the names of the nodes that are online and not pending.
[[nodiscard]] std::set<std::string> online_nodes(const cib::Document& document, LocalTime time);
/// Describes each resource that no longer runs where it did before: `web was Started node1 and is Stopped`.
[[nodiscard]] std::vector<UserMessage> location_changes(const cib::Document& before, const cib::Document& now,
                                                        LocalTime time);
/// Describes what Relevo would stop, move or restart if maintenance mode ended now. Starts and promotions are omitted,
/// because they interrupt no service.
[[nodiscard]] std::vector<UserMessage> disruptive_actions(const cib::Document& document, LocalTime time);

}  // namespace relevo::cli::migrate

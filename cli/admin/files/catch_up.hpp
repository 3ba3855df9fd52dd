// Brings this node's files up to date without a command. relevo-hostd runs it in a child process.
#pragma once

#include "cli/admin/files/requests.hpp"
#include "cli/hostd/protocol/messages.hpp"

namespace relevo::cli::files {

/// Catches up with all services, and publishes the result.
[[nodiscard]] hostd::CatchUpLog catch_up();

/// Fetches the revision of another node, and installs it if the rules allow that. The caller holds the store's lock.
/// Returns the sentences about the change. Errors: exists, for a conflict.
Result<std::vector<UserMessage>> fetch_from(const std::string& source, const LocalFiles& files,
                                            const std::string& node);

}  // namespace relevo::cli::files

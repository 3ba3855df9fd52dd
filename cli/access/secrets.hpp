// Which values nobody may read: those of parameters with a telling name, and those that their agent calls private.
#pragma once

#include <string_view>
#include <vector>

#include "cli/verbs/agent.hpp"
#include "common/io/root.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/journal/journal.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::access {

/// Asks each agent once in a few minutes: some take long to say what they are. For one thread.
[[nodiscard]] verbs::AskAgent remembering(verbs::AskAgent ask);

/// An agent that cannot be asked has no secrets but those with a telling name.
[[nodiscard]] bool is_secret(const verbs::AskAgent& ask, const verbs::Agent& agent, std::string_view parameter);

/// The same for what the journal tells of: resources that are there, and those that are gone. `document` may be null.
/// Both must outlive the answer.
[[nodiscard]] model::IsSecret secrets_in(verbs::AskAgent ask, const cib::Document* document,
                                         const std::vector<journal::Entry>& past);

/// Returns the CIB on this node's disk, or an empty one. It names the agents even while the cluster is stopped.
[[nodiscard]] cib::Document read_stored_cib(const io::Root& root);

}  // namespace relevo::cli::access

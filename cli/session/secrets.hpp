// Decides which parameter values must be hidden in output. A value is secret if the parameter's name suggests it, or if
// the agent's metadata marks the parameter as private.
#pragma once

#include <string_view>
#include <vector>

#include "common/io/root.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::session {

/// Wraps `load_metadata` in a cache that keeps each agent's metadata for five minutes, because some agents are slow to
/// produce it. The result is not thread-safe.
[[nodiscard]] edit::MetadataLoader with_metadata_cache(edit::MetadataLoader load_metadata);

/// Returns whether a parameter is secret. If the agent's metadata is unavailable, only the name decides.
[[nodiscard]] bool is_secret(const edit::MetadataLoader& load_metadata, const edit::Agent& agent,
                             std::string_view parameter);

/// Returns the same test for resources that the event history mentions, including deleted ones. `document` may be null.
/// Without metadata, every parameter is secret. `document` and `history` must outlive the returned function.
[[nodiscard]] model::IsSecret secrets_in(edit::MetadataLoader load_metadata, const cib::Document* document,
                                         const std::vector<events::Entry>& history);

/// Returns the CIB on this node's disk, or an empty one. It names the agents even while the cluster is stopped.
[[nodiscard]] cib::Document read_stored_cib(const io::Root& root);

}  // namespace relevo::cli::session

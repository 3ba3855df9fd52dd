// Limits on patterns, rules and nesting, which keep a stored configuration from crashing or stalling every node.
//
// These checks are not part of apply() or Document::parse(), for two reasons. All nodes must apply an ordered change
// with the same result, including nodes of a release that has no such limits. A stored CIB that exceeds a limit must
// still open, so that it can be corrected. The node that receives a request checks it before the change is sent.
#pragma once

#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::cib {

/// Returns one message for each pattern or rule of the document that is invalid or exceeds a limit.
[[nodiscard]] std::vector<UserMessage> limit_violations(const Document& document);

/// Like apply(), but also refuses a change that adds a violation. Violations that `document` already has may remain.
Result<Applied> apply_within_limits(const Document& document, const Change& change);

/// Decides whether a change that a client has sent may be passed on to the cluster.
///
/// A change without rules and patterns can pass although it does not apply to `document`. apply() accepts or rejects
/// it later, at its position in the total order.
Status check_limits(const Document& document, const Change& change);

}  // namespace relevo::cib

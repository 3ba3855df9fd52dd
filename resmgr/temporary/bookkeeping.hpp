// Extends each change that a client sends, so that the records change in the same step as the settings.
//
// The resource manager derives a record from the effect of a change that has passed the ACLs. A client can therefore
// own only what it was allowed to set, and needs no right to write the records.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "resmgr/cib/acl/policy.hpp"
#include "resmgr/model/fence.hpp"
#include "resmgr/temporary/record.hpp"

namespace relevo::temporary {

/// What the operations of a client say besides their effect. The ACL check replaces those operations.
struct Intent {
  std::optional<Claim> claim;
  std::set<std::string> written_ids{};  ///< the elements that they set explicitly, even to the present value
};

/// Removes the claim from the operations, and returns their intent.
[[nodiscard]] Intent take_intent(const cib::Document& document, std::vector<cib::Operation>& operations);
/// Drops the settings that the client may not write. The ACL check allows a write that changes nothing.
void restrict_intent(Intent& intent, const cib::Document& document, const cib::acl::Policy& policy);

/// Returns the operations to append to `change`. There are none if the change does not apply to `document`.
///
/// With a claim, `sender` owns each setting that the change makes. A record ends when a change without a claim alters
/// its setting or sets it again, because the setting then belongs to the administrator.
[[nodiscard]] std::vector<cib::Operation> record_operations(const cib::Document& document, const cib::Change& change,
                                                            const Intent& intent, const Owner& sender,
                                                            const std::vector<model::Fence>& fences);

}  // namespace relevo::temporary

// Applies a user's ACLs to the requests and the snapshots of the local socket.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "resmgr/cib/acl/policy.hpp"
#include "resmgr/controller/controller.hpp"

namespace relevo::resmgr {

/// Checks a request, and replaces a change with its checked form. A request type without a rule is denied.
Status authorize_request(const controller::Controller& controller, const cib::acl::Policy& policy,
                         controller::Request& request);

/// Refuses a change of the declared files of a service. It applies to every user but root, with and without ACLs.
Status check_declared_files(const cib::Document& document, const cib::Change& change);

/// Answers an `access` request. A user without a policy has every right.
Status check_access_request(const cib::Document& document, const std::optional<cib::acl::Policy>& policy,
                            const nlohmann::json& request);

/// Returns the part of the current snapshot that the user may read. Errors: permission, if nothing is readable.
Result<controller::Snapshot> readable_snapshot(const controller::Controller& controller,
                                               const cib::acl::Policy& policy);

}  // namespace relevo::resmgr

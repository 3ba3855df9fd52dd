// Builds the view of the CIB that a running cluster gives to a user whom ACLs restrict.
#pragma once

#include "resmgr/cib/acl/policy.hpp"

namespace relevo::acls {

using cib::acl::Policy;

/// Returns the readable part of the CIB as a valid CIB, so that every command can work on it.
///
/// The view always has the version and the required sections. It omits an element that is invalid without a hidden one,
/// such as a constraint on a hidden resource. It also masks the status values that derive from hidden parameters.
[[nodiscard]] cib::Document view_of(const cib::Document& document, const Policy& policy);

}  // namespace relevo::acls

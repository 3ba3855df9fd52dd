// Maintains the file that tells the other daemons whether ACLs are enabled.
#pragma once

#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::resmgr {

/// Creates or removes the file at io::acl_marker_path(), and logs a failure. It writes only if `enable-acl` has
/// changed. The disk thread does the work, so it is done before a CIB write that is requested afterward.
void update_acl_marker(io::Loop& loop, const io::Root& root, const cib::Document& document);

}  // namespace relevo::resmgr

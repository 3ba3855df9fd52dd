// Checks the members of tags, which validate() does not check.
#pragma once

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Fails if a tag names a node or an unknown ID. Pacemaker accepts both, but earlier releases refuse such a CIB.
Status check_tag_references(const Document& document);

}  // namespace relevo::cib

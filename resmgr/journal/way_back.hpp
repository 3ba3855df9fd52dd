// What takes a change back, for whoever offers that to people.
#pragma once

#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::journal {

/// The patches of a change as operations on the configuration as it is now. Errors: one of them does not fit any more.
Result<std::vector<cib::Operation>> way_back(const cib::Document& document, const Entry& change);
/// Returns the document after those operations.
Result<cib::Document> reverted(const cib::Document& document, const Entry& change);

}  // namespace relevo::journal

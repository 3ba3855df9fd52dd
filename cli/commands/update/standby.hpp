// Sets and ends the standby of an update. The coordinator's process owns it, so the status notices if that is gone.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::update {

/// Puts the node in standby, or ends its standby. A standby that the administrator has set gets no owner.
Status set_standby(const std::string& node, bool is_on);
/// Makes this process the owner of each standby that an earlier coordinator has set.
Status claim_earlier_standby();

}  // namespace relevo::cli::update

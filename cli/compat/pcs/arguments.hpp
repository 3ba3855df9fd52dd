// The words of a pcs-like command: options anywhere, then what is left in order.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "cli/admin/cib/arguments.hpp"
#include "cli/session/session.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

using cib_admin::Arguments;
using session::need_live;
using session::Session;

/// `name=value` words as pairs in their order. Errors: a word without '=', an empty name, a name with two values.
Result<std::vector<std::pair<std::string, std::string>>> parse_pairs(const std::vector<std::string>& words);

}  // namespace relevo::cli::pcs

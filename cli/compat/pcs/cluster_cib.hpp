// Computes the difference between two CIBs, for `pcs cluster cib-push` and `pcs config checkpoint restore`.
#pragma once

#include <string>

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Returns the difference from `before` to `after` as operations on `target`, which may have other changes.
/// The status sections and the version numbers are ignored.
Result<std::vector<cib::Operation>> patch_between(const cib::Document& before, const cib::Document& after,
                                                  const cib::Document& target);

}  // namespace relevo::cli::pcs

// Resolves an address in place of a resource ID, for a command that has not read the CIB yet.
#pragma once

#include <string>

#include "cli/session/cib_source.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::session {

/// If `word` is the address of a resource, replaces it with the ID of that resource. Only an address causes a read of
/// the CIB. If that read fails, `word` does not change, and the command reports the failure in its own format.
/// Errors: those of edit::resolve_resource().
Status resolve_resource_operand(const CibSource& source, std::string& word);

}  // namespace relevo::cli::session

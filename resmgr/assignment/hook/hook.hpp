// Builds the calls of a provider's hook, and reads their results. docs/internals/addresses.md has the contract.
#pragma once

#include <map>
#include <string>

#include "common/io/child.hpp"
#include "common/io/root.hpp"
#include "resmgr/assignment/assignment.hpp"

namespace relevo::assignment {

using Parameters = std::map<std::string, std::string>;

/// Returns the path of the hook in the parameters of an IPaddr2, or an empty string if it has none.
[[nodiscard]] std::string hook_path(const Parameters& parameters);
/// Returns the process for a call. The token in `parameters` must be decrypted.
[[nodiscard]] io::ChildSpec hook_process(Call call, const Parameters& parameters, const std::string& node,
                                         const io::Root& root);
/// Interprets the end of that process. The result does not contain the token.
[[nodiscard]] HookResult hook_result(Call call, const Parameters& parameters, const io::ChildResult& ended);

}  // namespace relevo::assignment

// Tests whether this node could receive the traffic of a virtual IP that has the parameter `via`.
#pragma once

#include <map>
#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::doctor {

/// Tests that the probe port is free, or runs the `check` of the hook. It changes nothing.
///
/// `parameters` are those of IPaddr2, with a decrypted token. Returns whether the address belongs on an interface.
/// Errors: try_again, if the provider gave no definite answer; failed.
Result<bool> check_via(const io::Root& root, const std::string& node,
                       const std::map<std::string, std::string>& parameters, Duration timeout = 30s);

/// Returns whether the hook's `owner` action reports a different server. Returns false if the action fails.
[[nodiscard]] bool has_other_owner(const io::Root& root, const std::string& node,
                                   const std::map<std::string, std::string>& parameters);

}  // namespace relevo::cli::doctor

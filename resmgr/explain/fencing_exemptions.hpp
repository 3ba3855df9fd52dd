// Finds the resources that `requires=nothing` exempts from fencing, and words the warnings about them.
#pragma once

#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::explain {

/// The resources that can run on two nodes although fencing is enabled. Both lists are sorted.
struct FencingExemptions {
  /// Virtual IPs, and the routes and checks that belong to them. keepalived runs these in every partition too.
  std::vector<std::string> addresses;
  std::vector<std::string> others;
};

/// Returns the exempt resources. Without fencing, there are none.
[[nodiscard]] FencingExemptions fencing_exemptions(const cib::Document& document);

/// Returns the warning that fencing does not protect the resources. The list must not be empty.
[[nodiscard]] UserMessage exemption_warning(const std::vector<std::string>& resources);

/// Returns the warnings about a change that exempts other resources than addresses, or that tries to exempt a service.
[[nodiscard]] std::vector<UserMessage> new_exemption_warnings(const cib::Document& before, const cib::Document& after);

}  // namespace relevo::explain

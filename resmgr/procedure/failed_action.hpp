// Finds the failed start or stop that explains why a resource is not in the expected state.
#pragma once

#include <string>
#include <string_view>

#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::procedure {

/// Returns a message such as "the stop of VIP on node 'n1' failed: reason". It is empty if no failure is recorded.
/// `action` is start, stop or promote. For a group, clone or bundle, all primitives in it are searched.
[[nodiscard]] UserMessage failed_action(const cib::Document& document, const std::string& resource,
                                        std::string_view action);

}  // namespace relevo::procedure

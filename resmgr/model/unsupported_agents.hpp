// Lists the resource configurations that work under Pacemaker and cannot work under Relevo. The commands that create
// resources and `relevo migrate check` share this list.
#pragma once

#include <string_view>

#include "common/message/message.hpp"

namespace relevo::model {

/// Returns why no resource with this agent can work, or an empty message. `provider` is empty except for class `ocf`.
[[nodiscard]] UserMessage why_agent_is_unsupported(std::string_view klass, std::string_view provider,
                                                   std::string_view type);

/// Returns why a resource with this instance attribute cannot work, or an empty message.
[[nodiscard]] UserMessage why_parameter_is_unsupported(std::string_view type, std::string_view name,
                                                       std::string_view value);

}  // namespace relevo::model

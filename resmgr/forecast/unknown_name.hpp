// The error for a name that the CIB does not contain.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"

namespace relevo::forecast {

/// Returns a not_found error for `name`. If `known` has a similar name, the error suggests it.
[[nodiscard]] inline tl::unexpected<Error> unknown_name_error(const UserMessage& error, std::string_view name,
                                                              const std::vector<std::string>& known) {
  const auto similar = did_you_mean(name, known);
  return fail(ErrorKind::not_found, similar ? msg::explain::with_suggestion(error, *similar) : error);
}

}  // namespace relevo::forecast

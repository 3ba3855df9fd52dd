// The notice in which a node reports on its systemd units. See notices.hpp.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Its value is a list of the words `KIND=UNIT`, which unit_guard::UnitWatch writes.
inline constexpr std::string_view unit_notice = "relevo-unit-states";

/// Returns the units that run by a manual override, according to this value of the notice.
[[nodiscard]] std::vector<std::string> manual_copies(std::string_view value);

/// Returns the primitives that may be active by a manual override, according to this value of the notice.
/// They include the rest of each group, because the administrator may have mounted its disk or added its address.
[[nodiscard]] std::vector<std::string> resources_of_manual_copies(const Document& document, std::string_view value);

/// Appends one message for each word of a known kind.
void add_unit_notices(std::string_view node, std::string_view value, std::vector<UserMessage>& messages);

}  // namespace relevo::cib

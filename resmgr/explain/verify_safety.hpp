// Finds valid settings that are unsafe in combination. `pcs status`, `crm_verify` and the web UI all show these.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::explain {

/// The settings from cluster.conf that the CIB does not have.
struct MembershipSettings {
  std::uint32_t votes = 0;   ///< of all nodes and of the quorum device
  Duration failure_grace{};  ///< how long a node must be silent before it is fenced
};

/// Returns one warning for each unsafe combination, with the command or setting that corrects it.
/// Without `membership`, as for a CIB file, each node counts as one vote and the timers are not checked.
[[nodiscard]] std::vector<UserMessage> safety_warnings(const cib::Document& document,
                                                       const std::optional<MembershipSettings>& membership);

/// Returns the names of the cluster properties that `relevo vip` or the keepalived import of an earlier release set,
/// and that still have that value. The result is empty for any other cluster.
[[nodiscard]] std::vector<std::string> legacy_vip_properties(const cib::Document& document);
/// Returns the warning about those properties, if there are any.
[[nodiscard]] std::optional<UserMessage> legacy_vip_warning(const cib::Document& document);

}  // namespace relevo::explain

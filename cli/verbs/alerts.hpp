// Edits the alerts in the CIB and their recipients.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/verbs/change.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// The requested settings of an alert or recipient. In an update, a setting that is not given stays unchanged.
/// An empty string removes the description, an option or a meta attribute.
struct AlertWish {
  std::string id;                     ///< generated if it is empty for a new alert or recipient
  std::optional<std::string> target;  ///< the path of the alert agent, or the recipient's value
  std::optional<std::string> description;
  Pairs options, meta;
};

[[nodiscard]] Change create_alert(const Asked& asked, const AlertWish& wish);
[[nodiscard]] Change update_alert(const Asked& asked, const AlertWish& wish);
[[nodiscard]] Change remove_alerts(const Asked& asked, const std::vector<std::string>& ids);

[[nodiscard]] Change add_recipient(const Asked& asked, const std::string& alert, const AlertWish& wish);
[[nodiscard]] Change update_recipient(const Asked& asked, const AlertWish& wish);
[[nodiscard]] Change remove_recipients(const Asked& asked, const std::vector<std::string>& ids);

}  // namespace relevo::cli::verbs

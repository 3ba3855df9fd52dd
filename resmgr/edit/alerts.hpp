// Edits the alerts in the CIB and their recipients.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// The requested settings of an alert or recipient. In an update, a setting that is not given stays unchanged.
/// An empty string removes the description, an option or a meta attribute.
struct AlertSpec {
  std::string id;                     ///< generated if it is empty for a new alert or recipient
  std::optional<std::string> target;  ///< the path of the alert agent, or the recipient's value
  std::optional<std::string> description;
  Pairs options, meta;
};

[[nodiscard]] EditResult create_alert(const EditContext& context, const AlertSpec& spec);
[[nodiscard]] EditResult update_alert(const EditContext& context, const AlertSpec& spec);
[[nodiscard]] EditResult remove_alerts(const EditContext& context, const std::vector<std::string>& ids);

/// Returns `base`, or a similar ID if the document has that one.
[[nodiscard]] std::string new_alert_id(const cib::Document& document, const std::string& base);
/// Creates or updates the alert `spec.id`. Unless `recipient` is empty or the alert has it, it replaces the recipients.
[[nodiscard]] EditResult set_alert(const EditContext& context, const AlertSpec& spec, const std::string& recipient);

[[nodiscard]] EditResult add_recipient(const EditContext& context, const std::string& alert, const AlertSpec& spec);
[[nodiscard]] EditResult update_recipient(const EditContext& context, const AlertSpec& spec);
[[nodiscard]] EditResult remove_recipients(const EditContext& context, const std::vector<std::string>& ids);

}  // namespace relevo::edit

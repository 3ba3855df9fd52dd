// Implements `relevo alert add`, which creates or changes a built-in alert.
#pragma once

#include <optional>
#include <string>

#include "cli/admin/cib/edit_options.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::alert_admin {

/// The receiver to add. Exactly one of `address` and `url` must be set.
struct AddRequest {
  std::optional<std::string> address, url;
  std::string id;                     ///< empty: the alert that has this receiver, or else a new one
  std::optional<std::string> sender;  ///< an empty text removes the sender
};

/// Makes a built-in alert send to the receiver, and prints the result. If one does already, nothing changes.
/// It sends no message, so the receiver may be down.
Status add_alert(const cib_admin::EditOptions& options, const AddRequest& request);

}  // namespace relevo::cli::alert_admin

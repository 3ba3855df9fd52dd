// The built-in alerts, which report incidents by mail or to a webhook. They have no agent: the DC runs the notifier
// for them. docs/internals/notifier.md describes it.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::alerts {

/// The `path` of a built-in alert. The path of an agent is absolute, so it cannot be one of these.
inline constexpr std::string_view mail_path = "builtin:mail", webhook_path = "builtin:webhook";
/// The option that holds the encrypted URL. Its name makes the history, the reports and the API hide it.
inline constexpr const char* url_option = "secret-url";
/// The option that holds the sender of a mail.
inline constexpr const char* sender_option = "from";
/// The hidden command of `relevo` that runs the notifier once. Its operand is the ID of the alert.
inline constexpr const char* notifier_command = "alert-notifier";

/// Returns whether the path is that of a built-in alert.
[[nodiscard]] constexpr bool is_builtin(std::string_view path) { return path == mail_path || path == webhook_path; }
/// Returns the name of the private node attribute in which the notifier keeps the state of an alert.
[[nodiscard]] std::string state_attribute(std::string_view alert);

/// Where a built-in alert sends its messages.
struct Receiver {
  std::string alert;
  bool is_mail = false;
  std::vector<std::string> addresses;  ///< the enabled recipients of a mail
  std::string sender;                  ///< empty if sendmail chooses it
  std::string encrypted_url;
  std::chrono::milliseconds timeout{0};  ///< for one delivery
};

/// Returns nothing if the alert does not exist, is disabled or has an agent. `now` is used to evaluate rules.
[[nodiscard]] std::optional<Receiver> find_receiver(std::string_view alert, const cib::Document& cib, LocalTime now);

/// Accepts one plain address, which can add no header and can name no file or program. Errors: invalid.
Status check_mail_address(std::string_view address);
/// Accepts an HTTP or HTTPS URL. The error does not contain the URL. Errors: invalid.
Status check_webhook_url(std::string_view url);

}  // namespace relevo::alerts

// Delivers one message of a built-in alert, through sendmail or to a webhook. No error contains the URL.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"
#include "resmgr/events/alerts/builtin.hpp"
#include "resmgr/notifier/state.hpp"

namespace relevo::cli::alert_admin {

/// Returns the time in milliseconds since 1970.
[[nodiscard]] std::int64_t wall_clock_ms();

/// Checks that the addresses are valid, or that this node can decrypt the URL. It sends nothing.
Status check_receiver(const alerts::Receiver& receiver, const io::Root& root);
/// Sends the message from `node`, and waits for at most the timeout of the receiver.
Status deliver(const alerts::Receiver& receiver, const notifier::Message& message, const std::string& node,
               const io::Root& root);
/// Implements `relevo alert test`: delivers a test message and prints the result.
Status send_test_message(const alerts::Receiver& receiver, const std::string& node, const io::Root& root);

}  // namespace relevo::cli::alert_admin

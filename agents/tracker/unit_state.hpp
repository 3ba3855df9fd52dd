// The D-Bus messages that query the state of a systemd unit. This file does no I/O; AsyncCheck sends them.
// Source: the D-Bus specification, "Authentication Protocol" and "Message Protocol"; org.freedesktop.systemd1(5).
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace relevo::agents::tracker {

/// systemd's private socket, which root can use without a D-Bus daemon.
constexpr const char* systemd_socket = "/run/systemd/private";

/// Authenticates as root ("30" is the uid "0" in hex). Wait for systemd's reply line before sending the request.
constexpr std::string_view auth_request("\0AUTH EXTERNAL 30\r\nBEGIN\r\n", 26);
/// Returns the request for a unit's ActiveState. `unit` includes the suffix, as in `nginx.service`.
[[nodiscard]] std::string active_state_request(const std::string& unit);
/// Extracts the state from all bytes received so far: `active`, `inactive`, `failed`, `activating` and so on.
/// Returns an empty string if systemd refuses the request, and nothing if the reply is still incomplete.
[[nodiscard]] std::optional<std::string> parse_active_state(std::string_view reply);
/// Returns whether `systemctl is-active` would exit with status 0.
[[nodiscard]] inline bool is_active(std::string_view state) { return state == "active" || state == "reloading"; }

}  // namespace relevo::agents::tracker

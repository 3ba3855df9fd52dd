// The health checks of virtual IPs and services: their syntax, and their form as parameters of ocf:relevo:healthcheck.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::health {

/// One health check.
struct Check {
  enum class Kind : std::uint8_t { http, https, tcp, process, file, command };
  Kind kind = Kind::tcp;
  std::string address{};   ///< the IP address to connect to; empty if the check makes no connection
  std::uint16_t port = 0;  ///< 0 if the check makes no connection
  std::string argument{};  ///< the path of the URL or of the file, the name of the process, or the command
  std::string host{};      ///< the name for the Host header and for TLS, or empty

  /// Returns whether the check sends an HTTP request, with or without TLS.
  [[nodiscard]] bool is_http() const { return kind == Kind::http || kind == Kind::https; }
  bool operator==(const Check&) const = default;
};

/// The default address of a check that every node runs, whether or not it holds the virtual IP.
inline constexpr const char* loopback_address = "127.0.0.1";
/// The parameter of the agent that has the text of a check. ACLs guard it by its name, because a command runs as root.
inline constexpr const char* check_parameter = "relevo_check";
/// The forms of a check, for help texts.
inline constexpr const char* check_syntax =
    "'http PATH|URL', 'https PATH|URL', 'tcp PORT', 'process NAME', 'file PATH' or 'command COMMAND'";

/// Returns whether a check can start with this word.
[[nodiscard]] bool is_check_kind(std::string_view word);
/// Parses a check. It connects to `default_address` unless the text has an IP address or `localhost`. Errors: invalid.
[[nodiscard]] Result<Check> parse_check(std::string_view text, const std::string& default_address);
/// Returns the canonical text that parse_check() reads as this check.
[[nodiscard]] std::string check_text(const Check& check, const std::string& default_address);

/// Returns all parameters of the agent. Those that the check does not use are empty.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> check_parameters(const Check& check);
/// Reads the parameters of the agent. `value` returns an empty string for one that is not set.
[[nodiscard]] Result<Check> check_from_parameters(const std::function<std::string(const char*)>& value);

/// Returns the command under which ocf:relevo:tracker runs the check.
[[nodiscard]] std::string tracker_script(const Check& check);
/// Returns the check that a command of ocf:relevo:tracker stands for.
[[nodiscard]] Check check_from_script(const std::string& script);

}  // namespace relevo::health

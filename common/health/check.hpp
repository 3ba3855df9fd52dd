// The health checks of virtual IPs and services: their types, their syntax and their stored forms.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/health/options.hpp"

namespace relevo::health {

/// The value of Check::address for `at node`. Each node then connects to its own address on the first cluster link.
inline constexpr const char* node_address = "node";

/// One health check.
struct Check {
  enum class Kind : std::uint8_t { http, https, tcp, process, file, command };
  Kind kind = Kind::tcp;
  std::string address{};   ///< the IP address to connect to, or `node_address`; empty if the check makes no connection
  std::uint16_t port = 0;  ///< 0 if the check makes no connection
  std::string argument{};  ///< the path of the URL or of the file, the name of the process, or the command
  std::string host{};      ///< the name for the Host header and for TLS, or empty
  Options options{};

  /// Returns whether the check sends an HTTP request, with or without TLS.
  [[nodiscard]] bool is_http() const { return kind == Kind::http || kind == Kind::https; }
  bool operator==(const Check&) const = default;
};

/// One row of the table of types.
struct CheckType {
  /// What follows the name in the text of a check.
  enum class Operand : std::uint8_t { url, port, word, path, command };
  Check::Kind kind;
  std::string_view name;
  Operand operand;
  std::string_view operand_syntax;  ///< for help texts
  /// The start of the equivalent shell command. If there is none, only ocf:relevo:healthcheck can run the check.
  std::optional<std::string_view> command_prefix{};
  std::uint32_t tracker_failures = 2;  ///< the consecutive failures after which a virtual IP moves
};
/// Returns the row for a check.
[[nodiscard]] const CheckType& type_of(const Check& check);

/// The default address of a check that every node runs, whether or not it holds the virtual IP.
inline constexpr const char* loopback_address = "127.0.0.1";
/// The parameter of the agent that has the text of a check. ACLs guard it by its name, because a command runs as root.
inline constexpr const char* check_parameter = "relevo_check";
/// The tracker has the text of the check NAME in the parameter with this prefix and NAME.
inline constexpr const char* typed_check_prefix = "relevo_check-";
/// Without that parameter, the tracker has the result of tracker_script() in the parameter with this prefix and NAME.
inline constexpr const char* script_prefix = "script-";

/// The value of PATH for the command of a check.
inline constexpr const char* command_search_path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/// The characters that the name of a check can have.
inline constexpr std::string_view name_characters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";

/// Returns the forms of all types, for help texts.
[[nodiscard]] std::string all_check_forms();
/// Returns whether a check can start with this word.
[[nodiscard]] bool is_check_kind(std::string_view word);
/// Parses `[OPTION=VALUE ...] TYPE OPERAND [at node]`. The check connects to `default_address` unless the text has an
/// IP address or `localhost`. A URL with a host name can also be followed by `at ADDRESS`. Errors: invalid.
[[nodiscard]] Result<Check> parse_check(std::string_view text, const std::string& default_address);
/// Returns the canonical text that parse_check() reads as this check.
[[nodiscard]] std::string check_text(const Check& check, const std::string& default_address);

/// Returns whether the check has an option or `at node`. Release 0.4.0 can neither read nor run such a check.
[[nodiscard]] bool needs_release_0_5(const Check& check);
/// Returns the check without its options.
[[nodiscard]] Check with_default_options(Check check);

/// Returns all parameters of the agent. Those that the check does not use are empty.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> check_parameters(const Check& check);
/// Reads the parameters of the agent. `value` returns an empty string for one that is not set.
[[nodiscard]] Result<Check> check_from_parameters(const std::function<std::string(const char*)>& value);

/// Returns the check as a command of ocf:relevo:tracker. Release 0.4.0 knows only this form.
/// In that release, the command fails if needs_release_0_5() is true.
[[nodiscard]] std::string tracker_script(const Check& check);
/// Returns the check that a command of ocf:relevo:tracker stands for.
[[nodiscard]] Check check_from_script(const std::string& script);

/// Returns the name for a check. It has no part of a URL or a command, because those can contain a secret.
[[nodiscard]] std::string check_name(const Check& check);
/// Returns whether `name` is `stem`, or `stem` with a number as in `http-2`.
[[nodiscard]] bool is_numbered_name(std::string_view name, std::string_view stem);

}  // namespace relevo::health

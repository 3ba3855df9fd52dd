// The health checks that a load balancer or `relevo health` can request from one node, and their results.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace relevo::model {

/// One question about the local node.
struct HealthCheck {
  enum class Kind : std::uint8_t { live, quorum, node, started, promoted, unpromoted };
  Kind kind = Kind::live;
  std::string resource{};  ///< set for the last three kinds
};

/// The result of a check. `unknown` means that the resource is not configured.
enum class Health : std::uint8_t { ok, unavailable, unknown };

/// Returns the word that the socket, the HTTP body and `relevo health` use.
[[nodiscard]] constexpr std::string_view health_word(Health health) {
  return health == Health::ok ? "ok" : health == Health::unknown ? "unknown" : "unavailable";
}

/// Reads the result of health_word(). Any other text means `unavailable`.
[[nodiscard]] constexpr Health health_from_word(std::string_view word) {
  for (const auto health : {Health::ok, Health::unknown})
    if (word == health_word(health)) return health;
  return Health::unavailable;
}

inline constexpr std::size_t max_health_path_bytes = 1024;

/// Parses the part of a URL after `/health/`, such as `resource/db/promoted`. Returns nothing for any other text.
[[nodiscard]] inline std::optional<HealthCheck> parse_health_check(std::string_view path) {
  using Kind = HealthCheck::Kind;
  if (path == "live") return HealthCheck{Kind::live};
  if (path == "quorum") return HealthCheck{Kind::quorum};
  if (path == "node") return HealthCheck{Kind::node};
  constexpr std::string_view prefix = "resource/";
  if (!path.starts_with(prefix) || path.size() > max_health_path_bytes) return std::nullopt;
  path.remove_prefix(prefix.size());
  const std::string id(path.substr(0, path.find('/')));
  if (id.empty()) return std::nullopt;
  const auto role = path.substr(id.size());
  if (role.empty()) return HealthCheck{Kind::started, id};
  if (role == "/promoted") return HealthCheck{Kind::promoted, id};
  if (role == "/unpromoted") return HealthCheck{Kind::unpromoted, id};
  return std::nullopt;
}

}  // namespace relevo::model

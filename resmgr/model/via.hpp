// How the network learns which node holds a virtual IP. These are the `via` parameters of IPaddr2.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/text.hpp"

namespace relevo::model {

inline constexpr const char* via_parameter = "via";
inline constexpr const char* via_token_parameter = "via_token";
inline constexpr const char* via_endpoint_parameter = "via_endpoint";
/// If it is false, the provider translates the address, and no node has it on an interface.
inline constexpr const char* via_local_parameter = "via_local";

/// A value of the parameter `via`. Both members are empty for `arp`.
struct Via {
  std::uint16_t probe_port = 0;
  std::string hook{};  ///< an absolute path, or the name of a built-in hook

  [[nodiscard]] bool is_arp() const { return probe_port == 0 && hook.empty(); }
  [[nodiscard]] bool needs_token() const { return hook == "hetzner" || hook == "digitalocean"; }
};

/// Parses `arp`, `probe:PORT`, `hook:PATH` or the name of a provider.
[[nodiscard]] inline std::optional<Via> parse_via(std::string_view text) {
  if (text == "arp") return Via{};
  if (text == "hetzner" || text == "digitalocean" || text == "aws") return Via{.hook = std::string(text)};
  const auto argument = text.substr(text.find(':') + 1);
  if (text.starts_with("hook:/")) return Via{.hook = std::string(argument)};
  const auto port = text.starts_with("probe:") ? parse_uint(argument).value_or(0) : 0;
  if (port == 0 || port > UINT16_MAX) return std::nullopt;
  return Via{.probe_port = static_cast<std::uint16_t>(port)};
}

}  // namespace relevo::model

// The exit reasons for a virtual IP that cannot start because its interface, carrier or subnet is missing.
// The controller parses them to clean up the failure later, so changing their wording changes behavior.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace relevo {

/// Returns the exit reason for an interface without a carrier, such as `the link of eth0 is down`.
[[nodiscard]] inline std::string link_is_down(std::string_view interface) {
  return "the link of " + std::string(interface) + " is down";
}

/// Returns what an exit reason reports as missing: an interface without a carrier, an interface that does not exist, or
/// an address outside all subnets of the host. Returns nothing for any other reason.
[[nodiscard]] inline std::optional<std::string_view> missing_link(std::string_view reason) {
  // The second phrase comes from find_link(), and the third from find_interface(). Both are in common/net.
  constexpr std::string_view phrases[][2] = {
      {"the link of ", " is down"}, {"interface ", " does not exist"}, {" network that contains ", ": give "}};
  for (const auto& [before, after] : phrases) {
    const auto begin = reason.find(before);
    if (begin == std::string_view::npos) continue;
    const auto rest = reason.substr(begin + before.size());
    if (const auto end = rest.find(after); end != std::string_view::npos) return rest.substr(0, end);
  }
  return std::nullopt;
}

}  // namespace relevo

// Recognizes the exit reasons of a virtual IP that failed because its interface, carrier or subnet is missing.
// The controller cleans up such a failure when the missing part returns.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/message/codes/agent.hpp"
#include "common/message/codes/net.hpp"
#include "common/message/message.hpp"

namespace relevo {

/// Returns what an exit reason reports as missing: an interface without a carrier, an interface that does not exist, or
/// an address outside all subnets of the host. Returns nothing for any other reason.
///
/// A reason is verbatim text if it comes from an agent of an earlier release, or if it was read back from the CIB.
[[nodiscard]] inline std::optional<std::string> missing_link(const UserMessage& reason) {
  for (const auto id : std::initializer_list<MessageId>{msg::agent::link_down, msg::net::interface_missing})
    if (const auto found = reason.find(id); !found.empty()) return found.argument("interface").text();
  for (const auto id : std::initializer_list<MessageId>{msg::net::no_network_on_interface, msg::net::no_network})
    if (const auto found = reason.find(id); !found.empty()) return found.argument("address").text();
  if (!reason.code().empty()) return std::nullopt;

  // The frozen wording of earlier releases. Never change these phrases.
  // The CIB stores only the English text of a reason, so the four entries above must keep this wording too.
  constexpr std::string_view frozen_phrases[][2] = {
      {"the link of ", " is down"}, {"interface ", " does not exist"}, {" network that contains ", ": give "}};
  const auto text = reason.text();
  for (const auto& [before, after] : frozen_phrases) {
    const auto begin = text.find(before);
    if (begin == std::string::npos) continue;
    const auto rest = text.substr(begin + before.size());
    if (const auto end = rest.find(after); end != std::string::npos) return rest.substr(0, end);
  }
  return std::nullopt;
}

}  // namespace relevo

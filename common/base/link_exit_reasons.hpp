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

/// Returns a sentence in the frozen wording for a reason that has one of the codes above, and nothing for other
/// reasons.
[[nodiscard]] inline std::optional<std::string> frozen_link_reason(const UserMessage& reason) {
  const auto missing = missing_link(reason);
  if (!missing || reason.code().empty()) return std::nullopt;
  if (!reason.find(msg::agent::link_down).empty()) return "the link of " + *missing + " is down";
  if (!reason.find(msg::net::interface_missing).empty()) return "interface " + *missing + " does not exist";
  return "there is no network that contains " + *missing + ": give nic and cidr_netmask";
}

/// Returns the text with which an agent reports an exit reason.
///
/// The CIB stores only this text, and missing_link() must recognize it there. If the wording in the catalogue does not
/// contain the frozen phrases, the frozen sentence replaces it.
[[nodiscard]] inline std::string exit_reason_text(const UserMessage& reason) {
  auto text = reason.text();
  if (missing_link(verbatim(text)) == missing_link(reason)) return text;
  return frozen_link_reason(reason).value_or(text);
}

}  // namespace relevo

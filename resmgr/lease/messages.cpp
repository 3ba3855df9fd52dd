// A message has one line for each lease: the resource, the address, its interface and creation time, and the end in ms.
// A cut-off message has fields that are separated by null bytes: its name, the delay in ms, whether quorum is needed,
// the socket, and the exempt primitives.
#include "resmgr/lease/messages.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/base/time.hpp"

namespace relevo::lease {
namespace {
constexpr std::string_view cut_off_message_name = "cut-off";
}  // namespace

std::string encode_guarded_leases(const std::vector<GuardedLease>& leases) {
  std::string message;
  for (const auto& lease : leases)
    message += fmt::format("{} {} {} {} {}\n", lease.resource, ip_text(lease.ip), lease.interface, lease.created,
                           to_ms(lease.end.time_since_epoch()));
  return message;
}

std::vector<GuardedLease> decode_guarded_leases(std::string_view message) {
  std::vector<GuardedLease> leases;
  for (const auto& line : split(message, '\n')) {
    const auto parts = words(line);
    if (parts.size() != 5) continue;
    const auto ip = parse_ip(parts[1]);
    const auto interface = parse_uint(parts[2]), created = parse_uint(parts[3]), end = parse_uint(parts[4]);
    if (ip && interface && created && end)
      leases.push_back({parts[0], *ip, static_cast<int>(*interface), static_cast<std::uint32_t>(*created),
                        Instant(std::chrono::milliseconds(*end))});
  }
  return leases;
}

std::string encode_lease_extension(const LeaseExtension& extension) {
  return fmt::format("* {} {}", to_ms(extension.from.time_since_epoch()), to_ms(extension.to.time_since_epoch()));
}

std::optional<LeaseExtension> decode_lease_extension(std::string_view message) {
  const auto parts = words(message.starts_with("* ") ? message : "");
  if (parts.size() != 3) return std::nullopt;
  const auto from = parse_uint(parts[1]), to = parse_uint(parts[2]);
  if (!from || !to) return std::nullopt;
  return LeaseExtension{Instant(std::chrono::milliseconds(*from)), Instant(std::chrono::milliseconds(*to))};
}

std::string encode_cut_off_message(const CutOffMessage& message) {
  const auto& rule = message.rule;
  std::string text(cut_off_message_name);
  const auto add = [&text](const std::string& field) { text.append(1, '\0').append(field); };
  add(rule.delay ? std::to_string(to_ms(*rule.delay)) : "none");
  add(rule.needs_quorum ? "1" : "0");
  add(message.membership_socket);
  for (const auto& resource : rule.exempt) add(resource);
  return text;
}

std::optional<CutOffMessage> decode_cut_off_message(std::string_view text) {
  if (!text.starts_with(cut_off_message_name)) return std::nullopt;
  const auto fields = split(text, '\0');
  if (fields.size() < 4 || fields[0] != cut_off_message_name) return std::nullopt;
  CutOffMessage message;
  message.rule.needs_quorum = fields[2] == "1";
  message.membership_socket = fields[3];
  message.rule.exempt.insert(fields.begin() + 4, fields.end());
  if (const auto delay = parse_uint(fields[1])) message.rule.delay = std::chrono::milliseconds(*delay);
  return message;
}

}  // namespace relevo::lease

// Formats and parses `silent-at-most MS`, the text with which both ends of the membership socket announce heartbeats.
#include "common/base/text.hpp"
#include "common/ipc/membership.hpp"

namespace relevo::ipc {
namespace {
constexpr std::string_view heartbeat_keyword = "silent-at-most";
constexpr std::uint64_t max_timeout_ms = 3'600'000;  // small enough that adding it to a time cannot overflow
}  // namespace

std::string heartbeat_text(Duration timeout) { return fmt::format("{} {}", heartbeat_keyword, to_ms(timeout)); }

std::optional<Duration> parse_heartbeat_timeout(std::string_view text) {
  const auto parts = words(text);
  if (parts.size() != 2 || parts[0] != heartbeat_keyword) return std::nullopt;
  const auto ms = parse_uint(parts[1]);
  if (!ms || *ms == 0 || *ms > max_timeout_ms) return std::nullopt;
  return std::chrono::milliseconds(*ms);
}

}  // namespace relevo::ipc

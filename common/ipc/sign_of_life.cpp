// Formats and parses `silent-at-most MS`, the text with which both ends of the membership socket announce heartbeats.
#include "common/base/text.hpp"
#include "common/ipc/membership.hpp"

namespace relevo::ipc {
namespace {
constexpr std::string_view first_word = "silent-at-most";
constexpr std::uint64_t longest_ms = 3'600'000;  // small enough that adding it to a time cannot overflow
}  // namespace

std::string sign_of_life(Duration longest) { return fmt::format("{} {}", first_word, to_ms(longest)); }

std::optional<Duration> longest_silence(std::string_view text) {
  const auto parts = words(text);
  if (parts.size() != 2 || parts[0] != first_word) return std::nullopt;
  const auto ms = parse_uint(parts[1]);
  if (!ms || *ms == 0 || *ms > longest_ms) return std::nullopt;
  return std::chrono::milliseconds(*ms);
}

}  // namespace relevo::ipc

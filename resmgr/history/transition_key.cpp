// Reads and builds transition keys.
#include "resmgr/history/transition_key.hpp"

#include <charconv>

#include <fmt/format.h>

namespace relevo::op_history {
namespace {

/// Returns the number at the start of the field that follows `colons` colons, or 0.
int key_field(std::string_view key, int colons) {
  for (; colons > 0; --colons) {
    const auto colon = key.find(':');
    if (colon == std::string_view::npos) return 0;
    key.remove_prefix(colon + 1);
  }
  int value = 0;
  std::from_chars(key.data(), key.data() + key.size(), value);
  return value;
}

}  // namespace

int TransitionKey::transition() const { return key_field(text_, 1); }

int TransitionKey::expected_rc() const { return key_field(text_, 2); }

std::string unplanned_transition_key(std::int64_t action, int expected_rc, std::string_view dc_uuid) {
  return fmt::format("{}:-1:{}:{}", action, expected_rc, dc_uuid);
}

}  // namespace relevo::op_history

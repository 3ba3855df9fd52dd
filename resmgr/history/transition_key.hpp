// The transition key, which links a history entry to the action that requested the operation.
// Its text has the form `ACTION:TRANSITION:EXPECTED-RC:DC-UUID`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace relevo::op_history {

/// A view of the text of a transition key. A numeric field that is missing or does not start with a number is 0.
class TransitionKey {
 public:
  explicit TransitionKey(std::string_view text) : text_(text) {}

  [[nodiscard]] std::string_view text() const { return text_; }
  /// Returns the transition number. Two numbers are comparable only if dc_uuid() is the same.
  [[nodiscard]] int transition() const;
  /// Returns the exit code that counts as success.
  [[nodiscard]] int expected_rc() const;
  /// Returns the UUID of the DC that requested the operation.
  [[nodiscard]] std::string_view dc_uuid() const { return text_.substr(text_.rfind(':') + 1); }

 private:
  std::string_view text_;
};

/// Returns the key of an operation that no transition requested, such as an urgent stop or a simulated operation.
/// Its transition number is -1. Such a key is needed because only the expected exit code identifies a failure.
[[nodiscard]] std::string unplanned_transition_key(std::int64_t action, int expected_rc, std::string_view dc_uuid);

}  // namespace relevo::op_history

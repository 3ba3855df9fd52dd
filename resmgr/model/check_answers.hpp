// The node attribute in which a tracker publishes its failing health checks, each with its last answer.
// The name starts with `#`, so the status does not list it. Release 0.4.0 neither writes nor reads it.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

namespace relevo::model {

/// The name of the attribute is this prefix and the name of the tracker.
inline constexpr std::string_view check_answers_prefix = "#failing-";
/// The value of the attribute until each check has a result.
inline constexpr std::string_view check_answers_pending = "pending";

/// The English answers, by the name of the check. A name that may contain a secret is replaced by check_number_key().
using CheckAnswers = std::map<std::string, std::string>;

/// Returns the key for the check at this position, from 0, among the sorted names of the tracker's checks.
[[nodiscard]] std::string check_number_key(std::size_t position);
/// Returns the value of the attribute: `none`, or a list such as `tcp-53=cannot connect|file-a=no such file`.
/// Long answers are shortened, and a long list omits its later answers, but no name.
[[nodiscard]] std::string check_answers_text(const CheckAnswers& answers);
/// Parses the result of check_answers_text(). Accepts any text, and skips the parts that it does not understand.
[[nodiscard]] CheckAnswers read_check_answers(std::string_view text);

}  // namespace relevo::model

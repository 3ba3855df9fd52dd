// Parses --timeout, whose unit defaults to seconds.
#include "cli/compat/pacemaker/timeout_option.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {

Result<session::Session> open_with_timeout(const Arguments& arguments, std::optional<Duration> fallback) {
  const auto text = arguments.value("timeout", "0");
  const auto time = parse_duration(text);
  if (!time) return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_timeout(text));
  constexpr std::chrono::milliseconds longest = std::chrono::days(20);  // poll() takes an int of milliseconds
  const auto timeout = time->count() > 0 ? std::optional<Duration>(std::min(*time, longest)) : fallback;
  return session::Session::open_for_tool(arguments.value("root"), session::selected_file(), timeout);
}

}  // namespace relevo::cli::pacemaker

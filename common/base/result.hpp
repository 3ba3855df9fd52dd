// Result and Error: how expected failures travel. Not for broken invariants (assert.hpp).
#pragma once

#include <fmt/format.h>

#include <string>
#include <tl/expected.hpp>
#include <utility>

#include "common/message/message.hpp"

namespace relevo {

/// What kind of failure it is, for callers that must choose (exit codes are chosen only in cli/).
enum class ErrorKind {
  failed,         ///< anything without a better word
  invalid,        ///< the input is wrong; the same call fails again
  not_found,      ///< the named object does not exist
  exists,         ///< the named object exists already
  not_connected,  ///< the daemon or peer does not answer: nothing was done
  no_quorum,      ///< refused because the partition has no quorum: nothing was done
  permission,     ///< the caller lacks a right
  timeout,        ///< no answer in time: may have been applied
  unsupported,    ///< known, but this version cannot do it
  try_again,      ///< busy or in a membership change: nothing was done
};

/// An expected failure. Its reason names the file, line, element or argument.
struct Error {
  Error() = default;
  explicit Error(UserMessage why);
  Error(UserMessage why, ErrorKind error_kind);
#ifndef RELEVO_INTERNAL
  /// For programs that use the client library, and have no catalogue.
  Error(const std::string& text, ErrorKind error_kind = ErrorKind::failed) : Error(verbatim(text), error_kind) {}
#endif

  UserMessage reason;
  /// The English text of `reason`, for printing. Never search it or assign to it.
  std::string message;
  ErrorKind kind = ErrorKind::failed;
};

template <class T>
using Result = tl::expected<T, Error>;
using Status = Result<void>;

/// Makes a failed Result: `return fail(msg::config::unknown_key(line, key));`
[[nodiscard]] tl::unexpected<Error> fail(UserMessage reason);
/// The same with a kind.
[[nodiscard]] tl::unexpected<Error> fail(ErrorKind kind, UserMessage reason);

#ifndef RELEVO_INTERNAL
/// For programs that use the client library, and have no catalogue.
template <class... Args>
[[nodiscard]] tl::unexpected<Error> fail(ErrorKind kind, fmt::format_string<Args...> format, Args&&... args) {
  return fail(kind, verbatim(fmt::format(format, std::forward<Args>(args)...)));
}
template <class... Args>
[[nodiscard]] tl::unexpected<Error> fail(fmt::format_string<Args...> format, Args&&... args) {
  return fail(verbatim(fmt::format(format, std::forward<Args>(args)...)));
}
#endif

/// Passes an error up with its context in front: `loading cluster.conf: line 7: ...`.
[[nodiscard]] tl::unexpected<Error> in_context(const Error& error, const UserMessage& context);
/// The same with a name or a path as the context.
[[nodiscard]] tl::unexpected<Error> in_context(const Error& error, std::string_view name);

/// Passes an error up unchanged.
[[nodiscard]] inline tl::unexpected<Error> pass(Error error) { return tl::unexpected<Error>(std::move(error)); }

}  // namespace relevo

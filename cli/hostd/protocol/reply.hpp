// The reply to a request and the callbacks that deliver it. Local commands, other hosts and the web UI use the same
// types. A request consists of an operation name and JSON arguments.
#pragma once

#include <functional>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/stored_message.hpp"
#include "cli/hostd/protocol/wire.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hostd {

using protocol::default_port;
using protocol::frame_progress;
using protocol::frame_reply;
using protocol::frame_request;
using protocol::stored_message;
using protocol::with_message;

/// The result of a request. `status` is an HTTP code: 200 success, 400 invalid arguments, 401 not authenticated,
/// 403 forbidden, 404 not found, 409 conflict, 500 failed, 503 unreachable.
struct Reply {
  unsigned status = 200;
  nlohmann::json body = nlohmann::json::object();

  [[nodiscard]] bool ok() const { return status == 200; }
  /// Returns the error message. It is empty after success, and verbatim text if an earlier release sent the reply.
  [[nodiscard]] UserMessage reason() const;
  /// Returns the English text of reason(), for a field of a fixed format. Never search it.
  [[nodiscard]] std::string message() const { return reason().text(); }
  /// Returns reason() with the host name as a prefix, unless that host is already the subject of the message.
  [[nodiscard]] UserMessage message_of(const std::string& host) const;
};
/// Returns an error reply.
[[nodiscard]] Reply error_reply(unsigned status, const UserMessage& message);

/// Returns the member `name`, or an empty object if it is missing or not an object. Safe for untrusted input.
[[nodiscard]] nlohmann::json object_of(const nlohmann::json& from, const char* name);

/// Returns whether the text is acceptable as a host name or an address. Such text comes from users and other hosts, and
/// becomes an argument of commands, including commands that users paste into a shell.
[[nodiscard]] bool is_host_name(const std::string& text);

/// The origin of a request.
struct Sender {
  std::string key{}, address{};  ///< of a host. It has proved that it owns the key, which is not necessarily trusted.
  std::string user{};            ///< of a local command or of the web UI
};

/// The callbacks through which a handler responds to one request.
struct Responder {
  std::function<void(const std::string&)> progress;  ///< sends a progress line for the user; can be empty
  std::function<void(Reply)> end;                    ///< sends the final reply; must be called exactly once
  /// Reports an error on one host while the others continue. Can be empty, because the final reply repeats the error.
  std::function<void(const UserMessage&)> host_error = {};
  Sender sender = {};

  /// Sends a progress line that starts with `Warning: `. Does nothing if `progress` is empty.
  void warn(const UserMessage& message) const;
};

}  // namespace relevo::cli::hostd

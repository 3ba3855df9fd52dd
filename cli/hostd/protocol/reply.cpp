// Builds error replies, and reads and validates the arguments of requests.
#include "cli/hostd/protocol/reply.hpp"

#include <algorithm>
#include <string_view>

#include <nlohmann/json.hpp>

#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {
namespace {

/// Returns whether the message is about `host` and names it. A fully qualified name also matches its short form.
bool has_host_as_subject(const UserMessage& message, const std::string& host) {
  // Verbatim text comes from an earlier release or from a command, so it has no code.
  if (message.code().empty()) return message.text().starts_with(host);
  return message.is_any_of({msg::hostd::connect_failed, msg::hostd::connection_lost, msg::hostd::no_response,
                            msg::hostd::protocol_mismatch, msg::hostd::signature_invalid,
                            msg::hostd::requester_not_trusted}) &&
         message.argument("host").text().starts_with(host);
}

}  // namespace

UserMessage Reply::reason() const {
  if (ok()) return {};
  const auto stored = stored_message(object_of(body, "error"), "message");
  return stored.empty() ? msg::hostd::request_failed(status) : stored;
}

UserMessage Reply::message_of(const std::string& host) const {
  const auto cause = reason();
  return has_host_as_subject(cause, host) ? cause : msg::general::context(host, cause);
}

Reply error_reply(unsigned status, const UserMessage& message) {
  return {status, {{"error", with_message(nlohmann::json::object(), "message", message)}}};
}

void Responder::warn(const UserMessage& message) const {
  if (progress) progress("Warning: " + message.text());
}

nlohmann::json object_of(const nlohmann::json& from, const char* name) {
  const auto found = from.is_object() ? from.find(name) : from.end();
  return found != from.end() && found->is_object() ? *found : nlohmann::json::object();
}

bool is_host_name(const std::string& text) {
  return !text.empty() && text.size() <= 255 && text.front() != '-' &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                  std::string_view("-_.:").find(c) != std::string_view::npos;
         });
}

}  // namespace relevo::cli::hostd

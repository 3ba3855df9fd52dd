// The security headers and the JSON error format of the HTTP API.
#include "cli/hostd/api/responses.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr const char* content_security_policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'none'; "
    "base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";

std::string dump(const json& value) { return value.dump(-1, ' ', false, json::error_handler_t::replace); }

struct HttpError {
  unsigned status;
  std::string_view id;
};

HttpError http_error_of(ErrorKind kind) {
  switch (kind) {
    case ErrorKind::invalid:
    case ErrorKind::unsupported:
      return {400, "invalid"};
    case ErrorKind::not_found:
      return {404, "not_found"};
    case ErrorKind::exists:
      return {400, "exists"};
    case ErrorKind::permission:
      return {403, "permission"};
    case ErrorKind::no_quorum:
      return {503, "no_quorum"};
    case ErrorKind::not_connected:
      return {503, "not_running"};
    case ErrorKind::try_again:
      return {503, "try_again"};
    case ErrorKind::timeout:
      return {503, "timeout"};
    default:
      return {400, "failed"};
  }
}

}  // namespace

io::HttpHeaders common_headers(std::string_view type) {
  return {{"Content-Type", std::string(type)},
          {"Content-Security-Policy", content_security_policy},
          {"X-Content-Type-Options", "nosniff"},
          {"Referrer-Policy", "no-referrer"},
          {"Cache-Control", "no-store"}};
}

io::HttpResponse json_response(const json& value, unsigned status) {
  return {status, common_headers("application/json"), dump(value) + "\n"};
}

io::HttpResponse text_response(std::string text) {
  return {200, common_headers("text/plain; charset=utf-8"), std::move(text)};
}

io::HttpResponse error_response(unsigned status, std::string_view id, const UserMessage& message, json details,
                                MessageIndex index) {
  json error{{"id", id}, {"message", index.add(message)}, {"details", std::move(details)}};
  return json_response({{"error", index.with_said(std::move(error))}}, status);
}

io::HttpResponse error_response(const Error& error, json details, MessageIndex index) {
  const auto kind = http_error_of(error.kind);
  return error_response(kind.status, kind.id, error.reason, std::move(details), std::move(index));
}

std::string event_text(std::string_view name, const json& value) {
  return fmt::format("event: {}\ndata: {}\n\n", name, dump(value));
}

bool is_same_origin(const io::HttpRequest& request) {
  const auto host = request.header("host"), site = request.header("sec-fetch-site");
  if (host.empty() || request.header("origin") != fmt::format("https://{}", host)) return false;
  return site.empty() || site == "same-origin";
}

}  // namespace relevo::cli::hostd::api

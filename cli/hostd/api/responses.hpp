// Builds the HTTP responses of the web UI, with their security headers, and checks the origin of requests. Pure.
#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/said.hpp"
#include "common/base/result.hpp"
#include "common/io/http.hpp"

namespace relevo::cli::hostd::api {

/// Returns the headers of every response. `type` is the content type.
///
/// Do not add a header that applies to a whole host name, such as Strict-Transport-Security. It would also affect the
/// web servers that the cluster runs under the same name.
[[nodiscard]] io::HttpHeaders common_headers(std::string_view type);

/// Returns a JSON response.
[[nodiscard]] io::HttpResponse json_response(const nlohmann::json& value, unsigned status = 200);
[[nodiscard]] io::HttpResponse text_response(std::string text);
/// Returns an error response. `id` is the error code, which programs evaluate and the web UI translates. `index` has
/// the messages whose texts are in `details`.
[[nodiscard]] io::HttpResponse error_response(unsigned status, std::string_view id, const UserMessage& message,
                                              nlohmann::json details = nlohmann::json::object(),
                                              MessageIndex index = {});
/// Returns an error response whose status and code follow from the kind of the error.
[[nodiscard]] io::HttpResponse error_response(const Error& error, nlohmann::json details = nlohmann::json::object(),
                                              MessageIndex index = {});

/// Formats one server-sent event.
[[nodiscard]] std::string event_text(std::string_view name, const nlohmann::json& value);

/// Guards against cross-site request forgery. Returns whether `Origin` matches the `Host` header, and whether
/// `Sec-Fetch-Site`, if the browser sends it, is `same-origin`.
[[nodiscard]] bool is_same_origin(const io::HttpRequest& request);

}  // namespace relevo::cli::hostd::api

// Generates the OpenAPI 3.1 document of the HTTP API from the tables of routes and change requests.
#pragma once

#include <string>
#include <string_view>

namespace relevo::cli::hostd::api {

/// Returns the document as JSON text, with a final newline.
[[nodiscard]] const std::string& openapi_document();

/// Returns the text of schemas.json, which describes the response bodies, body members, parameters and errors.
[[nodiscard]] std::string_view schemas_json();

}  // namespace relevo::cli::hostd::api

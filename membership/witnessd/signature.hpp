// Signature Version 4 for S3, and its variant for Google Cloud Storage.
#pragma once

#include <string>
#include <string_view>

#include "common/http/client.hpp"
#include "common/witness/credentials.hpp"

namespace relevo::witness {

/// Returns the host of a URL, with its port.
[[nodiscard]] std::string host_of(std::string_view url);
/// Returns the URL of an object, with its path in the canonical encoding.
[[nodiscard]] std::string object_url(std::string_view location, std::string_view name);
/// Returns whether the URL is Google's, which ignores the condition of S3.
[[nodiscard]] bool is_google(std::string_view url);

/// Adds the headers that authenticate a request for an object_url(). The names of its headers must be in lower case.
void sign(http::Request& request, const AccessKey& key, const std::string& region, WallTime now);

}  // namespace relevo::witness

// The signer of libcurl is not used, because the versions of the supported distributions sign incorrectly.
#include "membership/witnessd/signature.hpp"

#include <fmt/chrono.h>
#include <sodium.h>

#include <array>
#include <cctype>
#include <charconv>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/base/url.hpp"

namespace relevo::witness {
namespace {

std::string sha256_hex(std::string_view text) {
  std::array<std::uint8_t, crypto_hash_sha256_BYTES> hash{};
  crypto_hash_sha256(hash.data(), as_bytes(text).data(), text.size());
  return to_hex(hash.data(), hash.size());
}

Bytes hmac(const Bytes& key, std::string_view text) {
  crypto_auth_hmacsha256_state state;
  Bytes result(crypto_auth_hmacsha256_BYTES);
  crypto_auth_hmacsha256_init(&state, key.data(), key.size());
  crypto_auth_hmacsha256_update(&state, as_bytes(text).data(), text.size());
  crypto_auth_hmacsha256_final(&state, result.data());
  return result;
}

std::size_t start_of_path(std::string_view url) { return url.size() - split_url(url).rest.size(); }

}  // namespace

std::string host_of(std::string_view url) { return to_lower(split_url(url).authority); }

std::string object_url(std::string_view location, std::string_view name) {
  std::string url(location.substr(0, start_of_path(location)));
  const auto path = fmt::format("{}/{}", location.substr(url.size()), name);
  for (std::size_t i = 0; i < path.size(); ++i) {
    auto byte = static_cast<unsigned char>(path[i]);
    // The user may have encoded the path already.
    if (unsigned char decoded = 0; byte == '%' && i + 3 < path.size() &&
                                   std::from_chars(&path[i + 1], &path[i + 3], decoded, 16).ptr == &path[i + 3]) {
      byte = decoded;
      i += 2;
    }
    const auto c = static_cast<char>(byte);
    if (std::isalnum(byte) == 0 && std::string_view("-._~/").find(c) == std::string_view::npos)
      url += fmt::format("%{:02X}", byte);
    else if (c != '/' || !url.ends_with('/'))
      url += c;
  }
  return url;
}

bool is_google(std::string_view url) {
  const auto host = "." + host_of(url);
  return host.substr(0, host.find(':')).ends_with(".storage.googleapis.com");
}

void sign(http::Request& request, const AccessKey& key, const std::string& region, WallTime now) {
  const bool google = is_google(request.url);
  const std::string version = google ? "GOOG4" : "AWS4", prefix = google ? "x-goog-" : "x-amz-";
  const auto time = fmt::format("{:%Y%m%dT%H%M%SZ}", fmt::gmtime(static_cast<std::time_t>(now.seconds)));
  const auto body_hash = sha256_hex(request.body);
  auto& headers = request.headers;
  headers["host"] = host_of(request.url);
  headers[prefix + "date"] = time;
  headers[prefix + "content-sha256"] = body_hash;
  if (!key.session_token.empty()) headers[prefix + "security-token"] = key.session_token;

  auto canonical = fmt::format("{}\n{}\n\n", request.method, request.url.substr(start_of_path(request.url)));
  std::vector<std::string> names;
  for (const auto& [name, value] : headers) {
    canonical += fmt::format("{}:{}\n", name, value);
    names.push_back(name);
  }
  canonical += fmt::format("\n{}\n{}", join(names, ";"), body_hash);
  const std::vector<std::string> scope{time.substr(0, 8), region, google ? "storage" : "s3",
                                       to_lower(version) + "_request"};
  auto secret = to_bytes(version + key.secret);
  for (const auto& part : scope) secret = hmac(secret, part);
  const auto signature =
      hmac(secret, fmt::format("{}-HMAC-SHA256\n{}\n{}\n{}", version, time, join(scope, "/"), sha256_hex(canonical)));
  headers["authorization"] =
      fmt::format("{}-HMAC-SHA256 Credential={}/{}, SignedHeaders={}, Signature={}", version, key.id, join(scope, "/"),
                  join(names, ";"), to_hex(signature.data(), signature.size()));
}

}  // namespace relevo::witness

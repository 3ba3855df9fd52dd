// The files with which a node authenticates to the store of a witness. No error quotes their content.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::witness {

/// The names of the files in the configuration directory.
inline constexpr const char *credentials_file = "witness.credentials", *ca_file = "witness-ca.pem";

/// A key for S3.
struct AccessKey {
  std::string id{}, secret{}, session_token{};
};
/// Parses the format of AWS's `credentials` file. It uses the profile `default`, or the only one.
Result<AccessKey> parse_access_key(std::string_view text);

/// A shared access signature for Azure.
struct SasToken {
  std::string query{};
  std::optional<WallTime> expires{};
};
/// Parses a token, or a URL whose query is one.
Result<SasToken> parse_sas_token(std::string_view text);

}  // namespace relevo::witness

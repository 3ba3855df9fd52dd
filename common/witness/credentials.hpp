// The files with which a node authenticates to the store of a witness. No error quotes their content.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/config/witness_stores.hpp"

namespace relevo::witness {

/// The names of the files in the configuration directory.
inline constexpr const char *credentials_file = "witness.credentials", *ca_file = "witness-ca.pem";
/// While a command replaces these files, the previous ones stay beside them with this suffix.
inline constexpr const char* previous_suffix = ".previous";

/// Returns the credentials with a first line, a comment, that names the only store that may receive them.
[[nodiscard]] std::string with_location(std::string_view credentials, std::string_view location);
/// Errors: the credentials name another store. Those without such a line are accepted.
Status check_location(std::string_view credentials, std::string_view location);

/// The content of the two files. An empty `ca` selects the CAs of the system.
struct StoreFiles {
  std::string credentials{}, ca{};
};
/// Returns the files for the store at `location`: the installed ones, or else the previous ones.
/// During a move, the files and cluster.conf do not change at the same moment, and a power loss can end the move
/// between the two. `read` takes the name of a file. Errors: those of the installed files.
Result<StoreFiles> select_files(std::string_view location,
                                const std::function<Result<std::string>(const std::string&)>& read);

/// A key for S3.
struct AccessKey {
  std::string id{}, secret{}, session_token{};
  std::string guessed_profile{};  ///< the profile with the key, if the file has several and that one is not `default`
};
/// Parses the format of AWS's `credentials` file. It uses the profile `default`, or the only one that has a key.
/// It also accepts shell variables, the CSV file of the AWS console, and the JSON output of `aws` and of MinIO.
Result<AccessKey> parse_access_key(std::string_view text);

/// A shared access signature for Azure.
struct SasToken {
  std::string query{};
  std::optional<WallTime> expires{};
};
/// Parses a token, a URL whose query is one, a connection string, or the assignment of one of those to a variable.
Result<SasToken> parse_sas_token(std::string_view text);

/// Valid credentials of any format.
struct Credentials {
  std::string text{};  ///< what a node installs. Of an AWS file it is only the key in use, and not the other profiles
  std::optional<WallTime> expires{};
  bool is_temporary = false;  ///< an access key that expires at an unknown time
  std::vector<UserMessage> warnings{};
};
/// Checks the content of a file with credentials.
Result<Credentials> read_credentials(config::CredentialFormat format, std::string_view text);

}  // namespace relevo::witness

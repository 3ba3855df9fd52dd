// The table of the stores that a witness can use. Everything that differs between them outside relevo-witness is here.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace relevo::config {

struct WitnessConfig;

/// Identifies a type of store. Files and messages have the name from the table, and never this number.
enum class StoreId : std::uint8_t { s3, azure, directory };

/// The format of the file with which a node authenticates. common/witness/credentials.hpp reads it.
enum class CredentialFormat : std::uint8_t { none, access_key, sas_token };

/// One row of the table.
struct StoreType {
  StoreId id;
  std::string_view name;  ///< in cluster.conf, on the command line and in messages between processes
  bool has_url = false;   ///< the location is a URL, and not a path on a file share
  bool needs_region = false;
  /// A request that gets no answer may be sent again. On a file share, the first one would still be waiting.
  bool repeats_requests = false;
  CredentialFormat credentials = CredentialFormat::none;
  std::string_view credentials_option{};                     ///< the option that names the file with the credentials
  std::string_view location_prompt{}, credentials_prompt{};  ///< the questions of `relevo fencing setup`

  /// Returns the placeholder for the location in a help text.
  [[nodiscard]] const char* operand() const { return has_url ? "URL" : "PATH"; }
};

/// Returns all rows.
[[nodiscard]] std::span<const StoreType> store_types();
/// Returns the row of a configured witness.
[[nodiscard]] const StoreType& store_type(const WitnessConfig& witness);
/// Returns the row with this name, or null.
[[nodiscard]] const StoreType* find_store_type(std::string_view name);

/// Lists the stores in a text. `pattern` gets the name and the operand of each, as in `'{} {}'`.
[[nodiscard]] std::string list_store_types(std::string_view pattern, std::string_view separator,
                                           std::string_view last_separator);

}  // namespace relevo::config

// Reads the options that describe a witness. `quorum witness add` and `fencing setup` share them.
#pragma once

#include <string>
#include <vector>

#include "cli/support/options.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::witness_admin {

/// The options as the user has typed them.
struct WitnessOptions {
  std::string type{}, location{}, region{}, key_file{}, sas_file{}, ca_file{}, late_claim{};
  bool operator==(const WitnessOptions&) const = default;
};

/// Returns `options`, followed by the options of a witness and --root.
[[nodiscard]] std::vector<Option> with_witness_options(std::vector<Option> options);
/// Returns the values of those options.
[[nodiscard]] WitnessOptions options_of(const Arguments& args, const std::string& type, const std::string& location);

/// Returns the member of `options` that names the file with the credentials of a store, or null if it needs none.
[[nodiscard]] std::string* credentials_path(WitnessOptions& options, const config::StoreType& type);
/// Returns the error for a type of store that the table does not have.
[[nodiscard]] UserMessage unknown_type();

/// A witness that has not been tested yet.
struct Candidate {
  config::WitnessConfig config{};
  std::string credentials{}, ca{};      ///< the content of the files
  bool is_new = true;                   ///< the cluster does not use this location yet
  std::vector<UserMessage> warnings{};  ///< about the credentials
};

/// Checks the options and reads the files. For the location that is in use, an omitted option keeps its value.
Result<Candidate> read_candidate(const io::Root& root, const config::ClusterConfig& cluster, WitnessOptions options);

}  // namespace relevo::cli::witness_admin

// Converts between a CIB and a manifest, which is the YAML file of `relevo export` and `relevo apply`.
// This module reads no files and runs no agents. docs/guide/apply.md describes the format.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/agent.hpp"

namespace relevo::manifest {

/// The size limit of a manifest.
inline constexpr std::size_t max_manifest_bytes = 8U << 20;

/// Returns the configuration as a manifest. It has the passwords that the CIB has. A stored secret is `lrm://`.
[[nodiscard]] std::string export_manifest(const cib::Document& document);

/// Returns the encrypted value for `{secret: {file: PATH}}`. If the secret is unchanged, it must return the stored
/// text.
using SecretLoader =
    std::function<Result<std::string>(pugi::xml_node primitive, const std::string& parameter, const std::string& path)>;

struct ApplyOptions {
  std::string file_name = "config";      ///< for messages
  bool prune = false;                    ///< also remove what the manifest does not own
  bool force = false;                    ///< forceable errors become warnings
  bool live = false;                     ///< the CIB comes from the running cluster
  edit::MetadataLoader load_metadata{};  ///< if empty, parameters are not checked against their agents
  edit::AddressProbe probe{};
  SecretLoader load_secret{};  ///< if empty, a secret file is an error
  /// Read and write the ownership record. Only a user who may read and write the whole CIB can do so.
  bool track_ownership = true;
  /// Only the differences are needed, so a pending rollback is not an error.
  bool compare_only = false;
  LocalTime now{{}, {}};  ///< for the rules that decide whether a resource is enabled
};

/// One difference between the cluster and the manifest.
struct Difference {
  std::string object;   ///< the ID or node name; empty for properties and defaults
  std::string setting;  ///< the name of the setting; empty if the whole object differs
  UserMessage message;  ///< has no secrets
};

/// What applying a manifest would do.
struct ApplyPlan {
  cib::Document document;  ///< the resulting CIB, with the current status
  /// Send these with cib::Guard::configuration. Without differences, they are empty or update only the record.
  std::vector<cib::Operation> operations{};
  std::vector<Difference> differences{};
  std::vector<std::string> removed_resources{};  ///< the primitives and bundles that must stop first
  std::vector<UserMessage> warnings{};
  std::vector<std::string> unlisted{};      ///< the objects that only `prune` would remove; they count as drift
  std::vector<std::string> replacements{};  ///< the new primitives that may be removed ones under another name
};

/// Compares a manifest with a CIB. Errors: invalid, with one line for each mistake; try_again, if a rollback is
/// pending.
Result<ApplyPlan> plan_apply(const cib::Document& current, std::string_view text, const ApplyOptions& options);

}  // namespace relevo::manifest

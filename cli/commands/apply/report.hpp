// Collects what `relevo apply` reports, and prints it as text or as JSON.
#pragma once

#include <optional>

#include "cli/session/session.hpp"
#include "resmgr/manifest/forecast.hpp"

namespace relevo::cli::apply_commands {

/// The last change of a setting or object, from the history of the cluster.
struct LastChange {
  std::string user, node, client;  ///< `client` is empty if the cluster itself made the change
  WallTime at{};
};

/// The predicted effect of an apply on the resources.
struct Effect {
  bool is_known = true;       ///< false in safe mode
  bool is_disruptive = true;  ///< the user must confirm the change
  /// The description of each step, from status::effects_text(). There are two if removed resources stop first.
  std::vector<std::string> steps{};
  std::vector<UserMessage> actions{}, warnings{};  ///< of all steps
  std::map<std::string, manifest::Downtime> downtimes{};
};

/// Everything that one run of the command has found and done.
struct Report {
  std::vector<manifest::Difference> differences{};
  std::vector<std::optional<LastChange>> last_changes{};  ///< for each difference; only --check fills it
  std::vector<std::string> unlisted{};
  std::vector<UserMessage> warnings{}, errors{};
  std::optional<Effect> effect{};
  bool is_applied = false;

  /// Returns whether the cluster differs from the file, or has objects that the file lacks.
  [[nodiscard]] bool has_drift() const { return !differences.empty() || !unlisted.empty(); }
};

/// Returns the last change of each difference. The list is empty for a CIB file.
[[nodiscard]] std::vector<std::optional<LastChange>> last_changes(session::Session& session,
                                                                  const std::vector<manifest::Difference>& differences);
/// Predicts what would start, stop or move, and the downtime.
Result<Effect> predict_effect(const session::Session& session, const manifest::ApplyPlan& plan);

/// Prints the differences and the unlisted objects. For --check, it names all of these objects.
void print_differences(const Report& report, const std::string& file, bool is_check);
/// Prints the result of predict_effect().
void print_effect(const Effect& effect);
/// Prints the whole report as one JSON document. docs/internals/manifest.md describes its fields.
void print_json_report(const Report& report);

}  // namespace relevo::cli::apply_commands

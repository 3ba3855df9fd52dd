// The cluster options that may be set, with their types: what `property set` checks before it sends anything.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::model {

enum class OptionType { boolean, integer, score, duration, text, choice };

struct ClusterOption {
  std::string_view name;
  OptionType type;
  std::string_view fallback;      ///< the default
  std::string_view choices;       ///< separated by '|'
  std::string_view about;         ///< one sentence without its full stop
  std::string_view same_as = {};  ///< this is only another name of that option, which has the sentence
};

/// Sorted by name. Names and defaults as in Pacemaker Explained, "Cluster options"; `relevo-*` are ours.
[[nodiscard]] const std::vector<ClusterOption>& cluster_options();

/// Returns the Pacemaker 2 name of an option: `stonith-enabled` for `fencing-enabled`. Other names are unchanged.
[[nodiscard]] std::string_view canonical_name(std::string_view name);
/// Returns every name of an option in order of precedence: the Pacemaker 3 name, if there is one, then the old name.
[[nodiscard]] std::vector<std::string_view> accepted_names(std::string_view name);

/// Returns the configured value of an option under any of its names. `lookup` returns the value for one exact name.
template <class Lookup>
[[nodiscard]] std::optional<std::string_view> configured_value(std::string_view name, const Lookup& lookup) {
  for (const std::string_view accepted : accepted_names(name))
    if (const std::optional<std::string_view> value = lookup(accepted)) return value;
  return std::nullopt;
}

// What holds of a cluster option, given what is written (or nothing): its default where that cannot be read. The name
// must be in the table.
[[nodiscard]] std::string_view text_of(std::string_view name, std::optional<std::string_view> written);
[[nodiscard]] bool bool_of(std::string_view name, std::optional<std::string_view> written);
[[nodiscard]] Score score_of(std::string_view name, std::optional<std::string_view> written);
[[nodiscard]] std::chrono::milliseconds duration_of(std::string_view name, std::optional<std::string_view> written);

/// What every fence device may be told besides the parameters of its agent. Names and defaults: pacemaker-fenced(7).
[[nodiscard]] const std::vector<ClusterOption>& fence_device_options();
/// The option of that name, or none.
[[nodiscard]] const ClusterOption* find_option(const std::vector<ClusterOption>& table, std::string_view name);
[[nodiscard]] std::vector<std::string> names_of(const std::vector<ClusterOption>& table);
/// Errors: invalid, with what fits.
Status check_value(const ClusterOption& option, const std::string& value);
/// The same for what stands in a configuration already: the case of words and space around them do not count. Errors:
/// also what holds instead.
Status check_written(const ClusterOption& option, std::string_view value);
/// Errors: an unknown option with the near name and what is allowed, a value of the wrong type with what fits.
Status check_option(const std::string& name, const std::string& value);

}  // namespace relevo::model

// The cluster options, with their types and defaults. Commands validate values with them, and the daemon reads
// defaults.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::model {

/// The type of an option's value. A `choice` is one word from a fixed list.
enum class OptionType { boolean, integer, score, duration, text, choice };

/// The definition of a cluster option, a meta attribute or a fence device parameter.
struct ClusterOption {
  std::string_view name;
  OptionType type;
  std::string_view default_value;  ///< the default value
  std::string_view choices;        ///< the allowed values of a `choice`, separated by '|'
  std::string_view description;    ///< the description, as one sentence without a final period
  std::string_view alias_of = {};  ///< if set, this entry is an alias of that option, which has the description
  bool has_effect = true;          ///< if false, setting the option causes a warning
};

/// Marks an option that Relevo accepts only for compatibility.
[[nodiscard]] constexpr ClusterOption without_effect(ClusterOption option) {
  option.has_effect = false;
  return option;
}

/// Returns all cluster options, sorted by name.
/// Names and defaults follow Pacemaker Explained, "Cluster options". The `relevo-*` options are specific to Relevo.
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

// These functions return the effective value of a cluster option, given its configured value. If that is missing or
// invalid, they return the default. `name` must be in cluster_options().
[[nodiscard]] std::string_view text_of(std::string_view name, std::optional<std::string_view> configured);
[[nodiscard]] bool bool_of(std::string_view name, std::optional<std::string_view> configured);
[[nodiscard]] Score score_of(std::string_view name, std::optional<std::string_view> configured);
[[nodiscard]] std::chrono::milliseconds duration_of(std::string_view name, std::optional<std::string_view> configured);

/// Returns the `pcmk_*` parameters that every fence device accepts. Names and defaults follow pacemaker-fenced(7).
[[nodiscard]] const std::vector<ClusterOption>& fence_device_options();
/// Returns the option with that name, or null.
[[nodiscard]] const ClusterOption* find_option(const std::vector<ClusterOption>& table, std::string_view name);
[[nodiscard]] std::vector<std::string> names_of(const std::vector<ClusterOption>& table);
/// Checks a value against the option's type. Errors: invalid; the message lists the allowed values.
Status check_value(const ClusterOption& option, const std::string& value);
/// Like check_value(), for a value that is already in a configuration. Surrounding white space and the case of a choice
/// are ignored. The error message also names the default that applies instead.
Status check_configured(const ClusterOption& option, std::string_view value);
/// Returns a warning if a cluster option or its value does not have the effect that it has in Pacemaker.
[[nodiscard]] UserMessage property_warning(std::string_view name, std::string_view value);
/// Like property_warning(), for an option of an operation. `action` is empty for an operation default.
[[nodiscard]] UserMessage operation_warning(std::string_view action, std::string_view name, std::string_view value);
/// Checks the name and the value of a cluster option. For an unknown name, the error suggests a similar name and lists
/// all options.
Status check_option(const std::string& name, const std::string& value);

}  // namespace relevo::model

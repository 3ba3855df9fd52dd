// The table of cluster options, and the functions that parse and validate their values.
#include "resmgr/model/cluster_options.hpp"

#include <algorithm>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/model.hpp"

namespace relevo::model {
namespace {

using enum OptionType;

std::string quoted(const std::vector<std::string>& words) { return "'" + join(words, "', '") + "'"; }

/// Describes the allowed values, for an error message. A choice has a message of its own.
UserMessage allowed(const ClusterOption& option) {
  switch (option.type) {
    case boolean:
      return msg::model::allowed_boolean();
    case integer:
      return msg::model::allowed_integer();
    case score:
      return msg::model::allowed_score();
    case duration:
      return msg::model::allowed_duration();
    case choice:
    case text:
      break;
  }
  return msg::model::allowed_text();
}

bool is_valid_value(const ClusterOption& option, const std::string& value) {
  switch (option.type) {
    case boolean:
      return parse_bool(value).has_value();
    case integer:
      return parse_int(value).has_value();
    case score:
      return model::parse_score(value).has_value();
    case duration:
      return parse_duration(value).has_value() || parse_int(value).has_value();
    case choice: {
      const auto words = split(option.choices, '|');
      return std::find(words.begin(), words.end(), value) != words.end();
    }
    case text:
      break;
  }
  return true;
}

const ClusterOption& option_named(std::string_view name) {
  const auto* option = find_option(cluster_options(), name);
  RELEVO_ASSERT(option != nullptr, "{} is not in the table of options", name);
  return *option;
}

template <class Parse>
auto value_or_default(std::string_view name, std::optional<std::string_view> configured, Parse parse) {
  const auto value = configured ? parse(trim(*configured)) : std::nullopt;
  return value ? *value : parse(option_named(name).default_value).value();
}

}  // namespace

const std::vector<ClusterOption>& cluster_options() {
  static const std::vector<ClusterOption> table{
      {"batch-limit", integer, "0", "",
       "How many actions may run in the whole cluster at the same time; 0 lets the cluster decide"},
      {"cancel-removed-actions", boolean, "true", "", "", "stop-orphan-actions"},
      {"cluster-delay", duration, "60s", "",
       "How long a message between nodes may take before an action counts as lost"},
      {"cluster-ipc-limit", integer, "500", "",
       "How many unread messages a local program may leave before it is disconnected"},
      {"cluster-name", text, "", "", "What people call this cluster"},
      {"cluster-recheck-interval", duration, "15min", "",
       "After this time without any event the cluster looks whether something is due, such as a rule with a date"},
      {"concurrent-fencing", boolean, "false", "", "Several nodes may be fenced at the same time"},
      {"dc-deadtime", duration, "20s", "", "How long a starting node waits for others before it decides alone"},
      {"election-timeout", duration, "2min", "", "How long the choice of a leader may take"},
      {"enable-acl", boolean, "false", "",
       "Users other than root may read and change only what access control lists give them"},
      {"enable-startup-probes", boolean, "true", "", "Ask on every node that comes what runs there already"},
      {"fence-reaction", choice, "stop", "stop|panic",
       "What a node does that learns of its own fencing: stop the cluster there, or panic"},
      {"fence-remote-without-quorum", boolean, "true", "",
       "A remote node may be fenced by a part of the cluster that has no quorum"},
      {"fencing-action", choice, "reboot", "reboot|off|poweroff", "", "stonith-action"},
      {"fencing-enabled", boolean, "true", "", "", "stonith-enabled"},
      {"fencing-max-attempts", score, "10", "", "", "stonith-max-attempts"},
      {"fencing-reaction", choice, "stop", "stop|panic", "", "fence-reaction"},
      {"fencing-timeout", duration, "60s", "", "", "stonith-timeout"},
      {"fencing-watchdog-timeout", duration, "0", "", "", "stonith-watchdog-timeout"},
      {"have-watchdog", boolean, "false", "", "A watchdog device is in use; the cluster finds that out by itself"},
      {"join-finalization-timeout", duration, "30min", "", "How long the last step of a node's joining may take"},
      {"join-integration-timeout", duration, "3min", "", "How long the first step of a node's joining may take"},
      {"load-threshold", text, "80%", "", "Above this load of a node fewer actions are started there"},
      {"maintenance-mode", boolean, "false", "",
       "Leave all resources as they are: nothing is started, stopped or watched"},
      {"migration-limit", integer, "-1", "",
       "How many live migrations a node may take part in at once; -1 is any number"},
      {"no-quorum-policy", choice, "stop", "stop|freeze|ignore|demote|fence|suicide",
       "What becomes of resources in a part of the cluster that has no quorum"},
      {"node-action-limit", integer, "0", "",
       "How many actions may run on one node at once; 0 is twice the number of its processors"},
      {"node-health-base", score, "0", "", "The health that every node begins with, for the strategy progressive"},
      {"node-health-green", score, "0", "", "What a health attribute with the value green counts"},
      {"node-health-red", score, "-INFINITY", "", "What a health attribute with the value red counts"},
      {"node-health-strategy", choice, "none", "none|migrate-on-red|only-green|progressive|custom",
       "What bad health of a node means for resources"},
      {"node-health-yellow", score, "0", "", "What a health attribute with the value yellow counts"},
      {"node-pending-timeout", duration, "0", "",
       "A node that has come and does not finish joining is fenced after this time; 0 is never"},
      {"pe-error-series-max", integer, "-1", "", "How many planning inputs that led to errors are kept; -1 is all"},
      {"pe-input-series-max", integer, "4000", "", "How many ordinary planning inputs are kept; -1 is all"},
      {"pe-warn-series-max", integer, "5000", "", "How many planning inputs that led to warnings are kept; -1 is all"},
      {"placement-strategy", choice, "default", "default|utilization|minimal|balanced",
       "Whether the capacity of nodes counts when resources are placed, and how"},
      {"priority-fencing-delay", duration, "0", "",
       "In a split the side with the more important resources gets this much of a head start"},
      {"relevo-guard-time", duration, "300ms", "",
       "What ran on a lost node starts elsewhere after this time, in which a node that is only cut off stops it"},
      {"relevo-process-grace", duration, "3s", "",
       "How long a node whose resource manager died may take to start it again before its resources move"},
      {"remove-after-stop", boolean, "false", "", "Forget the history of a resource when it has stopped"},
      {"shutdown-escalation", duration, "20min", "", "A node that cannot leave in this time is stopped all the same"},
      {"shutdown-lock", boolean, "false", "",
       "What ran on a node that was shut down waits for that node instead of starting elsewhere"},
      {"shutdown-lock-limit", duration, "0", "", "The longest time that it waits; 0 has no end"},
      {"start-failure-is-fatal", boolean, "true", "",
       "After one failed start a node is not tried again until the failure is cleaned up"},
      {"startup-fencing", boolean, "true", "", "Nodes that nobody has seen since the cluster began are fenced first"},
      {"stonith-action", choice, "reboot", "reboot|off|poweroff", "How a node is fenced"},
      {"stonith-enabled", boolean, "true", "", "Nodes that fail are fenced before their resources start elsewhere"},
      {"stonith-max-attempts", score, "10", "",
       "So many failed attempts, then fencing of a node is not tried again at once"},
      {"stonith-timeout", duration, "60s", "", "How long the fencing of a node may take"},
      {"stonith-watchdog-timeout", duration, "0", "",
       "A node with a watchdog counts as down after this time; 0 leaves watchdogs out of it"},
      {"stop-all-resources", boolean, "false", "", "Stop everything"},
      {"stop-orphan-actions", boolean, "true", "", "Recurring actions that were deleted from the configuration end"},
      {"stop-orphan-resources", boolean, "true", "", "Resources that were deleted from the configuration are stopped"},
      {"stop-removed-resources", boolean, "true", "", "", "stop-orphan-resources"},
      {"symmetric-cluster", boolean, "true", "",
       "Resources may run on every node that no constraint forbids; else only where one allows it"},
      {"transition-delay", duration, "0s", "", "Wait so long for further events before a new plan begins"},
  };
  return table;
}

std::string_view canonical_name(std::string_view name) {
  const auto* option = find_option(cluster_options(), name);
  return option != nullptr && !option->alias_of.empty() ? option->alias_of : name;
}

std::vector<std::string_view> accepted_names(std::string_view name) {
  const auto canonical = canonical_name(name);
  std::vector<std::string_view> names;
  for (const auto& option : cluster_options())
    if (!option.alias_of.empty() && option.alias_of == canonical) names.push_back(option.name);
  names.push_back(canonical);
  return names;
}

std::string_view text_of(std::string_view name, std::optional<std::string_view> configured) {
  const auto& option = option_named(name);
  if (!configured) return option.default_value;
  if (option.type != choice) return *configured;
  for (auto rest = option.choices; !rest.empty();) {
    const auto word = rest.substr(0, rest.find('|'));
    if (equals_ignoring_case(word, trim(*configured))) return word;
    rest.remove_prefix(std::min(rest.size(), word.size() + 1));
  }
  return option.default_value;
}

bool bool_of(std::string_view name, std::optional<std::string_view> configured) {
  return value_or_default(name, configured, parse_bool);
}

Score score_of(std::string_view name, std::optional<std::string_view> configured) {
  return value_or_default(name, configured, parse_score);
}

std::chrono::milliseconds duration_of(std::string_view name, std::optional<std::string_view> configured) {
  return value_or_default(name, configured, parse_duration);
}

Status check_value(const ClusterOption& option, const std::string& value) {
  if (is_valid_value(option, value)) return {};
  if (option.type == choice)
    return fail(ErrorKind::invalid,
                msg::model::invalid_choice(value, option.name, join(split(option.choices, '|'), "', '")));
  return fail(ErrorKind::invalid, msg::model::invalid_value(value, option.name, allowed(option)));
}

Status check_configured(const ClusterOption& option, std::string_view value) {
  const auto ok = check_value(option, option.type == choice ? to_lower(trim(value)) : std::string(trim(value)));
  if (ok) return {};
  return fail(ErrorKind::invalid, msg::model::default_used(ok.error().reason, option.default_value));
}

const ClusterOption* find_option(const std::vector<ClusterOption>& table, std::string_view name) {
  const auto found = std::find_if(table.begin(), table.end(), [&](const auto& option) { return option.name == name; });
  return found == table.end() ? nullptr : &*found;
}

std::vector<std::string> names_of(const std::vector<ClusterOption>& table) {
  std::vector<std::string> names;
  names.reserve(table.size());
  for (const auto& option : table) names.emplace_back(option.name);
  return names;
}

Status check_option(const std::string& name, const std::string& value) {
  if (const auto* option = find_option(cluster_options(), name)) return check_value(*option, value);
  const auto names = names_of(cluster_options());
  const auto suggestion = did_you_mean(name, names);
  return fail(ErrorKind::invalid,
              msg::model::unknown_cluster_property(
                  name, suggestion ? msg::general::did_you_mean(*suggestion) : UserMessage(), quoted(names)));
}

}  // namespace relevo::model

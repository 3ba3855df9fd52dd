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
      // The integers among the cluster options are read as scores.
      return parse_int(value) || (value.ends_with("INFINITY") && parse_score(value) &&
                                  find_option(cluster_options(), option.name) != nullptr);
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

/// Adds the checks that apply only to a new value of a cluster option.
Status check_property_value(const ClusterOption& option, const std::string& value) {
  // A negative watchdog timeout asks the cluster to calculate one.
  if (option.type == duration && value.starts_with('-') && canonical_name(option.name) != "stonith-watchdog-timeout")
    return fail(ErrorKind::invalid, msg::model::invalid_value(value, option.name, allowed(option)));
  if (option.default_value.ends_with('%') && !(value.ends_with('%') && parse_uint(value.substr(0, value.size() - 1))))
    return fail(ErrorKind::invalid, msg::model::invalid_value(value, option.name, "0% ... 100%"));
  return check_value(option, value);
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
       "The maximum number of actions that can run in parallel across the cluster. 0 means no fixed limit."},
      {"cancel-removed-actions", boolean, "true", "", "", "stop-orphan-actions"},
      {"cluster-delay", duration, "60s", "",
       "How long the cluster waits after an action's timeout for the node to report the result."},
      without_effect(
          {"cluster-ipc-limit", integer, "500", "", "Accepted for compatibility with Pacemaker. It has no effect."}),
      {"cluster-name", text, "", "",
       "The cluster name for status output and rules. A new cluster copies it from cluster.conf."},
      {"cluster-recheck-interval", duration, "15min", "",
       "The maximum interval between scheduler runs when the cluster is idle."},
      {"concurrent-fencing", boolean, "false", "", "Whether the cluster may fence several nodes at the same time."},
      {"dc-deadtime", duration, "20s", "",
       "How long the cluster waits for missing nodes at startup before it fences them or continues without them."},
      without_effect(
          {"election-timeout", duration, "2min", "", "Accepted for compatibility with Pacemaker. It has no effect."}),
      {"enable-acl", boolean, "false", "",
       "Whether access control lists restrict users other than root and hacluster."},
      {"enable-startup-probes", boolean, "true", "",
       "Whether the cluster probes a joining node for resources that are already active."},
      {"fence-reaction", choice, "stop", "stop|panic",
       "What a node does when it is notified that it has been fenced. With 'stop', the node stops its resources and "
       "its resource manager. With 'panic', the node reboots immediately."},
      without_effect({"fence-remote-without-quorum", boolean, "true", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not support remote nodes."}),
      {"fencing-action", choice, "reboot", "reboot|off|poweroff", "", "stonith-action"},
      {"fencing-enabled", boolean, "true", "", "", "stonith-enabled"},
      {"fencing-max-attempts", score, "INFINITY", "", "", "stonith-max-attempts"},
      {"fencing-reaction", choice, "stop", "stop|panic", "", "fence-reaction"},
      {"fencing-timeout", duration, "60s", "", "", "stonith-timeout"},
      {"fencing-watchdog-timeout", duration, "0", "", "", "stonith-watchdog-timeout"},
      {"have-watchdog", boolean, "false", "",
       "Whether the cluster uses watchdog fencing. The cluster sets this property itself."},
      without_effect({"join-finalization-timeout", duration, "30min", "",
                      "Accepted for compatibility with Pacemaker. It has no effect."}),
      without_effect({"join-integration-timeout", duration, "3min", "",
                      "Accepted for compatibility with Pacemaker. It has no effect."}),
      without_effect(
          {"load-threshold", text, "80%", "", "Accepted for compatibility with Pacemaker. It has no effect."}),
      {"maintenance-mode", boolean, "false", "", "If true, the cluster does not start, stop or monitor any resource."},
      {"migration-limit", integer, "-1", "",
       "The maximum number of concurrent live migrations to or from a node. -1 means no limit."},
      {"no-quorum-policy", choice, "stop", "stop|freeze|ignore|demote|fence|suicide",
       "What a partition without quorum does with its resources. 'demote', 'fence' and 'suicide' act like 'stop'."},
      {"node-action-limit", integer, "0", "",
       "The maximum number of actions that can run in parallel on one node. 0 means 8, and 256 for virtual IPs."},
      {"node-health-base", score, "0", "", "The initial health score of each node under the 'progressive' strategy."},
      {"node-health-green", score, "0", "", "The score of a health attribute whose value is 'green'."},
      {"node-health-red", score, "-INFINITY", "", "The score of a health attribute whose value is 'red'."},
      {"node-health-strategy", choice, "none", "none|migrate-on-red|only-green|progressive|custom",
       "How node health attributes affect the placement of resources."},
      {"node-health-yellow", score, "0", "", "The score of a health attribute whose value is 'yellow'."},
      {"node-pending-timeout", duration, "0", "",
       "How long a node may be in the membership before its resource manager has joined. After that, the node is "
       "fenced. 0 disables the timeout."},
      without_effect({"pe-error-series-max", integer, "-1", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not save scheduler inputs."}),
      without_effect({"pe-input-series-max", integer, "4000", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not save scheduler inputs."}),
      without_effect({"pe-warn-series-max", integer, "5000", "",
                      "Accepted for compatibility with Pacemaker. Relevo does not save scheduler inputs."}),
      {"placement-strategy", choice, "default", "default|utilization|minimal|balanced",
       "Whether and how node capacity (utilization) affects the placement of resources."},
      {"priority-fencing-delay", duration, "0", "",
       "The delay before fencing the node that has the highest total resource priority. The delay lets that node win a "
       "fence race."},
      {"relevo-guard-time", duration, "300ms", "",
       "How long the cluster waits before it recovers a lost node's resources when fencing is disabled. This gives an "
       "isolated node time to stop its resources. Other starts wait too. Change it while all nodes are online, because "
       "an absent node keeps the old value."},
      {"relevo-process-grace", duration, "3s", "",
       "How long the cluster waits for a crashed 'relevo-resmgrd' to restart before it recovers the resources of "
       "that node."},
      without_effect(
          {"remove-after-stop", boolean, "false", "", "Accepted for compatibility with Pacemaker. It has no effect."}),
      {"shutdown-escalation", duration, "20min", "",
       "How long a node waits for its resources to stop before it leaves the cluster anyway."},
      {"shutdown-lock", boolean, "false", "",
       "If true, the resources of a cleanly stopped node stay stopped until that node returns. Clones and fence "
       "devices are not locked. 'relevo resource refresh RESOURCE node=NODE' removes a lock."},
      {"shutdown-lock-limit", duration, "0", "", "The maximum duration of a shutdown lock. 0 means no limit."},
      {"start-failure-is-fatal", boolean, "true", "",
       "If true, one failed start bans the resource from that node until you clear the failure."},
      {"startup-fencing", boolean, "true", "",
       "Whether the cluster fences nodes that fail to join at cluster startup. If false, the cluster only "
       "waits for the grace period, so a node that hangs can keep a second copy."},
      {"stonith-action", choice, "reboot", "reboot|off|poweroff",
       "The action that the cluster asks a fence device to perform."},
      {"stonith-enabled", boolean, "true", "",
       "Whether the cluster fences a failed node before it recovers the resources of that node."},
      {"stonith-max-attempts", score, "INFINITY", "",
       "The maximum number of consecutive fencing attempts. After that many failures, the cluster does not retry "
       "until the next cluster event. By default, it retries without end, at most 30 seconds apart."},
      {"stonith-timeout", duration, "60s", "",
       "How long a fencing action may take, unless the device sets its own timeout."},
      {"stonith-watchdog-timeout", duration, "0", "",
       "The minimum time that the cluster waits for a lost node to be reset by its watchdog. If this property is "
       "unset or negative, Relevo calculates the time. If you explicitly set it to 0, the watchdog alone does "
       "not count as fencing, so the cluster needs an SBD disk or a fence device."},
      {"stop-all-resources", boolean, "false", "", "If true, the cluster stops all resources."},
      {"stop-orphan-actions", boolean, "true", "",
       "Whether the cluster cancels recurring operations that you delete from the configuration."},
      {"stop-orphan-resources", boolean, "true", "",
       "Whether the cluster stops resources that you delete from the configuration."},
      {"stop-removed-resources", boolean, "true", "", "", "stop-orphan-resources"},
      {"symmetric-cluster", boolean, "true", "",
       "If true, every node is eligible for a resource unless a constraint bans it. If false, a resource runs only on "
       "nodes that a location constraint allows."},
      without_effect(
          {"transition-delay", duration, "0s", "", "Accepted for compatibility with Pacemaker. It has no effect."}),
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

UserMessage property_warning(std::string_view name, std::string_view value) {
  if (const auto* option = find_option(cluster_options(), name); option != nullptr && !option->has_effect)
    return msg::model::option_has_no_effect(name);
  const auto policy = name == "no-quorum-policy" ? text_of(name, value) : "";
  return policy == "demote" || policy == "fence" || policy == "suicide" ? msg::model::quorum_policy_acts_as_stop(policy)
                                                                        : UserMessage();
}

UserMessage operation_warning(std::string_view action, std::string_view name, std::string_view value) {
  if (name == "record-pending" && parse_bool(value) == false) return msg::model::pending_always_recorded();
  const bool recurs = name == "interval" && parse_duration(value) > std::chrono::milliseconds(0);
  return recurs && !action.empty() && action != "monitor" ? msg::model::only_monitors_recur(action) : UserMessage();
}

Status check_option(const std::string& name, const std::string& value) {
  if (const auto* option = find_option(cluster_options(), name)) return check_property_value(*option, value);
  const auto names = names_of(cluster_options());
  const auto suggestion = did_you_mean(name, names);
  return fail(ErrorKind::invalid,
              msg::model::unknown_cluster_property(
                  name, suggestion ? msg::general::did_you_mean(*suggestion) : UserMessage(), quoted(names)));
}

}  // namespace relevo::model

// Reads the properties and node attributes of watchdog fencing.
#include "resmgr/cib/watchdog.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::cib {

DiskCounts NodeWatchdog::disk_counts() const {
  const auto parts = split(disks, '/');
  if (parts.size() != 2) return {};
  return {parse_uint(parts[0]).value_or(0), parse_uint(parts[1]).value_or(0)};
}

UserMessage NodeWatchdog::start_blocker() const {
  if (state != watchdog_state::failed && state != watchdog_state::waiting) return {};
  return problem.empty() ? msg::self_fencing::not_armed_yet(node) : msg::self_fencing::cannot_arm(node, problem);
}

std::vector<NodeWatchdog> node_watchdogs(const Document& document) {
  std::vector<NodeWatchdog> all;
  for (const auto& node : document.section("status").children("node_state")) {
    const auto pairs = node.child("transient_attributes").child("instance_attributes");
    const auto value = [&](const char* name) {
      return std::string(xml::attribute_or(pairs.find_child_by_attribute("name", name), "value"));
    };
    if (const auto state = value(watchdog_attribute::state); !state.empty())
      all.push_back({std::string(xml::attribute_or(node, "uname")), state, value(watchdog_attribute::grade),
                     value(watchdog_attribute::disks), value(watchdog_attribute::problem)});
  }
  std::ranges::sort(all, {}, &NodeWatchdog::node);
  return all;
}

std::vector<UserMessage> watchdog_state_warnings(const Document& document) {
  std::vector<UserMessage> warnings;
  bool is_paused = false;
  for (const auto& one : node_watchdogs(document)) {
    is_paused = is_paused || one.state == watchdog_state::paused;
    if (const auto blocker = one.start_blocker(); !blocker.empty())
      warnings.push_back(msg::self_fencing::starts_nothing(blocker));
    else if (!one.problem.empty())
      warnings.push_back(msg::self_fencing::degraded(one.node, one.problem));
    if (one.state == watchdog_state::no_device) warnings.push_back(msg::self_fencing::no_device(one.node));
  }
  if (is_paused) warnings.push_back(msg::self_fencing::paused());
  return warnings;
}

std::optional<Duration> watchdog_timeout_property(const Document& document) {
  const auto configured = property(document, "stonith-watchdog-timeout");
  if (!configured) return std::nullopt;
  const auto text = trim(*configured);
  const bool is_negative = text.starts_with('-');
  const auto time = parse_duration(text.substr(is_negative ? 1 : 0));
  if (!time) return std::nullopt;
  // The limit keeps later sums from overflowing.
  const Duration limited = std::min<std::chrono::milliseconds>(*time, std::chrono::days(365));
  return is_negative ? -limited : limited;
}

bool assumes_self_reset(const Document& document) {
  return bool_option(document, "have-watchdog") && watchdog_timeout_property(document) != Duration::zero();
}

Duration least_watchdog_wait(const Document& document, std::chrono::seconds timeout) {
  const auto configured = watchdog_timeout_property(document).value_or(Duration::zero());
  return configured < Duration::zero() ? Duration(2 * timeout) : configured;
}

std::vector<UserMessage> unsafe_watchdog_properties(const Document& document, std::chrono::seconds timeout,
                                                    bool has_disks) {
  std::vector<UserMessage> errors;
  if (const auto wait = watchdog_timeout_property(document); wait && *wait > Duration::zero() && *wait <= timeout)
    errors.push_back(
        msg::self_fencing::timeout_too_short(*property(document, "stonith-watchdog-timeout"), timeout.count()));
  if (!has_disks && text_option(document, "no-quorum-policy") == "ignore")
    errors.push_back(msg::self_fencing::quorum_ignored());
  return errors;
}

}  // namespace relevo::cib

// The scores of nodes for virtual IPs, and the node attributes in which the tracker publishes them for the scheduler
// and the tools. docs/internals/tracker.md explains how priority, health and stickiness combine.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/text.hpp"

namespace relevo::vip_score {

/// The score for one point of priority.
constexpr std::int64_t priority_point = 1000;
/// The bonus for a node whose checks all pass, with nopreempt or checks-decide. It exceeds the score of any priority.
constexpr std::int64_t healthy_bonus = 300'000;
/// The stickiness with failback enabled. It outranks a waiting node, but not one point of priority.
constexpr std::int64_t failback_stickiness = 500;
/// The highest VRRP priority.
constexpr std::int64_t highest_priority = 255;

/// Returns the resource-stickiness of a virtual IP. With `nopreempt` (nopreempt), a healthy active node keeps the
/// address.
[[nodiscard]] constexpr std::int64_t stickiness(bool nopreempt) {
  return nopreempt ? healthy_bonus : failback_stickiness;
}

/// The multiple-active setting of a virtual IP. After a split-brain, the preferred node keeps it without downtime.
constexpr const char* multiple_active_policy = "stop_unexpected";

/// Returns the score of a node that waits for `preempt_delay`. It is enough only for an address that no node holds.
[[nodiscard]] constexpr std::int64_t waiting_score(std::int64_t priority) { return priority; }
static_assert(waiting_score(highest_priority) < failback_stickiness &&
              failback_stickiness + waiting_score(highest_priority) < priority_point);
/// Returns whether a published score is that of a waiting node.
[[nodiscard]] constexpr bool is_waiting(std::int64_t value) { return value < priority_point; }

/// Returns the name of the node attribute with the score for an instance (one or more addresses that move together).
[[nodiscard]] inline std::string attribute_of(const std::string& instance) { return "vip-" + instance; }
/// Returns the priority that a published score contains.
[[nodiscard]] constexpr std::int64_t priority_of(std::int64_t value) {
  return is_waiting(value) ? value : value % healthy_bonus / priority_point;
}

/// The resource names of the two trackers: that of the keepalived import, and that of `relevo vip check`.
constexpr const char* import_tracker = "vip-tracker";
constexpr const char* vip_check_tracker = "vip-checks";
/// The name of the resource that runs keepalived for load balancing only.
constexpr const char* balancer = "vip-balancing";
/// The name prefix of the resources for static routes, which do not move with a virtual IP.
constexpr const char* static_route_prefix = "vip-route-";
/// Returns the name of the node attribute in which a tracker publishes the reasons for all its priorities.
[[nodiscard]] inline std::string reasons_of(const std::string& tracker) { return tracker + "-reasons"; }

/// The effect of one check on the priority of an instance.
struct CheckEffect {
  std::string check;
  std::optional<std::int64_t> points;  ///< empty: the check forbids the address on this node
  std::int64_t failed_since = 0;       ///< seconds since 1970, or 0 if the check is not failing
  bool operator==(const CheckEffect&) const = default;
};
/// The parts of one instance's priority on one node.
struct Reasons {
  std::int64_t base = 0;  ///< the priority without checks
  std::vector<CheckEffect> effects;
  bool operator==(const Reasons&) const = default;
};
using AllReasons = std::map<std::string, Reasons>;  ///< by instance

/// Returns the attribute value, such as `VI_1=150 chk_http:-20:1790000000 interface-eth0:never:1790000000 VI_2=100`.
[[nodiscard]] inline std::string to_text(const AllReasons& all) {
  std::string out;
  for (const auto& [address, reasons] : all) {
    out += (out.empty() ? "" : " ") + address + "=" + std::to_string(reasons.base);
    for (const auto& effect : reasons.effects)
      out += " " + effect.check + ":" + (effect.points ? std::to_string(*effect.points) : "never") + ":" +
             std::to_string(effect.failed_since);
  }
  return out;
}

/// Parses the result of to_text(). Unknown words are skipped, because another release may have written the value.
[[nodiscard]] inline AllReasons read_reasons(std::string_view text) {
  AllReasons out;
  Reasons* last = nullptr;
  for (const auto& word : words(text)) {
    if (const auto equals = word.find('='); equals != std::string::npos) {
      last = &out[word.substr(0, equals)];
      last->base = parse_int(std::string_view(word).substr(equals + 1)).value_or(0);
    } else if (const auto fields = split(word, ':'); fields.size() == 3 && last != nullptr) {
      last->effects.push_back({fields[0], parse_int(fields[1]), parse_int(fields[2]).value_or(0)});
    }
  }
  return out;
}

}  // namespace relevo::vip_score

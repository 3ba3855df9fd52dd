// What checks make of a server for an address: the node attributes that the tracker writes and tools read, and how much
// a priority, health and the present place count in them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/text.hpp"

namespace relevo::worth {

/// What a point of a priority counts as a score.
constexpr std::int64_t point = 1000;
/// More than all priorities together: where it counts, only health takes an address from who has it.
constexpr std::int64_t healthy = 300'000;
/// What keeps an address where it is: more than a server that waits has, and less than a point.
constexpr std::int64_t stays = 500;
constexpr std::int64_t highest_priority = 255;

/// The resource-stickiness of an address. `keeps`: nobody takes it from who has it and is well.
[[nodiscard]] constexpr std::int64_t stickiness(bool keeps) { return keeps ? healthy : stays; }

/// Its multiple-active: when a split has healed, the better server keeps it without a gap.
constexpr const char* after_a_split = "stop_unexpected";

/// What a server publishes that has yet to wait before it may take the address from another: enough for one that nobody
/// has.
[[nodiscard]] constexpr std::int64_t while_waiting(std::int64_t priority) { return priority; }
static_assert(while_waiting(highest_priority) < stays && stays + while_waiting(highest_priority) < point);
[[nodiscard]] constexpr bool is_waiting(std::int64_t value) { return value < point; }

/// The attribute of an address, or of addresses that move together.
[[nodiscard]] inline std::string attribute_of(const std::string& instance) { return "vip-" + instance; }
[[nodiscard]] constexpr std::int64_t priority_of(std::int64_t value) {
  return is_waiting(value) ? value : value % healthy / point;
}

/// The trackers, by the names of their resources: that of an import, and that of `relevo vip`.
constexpr const char* import_tracker = "vip-tracker";
constexpr const char* own_tracker = "vip-checks";
/// The resource that is keepalived, left with load balancing alone.
constexpr const char* balancer = "vip-balancing";
/// What the names of routes begin with that servers always have.
constexpr const char* fixed_route = "vip-route-";
/// The attribute with the reasons of all addresses that a tracker looks after.
[[nodiscard]] inline std::string reasons_of(const std::string& tracker) { return tracker + "-reasons"; }

/// What a check has to do with the priority of an address.
struct Part {
  std::string check;
  std::optional<std::int64_t> points;  ///< none: it keeps the address from this server
  std::int64_t failed_since = 0;       ///< seconds since 1970; 0: it is well
  bool operator==(const Part&) const = default;
};
struct Reasons {
  std::int64_t base = 0;  ///< the priority without checks
  std::vector<Part> parts;
  bool operator==(const Reasons&) const = default;
};
using AllReasons = std::map<std::string, Reasons>;

/// `VI_1=150 chk_http:-20:1790000000 interface-eth0:never:1790000000 VI_2=100`
[[nodiscard]] inline std::string to_text(const AllReasons& all) {
  std::string out;
  for (const auto& [address, reasons] : all) {
    out += (out.empty() ? "" : " ") + address + "=" + std::to_string(reasons.base);
    for (const auto& part : reasons.parts)
      out += " " + part.check + ":" + (part.points ? std::to_string(*part.points) : "never") + ":" +
             std::to_string(part.failed_since);
  }
  return out;
}

/// What cannot be read is left out: another release may have written it.
[[nodiscard]] inline AllReasons read_reasons(std::string_view text) {
  AllReasons out;
  Reasons* last = nullptr;
  for (const auto& word : words(text)) {
    if (const auto equals = word.find('='); equals != std::string::npos) {
      last = &out[word.substr(0, equals)];
      last->base = parse_int(std::string_view(word).substr(equals + 1)).value_or(0);
    } else if (const auto fields = split(word, ':'); fields.size() == 3 && last != nullptr) {
      last->parts.push_back({fields[0], parse_int(fields[1]), parse_int(fields[2]).value_or(0)});
    }
  }
  return out;
}

}  // namespace relevo::worth

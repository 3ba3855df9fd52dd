// Parses history entries into plain values, orders them, and determines their outcomes.
//
// The scheduler reads at least one entry per resource and node for every plan, and reads each value many times.
// It therefore parses each element once, instead of using the views in entry.hpp. It also needs a value for every
// field: a missing number is 0, and text after a number is ignored.
#pragma once

#include <chrono>
#include <cstdint>
#include <string_view>

#include <pugixml.hpp>

#include "common/base/time.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::op_history {

/// The attributes of an `lrm_resource` element.
struct ParsedResource {
  std::string_view id;
  std::string_view type, agent_class, provider;  ///< The agent that ran the operations. Each part may be empty.
  WallTime locked_at{};                          ///< The time of the shutdown lock, or 0.
};

/// The fields of an `lrm_rsc_op` element that are always needed. Use text() for the others.
struct ParsedEntry {
  pugi::xml_node element{};
  std::string_view operation;  ///< The action name, such as `start` or `monitor`.
  std::chrono::milliseconds interval{0};
  std::int64_t call_id = 0;
  WallTime changed_at{};         ///< The time at which the result last changed, or 0.
  int result = model::ocf_ok;    ///< The exit code of the agent.
  int expected = model::ocf_ok;  ///< The exit code that counts as success.
  model::OpStatus status = model::OpStatus::done;

  /// Returns an XML attribute of the entry, such as `op-digest`, or an empty string if it is absent.
  [[nodiscard]] std::string_view text(const char* name) const { return element.attribute(name).value(); }
  /// Returns whether the operation has no result yet.
  [[nodiscard]] bool is_pending() const { return status == model::OpStatus::pending; }
  /// Returns whether the operation is pending and the executor has not yet assigned a call ID to it.
  [[nodiscard]] bool awaits_call_id() const { return is_pending() && call_id <= 0; }
  /// Returns whether the agent exited. The action may still have failed.
  [[nodiscard]] bool is_done() const { return status == model::OpStatus::done; }
  [[nodiscard]] bool is_cancelled() const { return status == model::OpStatus::cancelled; }
  /// Returns whether the ID marks the entry as a last failure. See contains_last_failure().
  [[nodiscard]] bool has_failure_id() const { return contains_last_failure(text("id")); }
};

[[nodiscard]] ParsedResource parse_resource(const pugi::xml_node& element);
[[nodiscard]] ParsedEntry parse_entry(const pugi::xml_node& element);

/// Returns whether `a` was executed before `b`. Both must be entries of the same resource on the same node.
///
/// The call IDs determine the order. A pending entry without a call ID is the newest entry, unless the other one
/// belongs to a later transition of the same DC. A last failure has the same call ID as the monitor that failed, so
/// equal call IDs are ordered by time, and then with the success first.
[[nodiscard]] bool happened_before(const ParsedEntry& a, const ParsedEntry& b);

/// The combined meaning of the execution status and the exit code of an entry.
struct Outcome {
  /// Whether the entry carries no information, is still pending, or has a result.
  enum class Kind : std::uint8_t { nothing, pending, result };

  Kind kind = Kind::result;
  int code = model::ocf_ok;  ///< The exit code that determines the recovery. It can differ from the agent's.
  bool success = false;
};

/// Returns the outcome of an entry. `is_monitor` says whether the operation is a probe or a recurring monitor.
[[nodiscard]] Outcome outcome_of(const ParsedEntry& entry, bool is_monitor);

/// Returns whether the status says that the operation could not be executed: a hard or fatal error, or a missing agent,
/// fence device or secret. A higher, unknown status counts too. `not_connected` and `invalid` are ordinary failures.
[[nodiscard]] constexpr bool could_not_execute(model::OpStatus status) {
  using model::OpStatus;
  return status >= OpStatus::error_hard && status != OpStatus::not_connected && status != OpStatus::invalid;
}

}  // namespace relevo::op_history

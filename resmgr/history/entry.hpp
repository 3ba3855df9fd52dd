// Reads and writes one entry of an operation history: an `lrm_rsc_op` element in the status section of the CIB.
// The format is Pacemaker's, because its tools and some resource agents read the entries.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

#include <pugixml.hpp>

#include "common/base/time.hpp"
#include "resmgr/history/transition_key.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::op_history {

/// The contents of an entry that is to be written. An optional value that is absent leaves its attribute unchanged.
struct EntryValues {
  std::string_view resource;
  std::string_view task;
  std::chrono::milliseconds interval{0};
  std::string_view origin;  ///< The component that writes the entry (`crm-debug-origin`).
  std::string_view feature_set;
  std::string_view transition_key;
  std::string_view exit_reason;
  std::optional<std::string_view> node;
  std::int64_t call_id = 0;
  int rc = model::ocf_ok;
  model::OpStatus status = model::OpStatus::done;
  WallTime changed_at{};
  std::chrono::milliseconds exec_time{0}, queue_time{0};
  std::optional<std::string_view> migrate_source, migrate_target;
  std::optional<std::string_view> digest;  ///< The digest of the parameters (`op-digest`).
  /// For an agent that can reload: the parameters that need a restart (`op-force-restart`), and their digest.
  std::optional<std::string_view> restart_parameters, restart_digest;
  std::optional<bool>
      ignores_failures;       ///< A recurring operation was started with on-fail=ignore (`ignores-failures`).
  bool is_stop_only = false;  ///< A stop because of multiple-active=stop_only (`stop-only`).
};

/// A view of one entry. It is valid until the element is removed. A view of no element has no attributes.
///
/// An administrator can write any text into the status section. A numeric accessor therefore returns nothing if its
/// attribute is missing or is not a decimal number, and the caller chooses the default that is safe for its purpose.
class Entry {
 public:
  static constexpr const char* element_name = "lrm_rsc_op";

  Entry() = default;
  explicit Entry(pugi::xml_node element) : element_(element) {}

  /// Returns whether the entry exists.
  explicit operator bool() const { return !element_.empty(); }
  [[nodiscard]] pugi::xml_node element() const { return element_; }

  /// Returns the ID. See entry_id.hpp.
  [[nodiscard]] std::string_view id() const { return text("id"); }
  /// Returns the name of the action, such as `start` or `monitor`.
  [[nodiscard]] std::string_view task() const { return text("operation"); }
  [[nodiscard]] std::optional<std::chrono::milliseconds> interval() const { return duration("interval"); }
  /// Returns the number that orders the operations of one node. A pending operation may have -1.
  [[nodiscard]] std::optional<std::int64_t> call_id() const { return number("call-id"); }
  [[nodiscard]] std::optional<model::OpStatus> status() const;
  /// Returns the exit code of the agent.
  [[nodiscard]] std::optional<int> rc() const;
  /// Returns the exit code that counts as success.
  [[nodiscard]] int expected_rc() const { return transition_key().expected_rc(); }
  /// Returns the time at which the result last changed. The value is not limited to valid dates.
  [[nodiscard]] std::optional<WallTime> changed_at() const;
  [[nodiscard]] std::optional<std::chrono::milliseconds> exec_time() const { return duration("exec-time"); }
  [[nodiscard]] std::optional<std::chrono::milliseconds> queue_time() const { return duration("queue-time"); }
  [[nodiscard]] std::string_view exit_reason() const { return text("exit-reason"); }
  [[nodiscard]] TransitionKey transition_key() const { return TransitionKey(text("transition-key")); }
  /// Returns the result and the transition key in one text: `STATUS:RC;KEY`.
  [[nodiscard]] std::string_view transition_magic() const { return text("transition-magic"); }

  // The following tests compare text, so they accept only the form that write() produces. For example, `-01` is not
  // pending. Nodes of all releases apply these tests to their copies of the CIB, and must get the same results.

  /// Returns whether the operation has no result yet.
  [[nodiscard]] bool is_pending() const { return text("op-status") == "-1"; }
  /// Returns whether the entry has an interval other than 0.
  [[nodiscard]] bool is_recurring() const;
  /// Returns whether the entry belongs to the operation with this task and interval.
  [[nodiscard]] bool is_operation(std::string_view task, std::chrono::milliseconds interval) const;
  /// Returns whether the exit code is `rc`.
  [[nodiscard]] bool has_rc(int rc) const;
  /// Returns whether this is a stop after which multiple-active=stop_only keeps the resource stopped.
  [[nodiscard]] bool is_stop_only() const { return text("stop-only") == "true"; }
  /// Returns whether this is the entry that keeps the last failure of its resource.
  [[nodiscard]] bool is_last_failure() const;
  /// Returns whether this is the last failure, or a result whose exit code is not the expected one.
  /// Unlike outcome_of(), this includes a probe that found the resource active, and ignores a failed execution status.
  [[nodiscard]] bool is_unexpected_result() const;

  /// Sets the attributes, and removes the restart and secure digests of the previous operation.
  /// Warning: All nodes must write the same bytes, including nodes of earlier releases. Do not reorder the attributes.
  void write(const EntryValues& values);

 private:
  [[nodiscard]] std::string_view text(const char* name) const { return element_.attribute(name).value(); }
  [[nodiscard]] std::optional<std::int64_t> number(const char* name) const;
  [[nodiscard]] std::optional<std::chrono::milliseconds> duration(const char* name) const;

  pugi::xml_node element_;
};

}  // namespace relevo::op_history

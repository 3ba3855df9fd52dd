// Estimates the downtime of resources from the order of the actions in a forecast and from measured durations.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "resmgr/forecast/forecast.hpp"

namespace relevo::forecast {

/// A time since the first event, or the difference between two such times.
struct Estimate {
  std::chrono::milliseconds expected{};
  std::chrono::milliseconds longest{};  ///< from the timeouts
  bool is_measured = true;              ///< if false, `expected` contains a guess and can be far too short
};

/// The name under which OperationTimes stores the time from the end of a demote to the beginning of the next promote.
/// It consists of notifications and of the agent's election, which no history records.
inline constexpr const char* promotion_wait = "promotion-wait";

/// The duration of the last successful run of each operation, on any node.
class OperationTimes {
 public:
  /// Reads the operation history, which has only the last start, stop, promote or demote on each node.
  explicit OperationTimes(const cib::Document& document);
  /// Adds a measurement, unless a later one is known.
  void record(std::string_view resource, std::string_view operation, WallTime at, std::chrono::milliseconds duration);
  /// Returns the last measurement.
  [[nodiscard]] std::optional<std::chrono::milliseconds> find(std::string_view primitive,
                                                              std::string_view operation) const;
  /// Returns the duration of an action that runs an agent.
  [[nodiscard]] Estimate of(const scheduler::PlannedResource& resource, const scheduler::Action& action) const;

 private:
  struct Measurement {
    std::int64_t at = 0;
    std::chrono::milliseconds duration{};
  };
  std::map<std::string, std::map<std::string, Measurement, std::less<>>, std::less<>> by_primitive_;
};

/// Assumes that each action begins as soon as those that it waits for have ended.
class Timeline {
 public:
  /// Returns the end of a fence that begins at `begin`.
  using FenceEnd = std::function<Estimate(const std::string& node, Estimate begin)>;

  /// `times` must outlive the object. Without `fence_end`, a fence counts as not measured.
  explicit Timeline(const OperationTimes& times, FenceEnd fence_end = {})
      : times_(times), fence_end_(std::move(fence_end)) {}

  /// Interrupts the resources of `node` at time 0, and delays the first transition until `recovery`.
  void lose_node(const scheduler::ClusterState& before, std::string_view node, const Estimate& recovery);
  /// Appends the transitions of a forecast.
  void add(const Forecast& forecast);

  /// Returns for each instance the time from the beginning of its stop to the end of its start. For an instance that is
  /// promoted, it is the time for which the clone has no primary.
  [[nodiscard]] const std::map<std::string, Estimate>& downtimes() const { return downtimes_; }

 private:
  Estimate add_fence(const scheduler::Plan& plan, const scheduler::Action& action, Estimate begin) const;
  Estimate add_operation(const Forecast& forecast, const scheduler::Plan& plan, const scheduler::Action& action,
                         Estimate begin);

  const OperationTimes& times_;
  FenceEnd fence_end_;
  /// By the name in the history, and for an anonymous instance also by its node. Its number changes between plans.
  std::map<std::string, std::map<std::string, Estimate>> stops_;
  std::map<std::string, Estimate> demotes_, demote_ends_;  ///< by primitive
  std::map<std::string, Estimate> downtimes_;
  Estimate end_;
};

}  // namespace relevo::forecast

// The conditions that delay the start of an agent. WaitingRuns checks them.
#pragma once

#include <functional>
#include <string>

#include "common/base/time.hpp"

namespace relevo::resmgr {

/// The defaults delay nothing.
struct RunConditions {
  /// Returns whether a process of a killed agent of the resource may still exist.
  std::function<bool(const std::string& resource)> has_killed_processes = [](const std::string&) { return false; };
  /// Returns whether the write that adds the resource to the list of active resources is unfinished.
  std::function<bool(const std::string& resource)> is_being_recorded = [](const std::string&) { return false; };
  /// Returns whether the host of a lost node may still have the address of the resource. That ends within seconds.
  std::function<bool(const std::string& resource)> is_address_held = [](const std::string&) { return false; };
  /// Returns how long a start may wait for its record, even if its timeout is longer.
  std::function<Duration()> longest_record_wait = [] { return Duration(std::chrono::seconds(30)); };
  /// Called when a start has timed out during that wait.
  std::function<void(const std::string& resource)> on_record_timeout = [](const std::string&) {};
};

}  // namespace relevo::resmgr

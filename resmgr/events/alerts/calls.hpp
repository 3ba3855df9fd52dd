// Selects the alert agents and recipients for an event, and builds their environment. Nothing is executed here.
#pragma once

#include <chrono>
#include <cstdint>
#include <ctime>
#include <map>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/events/alerts/event.hpp"

namespace relevo::alerts {

/// One run of an alert agent: for one recipient, or for an alert that has no recipients.
struct Call {
  std::string alert;      ///< the ID of the alert
  std::string recipient;  ///< the value of the recipient; empty if there is none
  std::string program;    ///< the agent's path, as configured
  std::map<std::string, std::string> environment;
  std::string timestamp_format;
  std::chrono::milliseconds timeout{0};
};

/// Returns the calls for an event, in the order of the configuration. `now` is used to evaluate rules.
[[nodiscard]] std::vector<Call> calls_for(const Event& event, const cib::Document& cib, LocalTime now);
/// Returns the calls that test one alert. Its `select` filter is ignored, and RELEVO_ALERT_TEST=1 is set.
[[nodiscard]] std::vector<Call> test_calls_for(std::string_view alert, const Event& event, const cib::Document& cib,
                                               LocalTime now);

/// Returns the agent path of each enabled alert, by alert ID.
[[nodiscard]] std::map<std::string, std::string> programs(const cib::Document& cib, LocalTime now);

/// The time of an event, with the precision that agents receive.
struct EventTime {
  std::int64_t seconds = 0;  ///< since 1970 UTC
  int microseconds = 0;
  std::tm local{};
};
/// Formats a time as date(1) does. For example, `%6N` gives the microseconds.
[[nodiscard]] std::string timestamp(const std::string& format, const EventTime& at);
/// Adds the sequence number and the timestamp variables to the call's environment.
void add_sequence_and_timestamp(Call& call, std::uint64_t sequence, const EventTime& at);

}  // namespace relevo::alerts

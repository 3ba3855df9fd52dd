// Passes events and configurations to the thread that writes the event history, in the order of cause and effect.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "common/io/loop.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/daemon/event_log_writer.hpp"
#include "resmgr/daemon/event_logger.hpp"

namespace relevo::resmgr {

/// A bounded queue in front of the EventLogWriter. Configurations are never dropped: their source waits instead.
class EventLogQueue {
 public:
  /// With more waiting events than this, new ones appear only in the log.
  static constexpr std::size_t max_events = 20'000;
  /// With more waiting configurations or bytes than this, when_ready() waits.
  static constexpr std::size_t max_configurations = 32, max_configuration_bytes = 2U << 20U;

  EventLogQueue(io::Loop& loop, std::string path);

  /// Sets the configuration with which the first change is compared. Call it before any other function.
  void set_baseline(std::string cib);
  /// Records a configuration that has been stored, after the events that preceded it.
  void add_configuration(controller::SupersededCib configuration, WallTime at);
  /// Holds an event until the configuration under which it happened is on disk, so that it does not overtake its cause.
  void add_event(events::Entry event, std::uint64_t change_number);
  /// Writes the events that happened up to that configuration, or up to the newest one that an earlier call named.
  void release_events(std::uint64_t change_number = 0);
  /// Does the same shortly afterward, so that one job covers a burst of events.
  void release_events_soon();
  /// Calls `ready` as soon as there is room for more configurations. Only one call may be waiting.
  void when_ready(std::function<void()> ready);
  /// Returns the logger for events. The queue itself logs each change that it has recorded.
  [[nodiscard]] EventLogger& logger() { return logger_; }

 private:
  void notify_if_ready();

  io::Loop& loop_;
  EventLogger logger_;
  std::shared_ptr<EventLogWriter> writer_;
  std::deque<std::pair<std::uint64_t, events::Entry>> held_events_;
  std::uint64_t released_change_ = 0;
  std::size_t events_ = 0, configurations_ = 0, configuration_bytes_ = 0;  ///< not written yet
  bool is_dropping_ = false, is_release_scheduled_ = false;
  std::function<void()> ready_;
};

}  // namespace relevo::resmgr

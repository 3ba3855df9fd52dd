// Counts the work that the history thread has not finished.
#include "resmgr/daemon/event_log_queue.hpp"

#include <algorithm>
#include <vector>

#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"

namespace relevo::resmgr {
namespace {
constexpr auto history_thread = io::Loop::Helping::configuration;
}  // namespace

EventLogQueue::EventLogQueue(io::Loop& loop, std::string path)
    : loop_(loop), writer_(std::make_shared<EventLogWriter>(std::move(path))) {}

void EventLogQueue::set_baseline(std::string cib) { writer_->record_configuration(std::move(cib), {}); }

void EventLogQueue::add_configuration(controller::SupersededCib configuration, WallTime at) {
  release_events(configuration.change_number - 1);
  // The history is sorted by time when it is merged, so a change must not be dated later than its effects.
  if (!held_events_.empty()) at.seconds = std::min(at.seconds, held_events_.front().second.at.seconds);
  const auto bytes = configuration.cib.size();
  ++configurations_;
  configuration_bytes_ += bytes;
  const auto change = std::make_shared<std::optional<events::Entry>>();
  loop_.offload(
      [writer = writer_, configuration = std::move(configuration), at, change]() mutable {
        *change = writer->record_configuration(std::move(configuration.cib), at, configuration.is_single_change);
      },
      [this, bytes, change] {
        if (*change) logger_.log_change(**change);
        --configurations_;
        configuration_bytes_ -= bytes;
        notify_if_ready();
      },
      history_thread);
}

void EventLogQueue::add_event(events::Entry event, std::uint64_t change_number) {
  if (events_ >= max_events) {
    if (!std::exchange(is_dropping_, true)) log::write(Level::warning, msg::resmgrd::history_queue_full(max_events));
    return;
  }
  if (events_++ == 0) is_dropping_ = false;
  held_events_.emplace_back(change_number, std::move(event));
}

void EventLogQueue::release_events(std::uint64_t change_number) {
  released_change_ = std::max(released_change_, change_number);
  std::vector<events::Entry> entries;
  for (; !held_events_.empty() && held_events_.front().first <= released_change_; held_events_.pop_front())
    entries.push_back(std::move(held_events_.front().second));
  const auto count = entries.size();
  if (count == 0) return;
  loop_.offload([writer = writer_, entries = std::move(entries)] { writer->add(entries); },
                [this, count] { events_ -= count; }, history_thread);
}

void EventLogQueue::release_events_soon() {
  if (std::exchange(is_release_scheduled_, true)) return;
  loop_.post([this] {
    is_release_scheduled_ = false;
    release_events();
  });
}

void EventLogQueue::when_ready(std::function<void()> ready) {
  ready_ = std::move(ready);
  notify_if_ready();
}

void EventLogQueue::notify_if_ready() {
  // A single change never waits, however large the configuration is.
  const bool is_full =
      configurations_ > max_configurations || (configurations_ > 1 && configuration_bytes_ > max_configuration_bytes);
  if (ready_ && !is_full) std::exchange(ready_, {})();
}

}  // namespace relevo::resmgr

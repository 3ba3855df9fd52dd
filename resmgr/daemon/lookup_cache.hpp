// Runs each user or group lookup on its own thread. A slow directory service therefore delays neither the event loop
// nor the lookups of other users.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

namespace relevo::resmgr {

/// Keeps the results of a blocking function for a short time. At most one lookup runs for each key.
template <class Key, class Value>
class LookupCache {
 public:
  using Clock = std::chrono::steady_clock;
  using Lookup = std::function<std::optional<Value>(const Key&)>;

  /// A result is used for `lifetime`. A lookup counts as failed while it runs for longer than `timeout`.
  LookupCache(Lookup look_up, Clock::duration lifetime, Clock::duration timeout)
      : look_up_(std::move(look_up)), lifetime_(lifetime), timeout_(timeout) {}

  /// Returns null while the lookup runs, and an empty value after a failure. The result is valid until the next call.
  [[nodiscard]] const std::optional<Value>* find(const Key& key) {
    const auto now = Clock::now();
    std::erase_if(entries_,
                  [&](const auto& one) { return one.second->is_done && now - one.second->ended >= lifetime_; });
    auto& entry = entries_[key];
    if (!entry) entry = start(key);
    if (entry->is_done) return &entry->value;
    return now - entry->started >= timeout_ ? &failure_ : nullptr;
  }

 private:
  /// The thread owns `value` and `ended` until it sets `is_done`.
  struct Entry {
    std::optional<Value> value;
    Clock::time_point started = Clock::now(), ended = started;
    std::atomic<bool> is_done = false;
  };

  std::shared_ptr<Entry> start(const Key& key) const {
    auto entry = std::make_shared<Entry>();
    try {
      std::thread([entry, key, look_up = look_up_] {
        entry->value = look_up(key);
        entry->ended = Clock::now();
        entry->is_done = true;
      }).detach();
    } catch (const std::system_error&) {
      entry->is_done = true;
    }
    return entry;
  }

  Lookup look_up_;
  Clock::duration lifetime_, timeout_;
  std::map<Key, std::shared_ptr<Entry>> entries_;
  std::optional<Value> failure_;
};

}  // namespace relevo::resmgr

// The actions of IPaddr2. The agent's program runs one at a time, and the resource manager runs them in batches.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>

#include "agents/address/settings.hpp"
#include "common/net/host.hpp"

namespace relevo::agents::ipaddr2 {

/// Sends the announcements of addresses.
class Announcer {
 public:
  Announcer() = default;
  Announcer(const Announcer&) = delete;
  Announcer& operator=(const Announcer&) = delete;
  virtual ~Announcer() = default;
  /// Announces the address now, and `count` - 1 more times later while this host still has it.
  virtual Status begin(const Settings& settings, const net::Link& link, long count) = 0;
  /// Cancels the later announcements.
  virtual void cancel(const Settings& settings) = 0;
};

/// When a start last brought up each interface. The starts of the next batch must wait for its carrier too.
using RaisedLinks = std::map<int, std::chrono::steady_clock::time_point>;

/// One start, stop, monitor or validation. It never sleeps, so an action that waits does not delay its batch.
class Action {
 public:
  static constexpr std::chrono::milliseconds poll_interval{10};

  explicit Action(const Call& call, std::shared_ptr<RaisedLinks> raised_links = std::make_shared<RaisedLinks>());
  /// For a stop, removes the lease record. Call it before the Host for advance() reads any list, because the resource
  /// manager can restore the address until then.
  void release_lease() const;
  /// For a start, makes `host` read the lists that can take long. The caller can still cancel the start after that.
  void prepare(net::Host& host) const;
  /// Returns nothing while the action waits. Call it again after `poll_interval`, with a new `host`.
  [[nodiscard]] std::optional<Answer> advance(net::Host& host, Announcer& announcer);
  /// Returns whether the action should come last in its batch. See net::is_primary().
  [[nodiscard]] bool removes_primary(net::Host& host) const;
  /// Returns the address if this is a stop that gives it to another node, and otherwise null. See begin_handover().
  [[nodiscard]] const Settings* moving_address() const { return is_moving_ && settings_ ? &*settings_ : nullptr; }

 private:
  using Clock = std::chrono::steady_clock;
  enum class Task : std::uint8_t { start, stop, monitor, probe, validate };
  enum class Stage : std::uint8_t { first, carrier, duplicate_detection };

  std::optional<Answer> start(net::Host& host, Announcer& announcer);
  std::optional<Answer> add(net::Host& host);
  Result<bool> has_carrier(net::Host& host) const;
  Result<bool> has_passed_duplicate_detection(net::Host& host);
  Answer stop(net::Host& host, Announcer& announcer) const;
  std::optional<Answer> monitor(net::Host& host, Announcer& announcer) const;
  Answer validate(net::Host& host) const;

  Task task_;
  bool is_moving_;
  tl::expected<Settings, Answer> settings_;
  std::shared_ptr<RaisedLinks> raised_links_;
  Stage stage_ = Stage::first;
  Clock::time_point stage_start_ = Clock::now(), last_extension_ = stage_start_;
  net::InterfaceAddress added_;
  net::Link link_;  ///< the interface of `added_`, as it was before the start
};

}  // namespace relevo::agents::ipaddr2

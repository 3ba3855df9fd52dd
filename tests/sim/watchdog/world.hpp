// Runs the real watchdog cores of a cluster in virtual time, with simulated devices, disks, network and arbiter.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "common/base/rng.hpp"
#include "membership/watchdog/core.hpp"

namespace relevo::watchdog::sim {

inline constexpr ClusterTimers default_timers{200ms, 400ms, 3s}, fast_timers{4ms, 20ms, 20ms};

/// A deliberate violation of one assumption of the safety argument. The simulation must then find an overlap.
enum class Bug {
  none,
  restart_feeds,
  repeated_feed,
  silence_from_boot,
  withdrawal_not_stored,
  cached_disk_read,
  arbiter_answers_loser,
  slow_watchdog
};

/// The cluster to simulate. Two nodes without an arbiter or a tie breaker use two_node.
struct Layout {
  std::uint32_t nodes = 3;
  std::size_t disks = 0;
  bool arbiter = false;
  bool tie_breaker = false;
  bool ignores_quorum = false;  ///< two nodes do not use two_node
  ClusterTimers timers = default_timers;
  std::chrono::seconds timeout = 3s;
  std::chrono::seconds driver_minimum = 1s;
  bool clocks_differ = false;  ///< each clock is exact or 10% fast
  Bug bug = Bug::none;
  bool resets_late = false;  ///< the watchdog resets at its second expiry, as Intel's iTCO does
};

/// One host. Times of the type Duration are true times since the start of the simulation.
struct Host {
  NodeId id;
  bool fast_clock = false;
  Settings settings;
  Promises stored;
  int resets = 0;

  bool powered = false;
  std::uint64_t boots = 0;
  std::optional<Armed> armed;
  std::optional<LastFeed> last_feed;
  std::optional<Duration> expiry;
  bool active = false;  ///< resources are running
  Duration active_since{};

  std::unique_ptr<Core> core;
  std::uint64_t process = 0;
  Duration process_started{};
  std::optional<Instant> alarm;
  Membership membership;
  Duration stalled_until{};
  std::vector<std::function<void()>> backlog;        ///< what the daemon does when its stall ends
  Duration stall_before_feed{}, stall_after_feed{};  ///< each applies to the next feed only
  Duration driver_delay{};                           ///< of each call of the driver. The daemon continues meanwhile
  std::set<std::size_t> failed_disks, hung_disks;
  std::map<NodeId, Duration> fence_requests;
};

/// The end of a fence request.
struct Outcome {
  NodeId target;
  Status status;
  Duration time;
};

/// Nodes are numbered from 1, and the arbiter is 0.
class World {
 public:
  /// Boots all nodes, and lets each start resources.
  explicit World(const Layout& layout, std::uint64_t seed = 1);
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  void run(Duration duration);
  [[nodiscard]] Duration now() const { return now_; }
  [[nodiscard]] Host& host(std::uint32_t node) { return hosts_.at(node - 1); }
  [[nodiscard]] NodeState state(std::uint32_t node) { return *host(node).core->state().find(NodeId(node)); }
  /// Returns the time on the node's own clock.
  [[nodiscard]] Instant local_time(std::uint32_t node);
  [[nodiscard]] int resets() const;

  void power_on(std::uint32_t node);
  void power_off(std::uint32_t node);
  void restart_daemon(std::uint32_t node, Duration downtime);
  void stall(std::uint32_t node, Duration duration);
  /// Drops the packets in one direction.
  void cut(std::uint32_t from, std::uint32_t to);
  /// Cuts a node off from the other nodes, but not from the arbiter.
  void isolate(std::uint32_t node);
  void heal();
  /// Passes Host::settings and Host::membership to the daemon.
  void reload(std::uint32_t node);
  void pause_all(bool paused);
  void hold(std::uint32_t node, Holdings holdings);
  void fence(std::uint32_t by, std::uint32_t target, FenceAction action = FenceAction::wait, Duration least_wait = {});

  Duration longest_delay = 1ms;  ///< of a packet or a disk access
  std::vector<std::map<NodeId, sbd::Mailbox>> disks;
  std::vector<Outcome> outcomes;
  int overlaps = 0;  ///< fences that succeeded although the target's resources ran from the request to the result

 private:
  void after(Duration delay, std::function<void()> event);
  void in_daemon(Host& host, Duration delay, std::function<void()> work);
  void input(Host& host, Duration delay, const Input& event);
  [[nodiscard]] Duration random_delay() { return Duration(rng_.between(100'000, longest_delay.count())); }
  [[nodiscard]] bool connected(NodeId a, NodeId b) const { return !cuts_.contains({a, b}) && !cuts_.contains({b, a}); }
  void start_daemon(Host& host);
  void kill_daemon(Host& host);
  void step(Host& host, const Input& event);
  void perform(Host& host, const Output& output);
  void set_alarm(Host& host);
  void arm(Host& host, const Arming& arming);
  void feed(Host& host, Duration timeout);
  void set_expiry(Host& host, Duration timeout);
  void reset(Host& host);
  void send(Host& from, Packet packet);
  void store(Host& host, Promises promises);
  void access_disk(Host& host, const DiskJob& job);
  void ping_arbiter(Host& host);
  void detect_change();
  void form_rings();
  void install_ring(const std::set<NodeId>& members, bool has_vote);

  Layout layout_;
  Rng rng_;
  Duration now_{};
  std::multimap<Duration, std::function<void()>> events_;
  std::vector<Host> hosts_;
  Membership configured_;
  std::set<std::pair<NodeId, NodeId>> cuts_;
  std::uint64_t rings_ = 0;
  std::set<NodeId> vote_holders_;
  RingId chosen_ring_, granted_ring_;
  std::map<NodeId, Duration> last_pings_;
};

}  // namespace relevo::watchdog::sim

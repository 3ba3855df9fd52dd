// Gathers the evidence that the hosts of other nodes are running. docs/internals/links.md, "Signs of life".
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/sign_of_life.hpp"
#include "common/base/time.hpp"

namespace relevo::links {

/// Keeps the latest sign of each source for every node, and schedules the probes for the watched nodes.
///
/// A sign that is dated too late would contradict a correct fence. Where its time is uncertain, it gets the earliest
/// possible one. Without a watch, there is no deadline and no probe.
class LifeWatch {
 public:
  /// The time between two probes, and between two reports of one source.
  static constexpr Duration probe_interval = 50ms;
  /// The time between two probes of a node that has been silent for `long_silence`.
  static constexpr Duration slow_probe_interval = 250ms;
  static constexpr Duration long_silence = 5s;
  /// Older signs are not reported.
  static constexpr Duration max_age = 2s;
  /// No host is assumed to reboot faster.
  static constexpr Duration shortest_reboot = 2s;

  /// Replaces the watched nodes. Their recent signs are reported again, because a new client may be watching.
  void watch(const std::set<NodeId>& nodes, Instant now);

  /// The node's host has answered the echo request that was sent at `asked`.
  void on_echo_reply(NodeId node, Instant asked, Instant now);
  /// The node's host itself has reported that nothing listens on the cluster port.
  void on_port_closed(NodeId node, Instant now);
  /// A new, authenticated frame has arrived. The node sends one at least every `heartbeat`.
  void on_frame(NodeId node, Incarnation incarnation, Duration heartbeat, Instant now);
  /// The arbiter has heard the node. `sign.age` counts from `now`.
  void on_arbiter(const SignOfLife& sign, Instant now);

  /// Returns the nodes that must be probed now.
  [[nodiscard]] std::vector<NodeId> take_probes(Instant now);
  /// Returns the signs of watched nodes that have not been reported yet.
  [[nodiscard]] std::vector<SignOfLife> take_signs(Instant now);
  /// Returns when the next probe is due.
  [[nodiscard]] std::optional<Instant> next_deadline() const;

 private:
  /// The signs of life that one source has seen from one node.
  struct Track {
    Instant first{};  ///< the start of the unbroken series
    Instant last{};
    Duration period{};
    bool is_reported = false;
    Instant next_report{};
  };
  struct Evidence {
    std::map<SignOfLife::Source, Track> tracks;
    Incarnation incarnation;             ///< of the frames in the track `link`
    std::optional<Duration> round_trip;  ///< the shortest in the track `ping`; empty unless that has echo replies
  };
  struct Watch {
    Instant began{};
    Instant next_probe{};
  };
  /// A time in which this process did not run.
  struct Pause {
    Instant from{}, until{};
  };

  void notice_pause(Instant now);
  [[nodiscard]] Instant earliest_arrival(Instant now) const;
  [[nodiscard]] bool continues(const Track& pings, Instant asked) const;
  [[nodiscard]] Instant last_sign(NodeId node, const Watch& watch) const;
  void record(NodeId node, SignOfLife::Source source, Instant first, Instant last, Duration period);

  std::map<NodeId, Evidence> evidence_;
  std::map<NodeId, Watch> watches_;
  Instant last_step_{};
  std::optional<Pause> pause_;  ///< the latest one during a watch
};

}  // namespace relevo::links

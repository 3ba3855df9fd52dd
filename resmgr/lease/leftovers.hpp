// Delays the start of a virtual IP while the host of a lost node still has it.
//
// If the lease guard is killed with the daemons, as in a container, only the kernel removes the address. That is later
// than the guard time. The host answers ARP and neighbor solicitations until then. The rules are:
//
// 1. After the loss of a node, an address starts only when several probes in a row have had no answer.
// 2. The wait ends when the kernel's lifetime has certainly ended. Whatever answers after that is not a leftover, and
//    must not be able to prevent the failover. The DC then decides again, because it may have learned of that host.
// 3. Each further loss discards all results, because that node may have started an address since.
// 4. The nodes of `relevo run` can be separated and still serve the same network. Each of their starts therefore has a
//    wait of its own, however long ago the loss was, and is cancelled unless the probes show that the address is free.
#pragma once

#include <compare>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/mac.hpp"
#include "common/base/note.hpp"
#include "common/base/time.hpp"

namespace relevo::lease {

/// Decides which addresses to probe, and which must not start yet.
class Leftovers {
 public:
  /// An address on the network of one interface.
  struct Target {
    Address ip;
    int interface = 0;
    auto operator<=>(const Target&) const = default;
  };
  /// An ARP probe or a neighbor solicitation.
  struct Probe {
    Target target;
    std::optional<Mac> receiver;  ///< without it, all hosts get the probe
  };
  /// The result of a step.
  struct Output {
    std::vector<Probe> probes;
    std::set<Target> to_cancel;  ///< the starts whose address another host may still have
    Notes notes;
    bool has_freed = false;  ///< is_held() has become false for a target
  };

  /// The most probes of one step.
  static constexpr std::size_t probes_per_round = 128;

  /// Enables rule 4.
  void probe_every_start() { probes_every_start_ = true; }
  /// Reports the loss of a node whose kernel removes its addresses by `expiry`.
  void on_loss(Instant expiry);
  /// Begins to probe a target. It does nothing unless is_active(), or for a start, unless probes_starts().
  /// A target without a start is probed in advance, so that the probes pass during the guard time.
  void watch(const Target& target, bool has_start);
  /// Reports that no start waits for the target any more. is_held() does not change.
  void end_start(const Target& target);
  /// Reports a probe that could not be sent. It does not count, because the interface may work again at the start.
  void on_unsent(const Target& target);
  /// Takes an answer or an announcement of another host. Pass all that have arrived before each step.
  void on_answer(const Target& target, const Mac& sender);
  /// Judges the probes of the last round, and returns the next ones.
  [[nodiscard]] Output step(Instant now);

  /// Returns whether a lost node may still have addresses.
  [[nodiscard]] bool is_active() const { return expiry_.has_value(); }
  /// Returns whether a new start would be probed.
  [[nodiscard]] bool probes_starts() const { return probes_every_start_ || is_active(); }
  /// Returns whether a start of the target must wait.
  [[nodiscard]] bool is_held(const Target& target) const;
  /// Returns the time of the next step, which may have passed.
  [[nodiscard]] std::optional<Instant> next_deadline() const;

 private:
  struct Watch {
    std::optional<Mac> holder;  ///< the first host that has answered
    /// Probes are counted instead of time, so that a pause of this process does not look like silence.
    unsigned unanswered = 0;
    bool has_start = false, is_free = false;
    bool is_unsent = false;  ///< the last probe could not be sent
  };

  void probe(const Target& target, Watch& watch, Output& out);
  void expire(Output& out);

  std::map<Target, Watch> watches_;
  std::optional<Instant> expiry_;
  Instant next_round_;
  bool is_reported_ = false, has_warned_ = false;
  bool probes_every_start_ = false, has_new_start_ = false;
};

}  // namespace relevo::lease

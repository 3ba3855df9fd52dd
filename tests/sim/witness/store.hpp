// The store of a witness, and the paths to it, for the cluster simulator and the stack simulator.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "common/base/rng.hpp"
#include "common/base/time.hpp"
#include "tests/sim/witness/vote_checker.hpp"

namespace relevo::sim {

/// The condition of one node's connection to the store.
struct StorePath {
  bool is_down = false;
  Duration longest_delay = 20ms;    ///< in each direction
  std::uint64_t fault_percent = 0;  ///< each for a lost request, a lost reply, a duplicate and a very late request
};

/// A consistent store behind unreliable paths. A request takes effect even if its sender has died.
class WitnessStore {
 public:
  using Schedule = std::function<void(Duration, std::function<void()>)>;
  using OnAnswer = std::function<void(const witness::Answer&)>;

  /// `now` is the simulator's clock.
  WitnessStore(const Instant& now, Schedule after, Rng rng) : now_(now), after_(std::move(after)), rng_(rng) {}

  /// Calls `on_answer` exactly once and within 8 s, as witness::StoreClient does.
  void send(const StorePath& path, const witness::Request& request, OnAnswer on_answer);
  /// Restores a backup of that age.
  void restore(Duration age);
  [[nodiscard]] bool contains(const witness::Record& record) const;
  /// Plants a bug: a claim replaces an existing object.
  void let_claims_overwrite() { claims_overwrite_ = true; }
  [[nodiscard]] VoteChecker& votes() { return votes_; }

 private:
  struct Change {
    Instant at;
    witness::Record record;
    bool is_removal = false;
  };

  [[nodiscard]] Duration delay(Duration longest);
  witness::Answer execute(const witness::Request& request);

  const Instant& now_;
  Schedule after_;
  Rng rng_;
  std::map<std::string, witness::Record> objects_;
  std::vector<Change> journal_;
  VoteChecker votes_;
  bool claims_overwrite_ = false;
};

/// Returns one line for a trace.
[[nodiscard]] std::string describe(const witness::Request& request, const witness::Answer& answer);

}  // namespace relevo::sim

// The stored state of `relevo cluster update`. An update can replace Relevo while it runs, so the next release reads
// these types. Member names and the numbers of enumerators must not change.
#pragma once

#include <cstdint>
#include <map>

#include "cli/hostd/protocol/codec.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::update {

using Strings = std::vector<std::string>;

/// The value of --reboot.
enum class Reboot : std::uint8_t { automatic, always, never };
/// The state of a run. It is `none` on a node that has never had one.
enum class State : std::uint8_t { none, running, failed, cancelled, finished };
/// The steps for one node, in their order. `revert` moves the services to working nodes after a failure.
enum class Phase : std::uint8_t { check, drain, baseline, command, restart, rejoin, trial, restore, done, revert };
/// The work that a node performs in a transient systemd unit.
enum class JobKind : std::uint8_t { none, trial, command, reboot, restart_daemons, start_daemons };
/// The state of a job. It is `lost` if its unit has stopped without recording a result.
enum class JobState : std::uint8_t { ordered, running, succeeded, failed, lost };

/// Encodes an enumerator as its number.
template <class Enum>
  requires std::is_enum_v<Enum>
[[nodiscard]] nlohmann::json to_wire(Enum value) {
  return static_cast<unsigned>(value);
}
/// Decodes the result of to_wire().
template <class Enum>
  requires std::is_enum_v<Enum>
void from_wire(const nlohmann::json& in, Enum& value) {
  value = static_cast<Enum>(hostd::decode<std::uint8_t>(in));
}

/// The last lines of an output.
struct Log {
  std::size_t count = 0;  ///< includes the lines that have been dropped
  Strings lines{};
  RELEVO_WIRE(count, lines)

  /// Appends a line, without its control characters.
  void add(std::string line);
  /// Returns the lines after the first `seen`, and advances `seen`.
  [[nodiscard]] Strings read(std::size_t& seen) const;
  bool operator==(const Log&) const = default;
};

/// One result of `relevo drill --kind trial`.
struct Trial {
  std::string resource{}, result{}, reason{};
  RELEVO_WIRE(resource, result, reason)
};

/// The last job of a node. A node starts the job with a given ID at most once.
struct Job {
  std::string id{};
  JobKind kind = JobKind::none;
  JobState state = JobState::ordered;
  std::string boot_id{};
  UserMessage error{};
  Log output{};
  std::vector<Trial> trials{};
  bool needs_reboot = false, has_replaced_daemons = false;  ///< the findings after a command
  RELEVO_WIRE(id, kind, state, boot_id, error, output, trials, needs_reboot, has_replaced_daemons)

  /// Returns whether the job has no result yet.
  [[nodiscard]] bool is_active() const { return !id.empty() && state <= JobState::running; }
};

/// The healthy instances of a primitive.
struct Service {
  std::size_t active = 0, promoted = 0;
  std::vector<int> scores{};  ///< the positive promotion scores
  bool is_fence_device = false;
  RELEVO_WIRE(active, promoted, scores, is_fence_device)
  bool operator==(const Service&) const = default;
};
/// The primitives by their ID.
using Services = std::map<std::string, Service>;

/// A fail count. Each further failure changes `mark`.
struct Failure {
  std::string resource{}, node{}, mark{};
  RELEVO_WIRE(resource, node, mark)
  bool operator==(const Failure&) const = default;
};

/// The progress of one node.
struct NodeProgress {
  Phase next = Phase::baseline;  ///< the phase that follows the drain, which is a later one after --resume
  bool is_drained = false;       ///< the run has put the node in standby, or has found it there
  bool was_standby = false;      ///< the node stays in standby after its update
  Services expected{};           ///< the resources that were active before the drain
  Strings passed{};              ///< the resources whose trial passed before the command
  std::string command_job{};     ///< the ID of a command whose result has not been read; it outlasts --resume
  std::size_t seen_output = 0;   ///< the lines of that command that are in Run::log
  JobKind restart = JobKind::none;
  std::string boot_id{};    ///< the boot in which the command ran
  bool is_suspect = false;  ///< the node has been in standby since its update stopped
  RELEVO_WIRE(next, is_drained, is_suspect, was_standby, expected, passed, command_job, seen_output, restart, boot_id)
  bool operator==(const NodeProgress&) const = default;
};

/// One update of the cluster. Its coordinator stores a copy on every node.
struct Run {
  std::uint64_t generation = 0;  ///< each start, resume and cancel increments it, also from one run to the next
  std::string owner{};           ///< a random value that distinguishes two attempts to write the same generation
  std::uint64_t revision = 0;    ///< each change by the coordinator increments it
  std::string coordinator{}, command{};
  Reboot reboot = Reboot::automatic;
  std::int64_t timeout = 0, deadline = 0;  ///< in seconds; the deadline is wall time, because it spans a reboot
  State state = State::none;
  UserMessage reason{};  ///< why the run waits or has failed
  std::map<std::string, NodeProgress> nodes{};
  std::string current{};  ///< the node that is being updated, if any
  Phase phase = Phase::check;
  std::string job{};                ///< the ID of the job of this phase
  std::vector<Failure> failures{};  ///< the fail counts before the drain
  std::string undrain{};            ///< the node that Phase::revert takes out of standby
  Log log{};
  RELEVO_WIRE(generation, owner, revision, coordinator, command, reboot, timeout, deadline, state, reason, nodes,
              current, phase, job, failures, undrain, log)

  /// Returns whether the run prevents the start of another one.
  [[nodiscard]] bool is_open() const { return state == State::running || state == State::failed; }
  /// Returns whether a node that has `stored` accepts this copy. Of two owners of a generation, the first one wins.
  [[nodiscard]] bool may_replace(const Run& stored) const;
  /// Returns whether the coordinator's node may be offline because of its own update.
  [[nodiscard]] bool restarts_coordinator() const {
    return current == coordinator && phase >= Phase::command && phase <= Phase::rejoin;
  }
  /// Returns whether a node reboots after the command job `finished`.
  [[nodiscard]] bool reboots(const Job& finished) const {
    return reboot == Reboot::always || (reboot == Reboot::automatic && finished.needs_reboot);
  }
  /// Returns the number of nodes whose update is complete.
  [[nodiscard]] std::size_t updated_nodes() const;
  bool operator==(const Run&) const = default;
};

/// What a node answers to every request.
struct NodeReport {
  Run run{};
  Job job{};
  std::string boot_id{};
  std::string nonce{};  ///< the value that the next change must contain
  bool is_hostd_enabled = false;
  bool is_coordinating = false;  ///< the coordinator of `run` is active on this node
  RELEVO_WIRE(run, job, boot_id, nonce, is_hostd_enabled, is_coordinating)
};
/// The answers by node.
using Reports = std::map<std::string, Result<NodeReport>>;

/// Returns the newest copy of the run.
[[nodiscard]] Run newest_run(const Reports& reports);
/// Returns whether nothing advances a running update. A coordinator whose node `is_online` may only be unable to
/// answer.
[[nodiscard]] bool has_lost_coordinator(const Run& run, const Reports& reports, bool is_online);
/// Fails if a node has not answered.
Status check_all_answered(const Reports& reports);

}  // namespace relevo::cli::update

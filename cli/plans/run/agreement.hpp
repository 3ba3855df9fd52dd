// Decides how the file of one node becomes the configuration of its cluster. The rules are:
//
// 1. A file takes effect when all hosts that it lists have it.
// 2. It also takes effect when all members of a quorate partition have it, and one of them has loaded it since the
//    last agreement. Otherwise the failure of the updated nodes would bring an earlier file back.
// 3. A running cluster changes only in ways that keep its quorum. Nodes that join or leave have no vote meanwhile.
// 4. If rule 1 holds and the running cluster cannot get there, its nodes start again from the file, together.
// 5. A node that belongs to no cluster starts again from its file, unless the cluster has removed it.
//
// conflicts.hpp keeps these steps from giving an address two holders.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/plans/run/beacon.hpp"
#include "cli/plans/run/file.hpp"
#include "cli/plans/run/layout.hpp"
#include "common/base/time.hpp"
#include "resmgr/model/run_standing.hpp"

namespace relevo::cli::run_file {

/// The transient attributes in which each node publishes its Announcement. Release 0.4.0 has only the first.
inline constexpr const char* announcement_attribute = "relevo-run-loaded";
inline constexpr const char* shared_attribute = "relevo-run-shared";
inline constexpr const char* record_attribute = "relevo-run-record";

/// Returns the short digest of a shared_text().
[[nodiscard]] std::string digest_of(const std::string& text);

/// A file with what is derived from it.
struct Version {
  File file;
  Layout layout;
  std::string digest;         ///< release 0.4.0 compares this one
  std::string shared_digest;  ///< without the settings of one host, which are `metrics` and `nic`
};
using VersionPtr = std::shared_ptr<const Version>;
[[nodiscard]] VersionPtr version_of(File file);

/// The file of a node, as its attributes name it.
struct Announcement {
  std::string loaded;  ///< Version::digest, with the suffix `-new` if the file counts for rule 2
  std::string shared;  ///< Version::shared_digest
  std::string record;  ///< the last Decision::record, which names the agreed file that the suffix refers to
  bool operator==(const Announcement&) const = default;
};

/// What a node knows about its daemons and its partition.
struct View {
  enum class Daemons : std::uint8_t {
    stopped,
    starting,  ///< the resource manager does not answer, or is not in sync
    running,
    excluded,  ///< the membership daemon has left the cluster, or the stored state is of no use on this host
  };
  enum class Key : std::uint8_t { same, rotated, other };

  Daemons daemons = Daemons::stopped;
  bool has_processes = false;    ///< a daemon or its supervisor is running
  Key key = Key::same;           ///< of the daemons, compared with that of the file
  std::optional<Layout> layout;  ///< of cluster.conf
  bool is_provisional = false;   ///< no partition with quorum has confirmed cluster.conf
  VersionPtr agreed;             ///< the file in the CIB
  bool has_all_addresses = true;
  bool has_leftovers = false;  ///< the CIB has a removed node, or lacks the rule of a check
  bool is_any_taken = false;   ///< a host outside the partition holds one of the addresses

  std::string node;                  ///< the name of this node in cluster.conf
  std::vector<std::string> members;  ///< including nodes whose resource manager has not started yet
  bool is_quorate = false, is_dc = false;
  std::map<std::string, Announcement> announcements;  ///< of the members
};

/// What the shell does after a step, from top to bottom.
struct Decision {
  enum class Action : std::uint8_t {
    none,
    start,         ///< start the daemons with their stored state
    stop,          ///< stop them, as for a shutdown
    reset,         ///< derive cluster.conf from the file, and apply the file to the stored CIB
    reset_all,     ///< likewise, but with a new CIB
    write_file,    ///< apply `file` to the CIB
    write_layout,  ///< make `layout` the cluster.conf of all members
    clean_up,      ///< deal with View::has_leftovers
  };
  std::optional<std::string> record;  ///< save this for the next process
  Announcement announcement;
  model::RunStanding standing;
  bool needs_beacons = false;                           ///< keep receiving them
  std::vector<std::pair<std::string, Beacon>> beacons;  ///< send each to the host with this name in the file
  Action action = Action::none;
  std::optional<File> file;
  std::optional<Layout> layout;
  bool is_busy = false;  ///< take the next step soon
};

/// The state machine of one process. Each step starts from the View, so any node completes an interrupted change.
class Agreement {
 public:
  /// `record` is the last Decision::record of an earlier process.
  explicit Agreement(std::string record) : record_(std::move(record)) {}

  /// How a file was loaded. After a restart, a file counts for rule 2 only if it has changed.
  enum class Source : std::uint8_t { start, signal };
  /// Sets the file of this node, which has the name `self` in it. `nonce` is a random number other than 0.
  void load(VersionPtr version, std::string self, Source source, std::uint64_t nonce);
  /// Takes an authentic beacon from a host of the file.
  void on_beacon(const std::string& host, const Beacon& beacon, Instant now);
  [[nodiscard]] Decision step(const View& view, Instant now);

 private:
  using Action = Decision::Action;
  enum class Phase : std::uint8_t { normal, announced, stopping, stopped };
  struct Heard {
    Beacon beacon;
    Instant at;
  };

  [[nodiscard]] const Beacon* beacon_of(const std::string& host) const;
  [[nodiscard]] bool is_same(const Announcement& announcement) const;
  [[nodiscard]] bool has_file(const std::string& host, const View& view) const;
  [[nodiscard]] bool hears_all() const;
  [[nodiscard]] bool is_agreed(const View& view) const;
  [[nodiscard]] bool is_in_effect(const View& view) const;
  [[nodiscard]] bool has_all_hosts(const View& view) const;
  [[nodiscard]] bool is_stuck(const View& view) const;
  [[nodiscard]] bool is_new() const;
  [[nodiscard]] bool is_new_anywhere(const View& view) const;
  [[nodiscard]] bool belongs_nowhere(const View& view) const;
  [[nodiscard]] bool may_apply(const View& view) const;
  [[nodiscard]] std::optional<Layout> reachable_layout(const Version& target, const View& view) const;
  [[nodiscard]] bool is_restart_due(const View& view, Instant now) const;
  [[nodiscard]] model::RunStanding standing(const View& view) const;

  void note_progress(const View& view, Instant now);
  void update_record(const View& view, Decision& out);
  void enter(Phase phase, Instant now);
  [[nodiscard]] Action restart_step(const View& view, Instant now);
  void choose_change(const View& view, Decision& out) const;
  void live_step(const View& view, Instant now, Decision& out);
  void send_beacons(const View& view, Instant now, Decision& out);

  VersionPtr own_;  ///< null if the node has started with a bad file
  std::string self_;
  std::uint64_t nonce_ = 0;
  /// The digest of the file, and that of the file that was agreed when it was loaded. The second one is missing until
  /// the node has quorum, and is `-` once the cluster has agreed on any file since.
  std::string record_, saved_record_ = record_;
  std::map<std::string, Heard> heard_;  ///< by host

  Phase phase_ = Phase::normal;
  Instant phase_began_, last_progress_, next_beacon_, next_change_;
  std::optional<Instant> last_reset_;
  unsigned resets_ = 0;  ///< since the file was loaded, or was last in effect for a while
  View previous_;
  bool do_all_agree_ = false;          ///< each host hears from all others that they have the file
  bool is_any_starting_ = false;       ///< the daemons of another host are not running yet
  bool is_restart_confirmed_ = false;  ///< no other file was loaded since the restart began
  Action pending_ = Action::none;
  Instant pending_since_;
};

}  // namespace relevo::cli::run_file

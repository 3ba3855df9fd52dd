// Hosts that run the real Agreement and Conflicts of `relevo run`, beside a model of the daemons and of the network.
//
// The model has what these cores depend on: who can form a partition, which cluster.conf and CIB win, quorum, the time
// that a start and a stop take, and who answers for an address. tests/system/run checks it against the daemons.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "cli/plans/run/agreement.hpp"
#include "cli/plans/run/conflicts.hpp"
#include "common/base/rng.hpp"

namespace relevo::sim::run {

namespace core = cli::run_file;

enum class Bug : std::uint8_t {
  none,
  no_beacons,           ///< every beacon is lost
  reset_keeps_layout,   ///< a reset leaves cluster.conf as it is
  votes_for_all,        ///< a node that has yet to join gets its vote
  taken_ignored,        ///< the scheduler ignores which addresses are taken
  start_without_probe,  ///< it does so only for starts
  rivals_anonymous,     ///< a host answers only for virtual IPs
  record_lost,          ///< each restart makes the file count as new
};

/// A file with its key.
struct Input {
  core::VersionPtr version;
  int key = 0;
};

/// The state directory.
struct Disk {
  std::optional<core::Layout> layout;
  std::uint64_t layout_version = 0;
  core::VersionPtr agreed;
  std::uint64_t lineage = 0, epoch = 0;
  int key = 0;
  std::string record;
};

/// One run of `relevo run`, with its daemons.
struct Process {
  explicit Process(std::string record) : agreement(std::move(record)) {}

  core::Agreement agreement;
  core::Conflicts conflicts;
  Input input;
  Instant next_turn, next_probe, last_change;
  core::View view;
  core::Holdings holdings;
  core::Decision decision;
  std::set<Address> taken;
  bool has_probed = false;

  bool wants_daemons = false, has_left = false;
  Instant daemons_ready, daemons_gone;
  std::string node;  ///< its name in cluster.conf
  std::optional<core::Announcement> announcement;
  std::vector<std::size_t> partition;  ///< empty without a membership
  bool is_quorate = false, has_seen_all = false;
  Instant may_act_at;
  std::set<Address> running;
};

struct Host {
  std::size_t index = 0;
  Input input;  ///< what the administrator has copied here
  Disk disk;
  std::optional<Process> process;
  bool has_power = true;
  int segment = 0;                       ///< hosts on different segments exchange no packets
  int zone = 0;                          ///< a firewall between two zones passes only ARP
  std::map<Address, Instant> leftovers;  ///< the addresses of a killed process, with their ends
};

/// Returns the address of a host on a network. Each host has one on every network.
[[nodiscard]] std::string address_of(std::size_t host, std::size_t network);
/// Returns the name under which a layout lists the host, or an empty string.
[[nodiscard]] std::string name_in(const core::Layout& layout, std::size_t host);
[[nodiscard]] std::vector<Address> virtual_ips(const core::VersionPtr& version);

/// All hosts, in virtual time.
class World {
 public:
  World(std::size_t host_count, Rng& rng, Bug bug, bool is_traced);

  void start(Host& host);
  void reload(Host& host);
  /// Sends SIGTERM, and waits for the exit.
  void stop(Host& host);
  void kill(Host& host);
  void run_for(Duration time);
  void trace(const std::string& text) const;
  void fail(const std::string& message);
  [[nodiscard]] std::vector<const Host*> holders(const Address& ip) const;
  /// Returns whether the file that runs on the first host lists the second one.
  [[nodiscard]] static bool lists(const Host& host, const Host& other);

  std::vector<Host> hosts;
  Instant now{1000s};
  std::string violation;
  unsigned stops = 0, resets = 0, yields = 0;  ///< `stops` counts addresses

 private:
  void tick();
  [[nodiscard]] bool is_in_ring(const Host& host) const;
  [[nodiscard]] bool reaches(const Host& from, const Host& to) const;
  void form_partitions();
  void merge(std::vector<std::size_t>& members);
  void adopt_layout(Host& host, const core::Layout& layout, std::uint64_t version);
  [[nodiscard]] bool has_quorum(const core::Layout& layout, const std::vector<std::size_t>& members) const;
  void place_addresses(const std::vector<std::size_t>& members);
  void start_address(Host& host, const Address& ip);
  void stop_address(Host& host, Address ip);
  void check_overlaps();

  void observe(Host& host);
  void probe(Host& host);
  void decide(Host& host);
  void perform(Host& host, const core::Decision& decision);
  void change_layout(Host& host, const core::Layout& layout);

  Rng& rng_;
  Bug bug_;
  bool is_traced_;
  std::uint64_t ring_ = 0;
  using Pair = std::tuple<Address, std::size_t, std::size_t>;
  std::map<Pair, Instant> overlaps_;  ///< since when
  /// By host: since when it has held the address, and when its partition last did.
  std::map<std::pair<Address, std::size_t>, Instant> held_since_, last_held_;
  Instant network_changed_;
  std::vector<std::tuple<int, bool>> segments_;
};

/// Runs one random history of edits and faults. Returns the violation, or an empty string.
[[nodiscard]] std::string run_history(std::uint64_t seed, Bug bug, bool is_traced,
                                      std::map<std::string, unsigned>& counts);

}  // namespace relevo::sim::run

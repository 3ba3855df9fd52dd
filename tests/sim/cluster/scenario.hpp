// The description of one simulated cluster: its size, resources, fence devices and timing. All of it follows from a
// seed, or from a scenario file.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"
#include "tests/sim/cluster/report.hpp"

namespace relevo::sim {

enum class Fencing {
  disabled,         ///< the resources are virtual IPs with a lease
  shared_switch,    ///< one power device for all nodes, which lists its ports
  device_per_node,  ///< one management board for each node
  power_levels,     ///< level 1: a shared power device; level 2: two PDUs that must both be off
  storage,          ///< a storage device with unfencing
  storage_levels,   ///< level 1: the storage device; level 2: a shared power device
  watchdog,         ///< watchdog fencing without a configured device
  sbd_device,       ///< watchdog fencing with disks, through an external/sbd device
  watchdog_levels,  ///< level 1: a shared power device; level 2: fence_watchdog
};

/// A defect that the simulator adds to its own parts, to prove that a check detects it.
enum class PlantedBug {
  none,
  no_guard_time,        ///< without fencing, the survivors do not wait for a lost node to stop
  guard_hears_nothing,  ///< the lease guard gets no reports of the membership daemon
  no_grace,             ///< the controller fences and stops without a grace period
  device_does_nothing,  ///< the device reports success and leaves the node on
  status_always_off,    ///< the device reports every node as off
  wrong_port,           ///< the device acts on another node
  repeated_call,        ///< each successful fence call is made again
  late_call,            ///< each fence call is made two seconds late
  unfencing_does_nothing,
  promoted_max_two,  ///< the configuration allows one primary more than the check does
  disk_drops_writes,
  monitor_misreports,  ///< monitors report failures that did not happen
  results_dropped,     ///< the results of start operations never reach the controller
  holdings_ignored,    ///< the membership daemon always believes that its node holds nothing
  early_watchdog,      ///< the watchdog expires before its timeout
  updates_ignored,     ///< fence devices refuse their corrected parameters too
  refusals_dropped,    ///< clients receive no errors
  no_signs_of_life,    ///< the controller never learns that a lost node answers ping
  claims_overwrite,    ///< the store of the witness accepts a claim in place of another record
  power_stays_off,     ///< a power device reports success and does not switch the node on
};

enum class Workload {
  faults,      ///< random faults for the scenario's duration
  promotions,  ///< no faults: the promotable clone is disabled and enabled repeatedly
  forecasts,   ///< one event at a time, each compared with its forecast
};

enum class Trace { off, digest, print };

/// Probabilities in percent. Failures occur only while faults are being injected.
struct AgentBehavior {
  std::uint64_t slow = 0;  ///< the call takes seconds, up to 100, instead of milliseconds
  std::uint64_t start_fails = 0;
  std::uint64_t stop_fails = 0;    ///< also applies to demote
  std::uint64_t wrong_result = 0;  ///< the exit code does not match what happened
  std::uint64_t device_slow = 0;
  std::uint64_t device_fails = 0;
};

/// Stored scenarios depend on the defaults. Give a new setting a default that changes nothing, and add it to
/// scenario_file.cpp.
struct Scenario {
  std::uint64_t seed = 1;
  std::size_t nodes = 3;
  bool arbiter = false;  ///< the cluster has a quorum device
  bool witness = false;  ///< that device is a witness
  bool late_claim = true;
  Duration check_interval = 300s;
  Fencing fencing = Fencing::disabled;
  std::size_t sbd_disks = 0;
  std::chrono::seconds shortest_watchdog_timeout{1};
  std::string fence_action = "reboot";
  std::string delay_base, delay_max;  ///< pcmk_delay_base and pcmk_delay_max; empty: not set
  std::string fence_reaction = "stop";
  bool group = false;          ///< r1 and r2 form a group
  std::size_t clone_max = 0;   ///< of the promotable clone; 0: one instance on each node
  bool ranked_scores = false;  ///< the promotion score depends on the node
  /// An administrator uses every changing command, and cleans up no failures. They expire through failure-timeout.
  bool administrator = false;
  bool miswired_fallback = false;  ///< the devices of the second fencing level always report every node as off
  /// Episodes end with a check that the cluster recovers without a repair. It needs an administrator, and adds faults.
  bool checks_recovery = false;
  /// Adds the faults and episodes of takeover_episodes.cpp. It needs `checks_recovery`.
  bool takeovers = false;
  AgentBehavior agents;
  Duration longest_boot = 120s;
  Duration duration = 10min;  ///< no new fault episode begins after this time
  Workload workload = Workload::faults;
  std::uint64_t promotions = 0;
  std::uint64_t forecasts = 0;  ///< how many events are drawn
  std::vector<Step> steps;      ///< from a scenario file; if there are none, the run draws them from the seed

  PlantedBug bug = PlantedBug::none;
  Trace trace = Trace::off;
  std::set<Check> ignored;  ///< violations that are counted and do not end the run

  [[nodiscard]] bool has_fencing() const { return fencing != Fencing::disabled; }
  [[nodiscard]] bool has_watchdog() const { return fencing >= Fencing::watchdog; }
  [[nodiscard]] bool has_power_device() const {
    return has_fencing() && fencing != Fencing::storage && (!has_watchdog() || fencing == Fencing::watchdog_levels);
  }
  [[nodiscard]] bool has_guest() const { return administrator && has_fencing(); }
  [[nodiscard]] bool has_storage() const { return fencing == Fencing::storage || fencing == Fencing::storage_levels; }
};

/// The ordinary resources are r0, r1 and r2.
inline constexpr int resource_count = 3;
/// The primitive of the promotable clone. Only clusters with fencing have it.
inline constexpr const char* database = "db";
/// The resource that allows live migration; see Scenario::has_guest().
inline constexpr const char* guest = "vm";
/// How long a node may be silent before the cluster may fence it.
inline constexpr Duration failure_grace = 3s;

/// Draws a cluster from the seed. A long run lasts an hour. Half of the clusters for random faults have two nodes.
[[nodiscard]] Scenario draw_scenario(std::uint64_t seed, bool fencing, bool long_run,
                                     Workload workload = Workload::faults);
/// Draws a cluster with watchdog fencing, with or without SBD disks.
[[nodiscard]] Scenario watchdog_scenario(std::uint64_t seed, bool long_run, Workload workload = Workload::faults);
/// Draws two nodes with a witness. A third each has no fencing, fence devices and watchdogs.
[[nodiscard]] Scenario witness_scenario(std::uint64_t seed, bool long_run);
/// Draws a cluster for the faults of takeover_episodes.cpp. Seven of eight have two nodes.
[[nodiscard]] Scenario takeover_scenario(std::uint64_t seed, bool long_run);
/// A three-node cluster that starts its promotable clone `count` times.
[[nodiscard]] Scenario promotion_scenario(std::uint64_t seed, std::uint64_t count);
/// Draws a cluster of any kind for the comparison of forecasts. Its agents and devices fail only where planted.
[[nodiscard]] Scenario forecast_scenario(std::uint64_t seed);
/// One line for the head of a trace.
[[nodiscard]] std::string describe(const Scenario& scenario);

/// The operations that configure the whole cluster.
[[nodiscard]] std::vector<cib::Operation> initial_configuration(const Scenario& scenario);
/// Merges `xml` into the section `target`, and creates what is missing.
[[nodiscard]] cib::Operation modify(const std::string& target, const std::string& xml);
/// Returns a set of name-value pairs as XML. A pair with an empty value is left out.
[[nodiscard]] std::string attribute_set(const std::string& element, const std::string& id,
                                        const std::map<std::string, std::string>& pairs);
[[nodiscard]] cib::Operation set_property(const std::string& name, const std::string& value);
/// Adds a property set with this ID, which enables maintenance mode.
[[nodiscard]] cib::Operation set_maintenance_mode(const std::string& id);
/// Removes the element with this ID from the configuration, if it exists.
[[nodiscard]] cib::Operation remove_element(const std::string& id);
/// Removes the `node` and the `node_state` of a node.
[[nodiscard]] std::vector<cib::Operation> remove_node_entries(std::uint32_t node);
/// Sets the parameter `revision` of every power device; see World::device_revision_.
[[nodiscard]] std::vector<cib::Operation> update_power_devices(const Scenario& scenario, std::uint64_t revision);
[[nodiscard]] cib::Operation set_standby(std::uint32_t node, bool standby);
[[nodiscard]] cib::Operation set_clone_enabled(bool enabled);

}  // namespace relevo::sim

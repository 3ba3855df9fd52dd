// Keys and values as corosync-cmapctl's users know them: the configuration with what it came to, and the statistics.
// Names and types are those of cmap_keys(7) where the thing exists here; ours begin with stats.relevo.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/config/cluster_config.hpp"
#include "common/ipc/library_report.hpp"
#include "membership/daemon/report.hpp"
#include "membership/stack/stack.hpp"

namespace relevo::membership {

struct CmapValue {
  std::string type;      ///< i8 .. u64, flt, dbl, str
  std::string text;      ///< as corosync-cmapctl prints it
  bool counter = false;  ///< counts since the start: can be cleared
  bool operator==(const CmapValue&) const = default;
};
using Cmap = std::map<std::string, CmapValue>;

/// How often each node came into this node's ring, this start of the daemon.
class Joins {
 public:
  void take(const Configuration& configuration, Instant now = {});
  [[nodiscard]] std::uint32_t of(NodeId node) const;
  /// Returns the latest rings in which a node has joined, oldest first.
  [[nodiscard]] std::vector<ipc::Arrival> arrivals(Instant now) const;

 private:
  std::vector<NodeId> members_;
  std::map<NodeId, std::uint32_t> counts_;
  std::map<NodeId, Instant> departures_;
  std::vector<std::pair<Instant, ipc::Arrival>> arrivals_;
};

/// What the daemon remembers for the map and the core does not.
struct Memory {
  Joins joins;
  std::optional<UserMessage> last_reload;  ///< this and the others: as Daemon has them
  std::string debug;
  config::AccessConfig admitted;
};

/// The map `icmap`: the configuration as written, effective values, members, quorum, the last reload.
[[nodiscard]] Cmap configuration_map(const stack::Status& status, const config::ClusterConfig& config, const Memory& memory = {});
/// The map `stats`: ring, links, local programs, and every counter of ours.
[[nodiscard]] Cmap statistics_map(const stack::Status& status, const ShellFacts& facts);
/// Counters less what they were when they were cleared.
[[nodiscard]] Cmap since_cleared(Cmap now, const Cmap& cleared);
/// `cleared` with the counters of one part as they are `now`. Errors: invalid; parts are knet, totem, ipc, schedmiss, all.
Result<Cmap> clear_part(Cmap cleared, const Cmap& now, const std::string& part);
/// The reports `cmap` and `cmap-stats`: `{"KEY": {"type": "u32", "value": "7"}}`, sorted.
[[nodiscard]] std::string cmap_report(const Cmap& map);

}  // namespace relevo::membership

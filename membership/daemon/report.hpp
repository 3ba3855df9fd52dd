// The reports for tools: the daemon's state as JSON. Names of keys are part of the interface: add, never rename.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/config/cluster_config.hpp"
#include "membership/daemon/misses.hpp"
#include "membership/daemon/sessions.hpp"
#include "membership/stack/stack.hpp"

namespace relevo::membership {

/// What the shell itself knows and the core does not.
struct ShellFacts {
  std::vector<UserMessage> troubles;  ///< what the operator should know: disk, file, why the node left
  std::size_t local_programs = 0;
  std::map<std::uint8_t, std::uint64_t> dropped;  ///< packets the kernel did not take, by link
  std::vector<SessionFacts> programs;             ///< sorted by client
  std::map<stack::ClientId, std::string> names;   ///< of their processes; empty = not known
  std::uint64_t ended_programs = 0;
  std::vector<Miss> misses;  ///< the newest first
  UserMessage arbiter_trouble;     ///< why there is no connection with the arbiter; empty = not known, or there is one
  bool has_arbiter_token = false;  ///< without it none is tried
  bool lost_quorum_in_ring = false;  ///< quorum was held and then lost in the current Totem ring
  bool has_left = false;           ///< the daemon has left the cluster, and cluster.conf shows if it was removed
  bool restart_needed = false;     ///< a reloaded option is not in effect yet
};

/// `status`: ring, members, links, quorum, counters.
[[nodiscard]] std::string status_report(const stack::Status& status, const config::ClusterConfig& config,
                                        const ShellFacts& facts);
/// `blackbox`: the daemon's last notes as one text.
[[nodiscard]] std::string blackbox_report(const std::string& notes);
/// `groups`: every group with its members.
[[nodiscard]] std::string groups_report(const stack::Stack& stack);

}  // namespace relevo::membership

// What names a configuration: its version and the digest of what counts in it. And what one change to another means.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::reload {

/// Two files with the same InForce mean the same to the cluster, whatever their comments and the order of their lines.
struct InForce {
  std::uint64_t version = 0;  ///< config_version
  std::uint64_t digest = 0;   ///< of every option that has an effect beyond its own host
  bool operator==(const InForce&) const = default;
};
[[nodiscard]] InForce in_force_of(const config::ClusterConfig& config);
/// `version 4 (5d0c...)`, for people.
[[nodiscard]] UserMessage describe(const InForce& in_force);

/// Longest file that travels: it must fit into one message.
constexpr std::size_t max_text = 768U << 10;

/// What a change asks of a running node.
struct Difference {
  std::vector<UserMessage> changed;  ///< `totem.token: 3000 -> 1000`, sorted by key; nodes as `node 4 (d) is new`
  std::vector<std::string> restart;  ///< keys that count from the next start only
  bool removes_self = false;         ///< this node is in the node list no more
};
/// one: what an operator asks for now. several: what happened while this node was away; another host may have been removed and its
/// id or name given to a new one, so only this node's own must be the same.
enum class Steps : std::uint8_t { one, several };
/// Errors: what cannot change while the cluster runs, with the key and both values.
Result<Difference> compare(const config::ClusterConfig& now, const config::ClusterConfig& next, NodeId self, Steps steps = Steps::one);

}  // namespace relevo::reload

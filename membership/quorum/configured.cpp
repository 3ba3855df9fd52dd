// Copies the quorum section and the node list, and applies the default votes of a quorum device.
#include "membership/quorum/configured.hpp"

#include <fmt/format.h>

#include "common/config/witness_stores.hpp"

namespace relevo::quorum {

std::uint64_t device_id(const config::DeviceConfig& device) {
  // FNV-1a, 64 bits: names are compared, not defended.
  std::uint64_t hash = 0xcbf29ce484222325ULL;
  const auto& witness = device.witness;
  const auto name = witness ? fmt::format("{} {} {}", config::store_type(*witness).name, witness->location, witness->id)
                            : fmt::format("{} {}", device.host, device.port);
  for (const char c : name) hash = (hash ^ static_cast<std::uint8_t>(c)) * 0x100000001b3ULL;
  return hash;
}

Options options_from(const config::ClusterConfig& c) {
  Options q;
  q.configured = c.quorum.configured;
  q.expected_votes = c.quorum.expected_votes;
  q.two_node = c.quorum.two_node;
  q.wait_for_all = c.quorum.wait_for_all;
  q.last_man_standing = c.quorum.last_man_standing;
  q.auto_tie_breaker = c.quorum.auto_tie_breaker;
  if (c.quorum.last_man_standing_window > Duration{}) q.last_man_standing_window = c.quorum.last_man_standing_window;
  q.auto_tie_breaker_node = parse_tie_breaker(c.quorum.auto_tie_breaker_node).value_or(TieBreaker{});
  q.allow_downscale = c.quorum.allow_downscale;
  q.device = c.quorum.device.configured;
  for (const auto& node : c.nodes) q.votes[node.id] = node.votes;
  q.version = c.totem.config_version;
  // What an arbiter's vote weighs by default. Source: corosync-qdevice(8), "votes".
  const auto nodes = sum(q.votes);
  const auto usual = c.quorum.device.algorithm == "lms" ? (nodes > 1 ? nodes - 1 : 1U) : 1U;
  if (q.device) q.device_id = device_id(c.quorum.device);
  if (q.device) q.device_votes = c.quorum.device.votes.value_or(usual);
  return q;
}

}  // namespace relevo::quorum

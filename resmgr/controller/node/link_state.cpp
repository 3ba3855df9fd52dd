// Cleans up the failures that a missing carrier or network has caused. Such a failed start bans the virtual IP from
// this node. The ban is pointless once the link is back, so the controller requests an ordinary resource cleanup.
#include "resmgr/controller/node/link_state.hpp"

#include <algorithm>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/replica/history.hpp"

namespace relevo::controller {
namespace {

/// The delay of the cleanup. The links of other nodes may have returned at the same time, and the membership layer
/// must find those nodes first. Otherwise this node could start an address that one of them holds.
constexpr auto link_settle_time = std::chrono::seconds(3);
/// The delay if no other node is reachable. After this time they are assumed to be down.
constexpr auto isolated_settle_time = std::chrono::seconds(20);
/// The minimum time between cleanups, which limits the retries of a start that keeps failing.
constexpr auto cleanup_interval = std::chrono::seconds(30);

/// Returns whether a network, written as `172.31.0.11/16`, contains the address.
bool contains(std::string_view network, const Address& ip) {
  const auto slash = network.find('/');
  if (slash == std::string_view::npos) return false;
  const auto own = parse_ip(network.substr(0, slash));
  const auto prefix = parse_uint(network.substr(slash + 1));
  if (!own || !prefix || own->family != ip.family) return false;
  for (std::size_t bit = 0; bit < std::min<std::size_t>(*prefix, 128); ++bit)
    if (((own->bytes[bit / 8] ^ ip.bytes[bit / 8]) & (0x80U >> (bit % 8))) != 0) return false;
  return true;
}

}  // namespace

void LinkState::update(const std::set<std::string>& present, Instant now) {
  std::erase_if(since_, [&](const auto& known) { return !present.contains(known.first); });
  for (const auto& name : present) since_.try_emplace(name, now);
}

std::optional<Instant> LinkState::since(const std::string& missing) const {
  if (const auto known = since_.find(missing); known != since_.end()) return known->second;
  const auto ip = parse_ip(missing);
  std::optional<Instant> first;
  for (const auto& [name, when] : since_)
    if (ip && contains(name, *ip) && (!first || when < *first)) first = when;
  return first;
}

bool LinkState::is_due(Instant now) const { return !since_.empty() && now >= next_check_; }

std::vector<std::string> LinkState::take_recovered(const std::vector<LinkFailure>& failures, bool alone, Instant now) {
  next_check_ = now + std::chrono::seconds(1);
  std::vector<std::string> recovered;
  for (const auto& failure : failures) {
    const auto up_since = since(failure.missing);
    if (up_since && now >= *up_since + (alone ? Duration(isolated_settle_time) : Duration(link_settle_time)))
      recovered.push_back(failure.resource);
  }
  if (!recovered.empty()) next_check_ = now + cleanup_interval;
  return recovered;
}

std::vector<CleanupRequest> LinkState::take_cleanups(const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  if (!node.sync.is_synced() || !replica.may_act() || !is_due(turn.now)) return {};
  const auto version = replica.cib().version();
  if (empty_search_ && empty_search_->first == version && turn.now < empty_search_->second + cleanup_interval)
    return {};
  const auto failures = link_failures(replica.cib(), node.uuid(), node.local.failure_reasons());
  empty_search_ = failures.empty() ? std::optional(std::pair(version, turn.now)) : std::nullopt;
  const bool alone = replica.seniority().size() < 2 && node.membership.configured_nodes() > 1;
  const auto recovered = take_recovered(failures, alone, turn.now);
  if (recovered.empty()) return {};
  turn.say(Level::notice, msg::event::link_failures_cleared(join(recovered, ", ")));
  std::vector<CleanupRequest> cleanups;
  cleanups.reserve(recovered.size());
  for (const auto& resource : recovered) cleanups.push_back({resource, node.name(), false});
  return cleanups;
}

}  // namespace relevo::controller

// Timer defaults of each profile, the formulas between them, and the cross-checks; see timers.hpp.
#include "common/config/timers.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/raw_values.hpp"
#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

/// What a profile sets, in ms; everything else follows. docs/guide/cluster-conf.md has the same table.
struct ProfileTimers {
  std::int64_t heartbeat, link_timeout, token, coefficient, join, merge;
};

ProfileTimers timers_of(Profile profile) {
  switch (profile) {
    case Profile::fast: return {4, 20, 300, 65, 10, 50};
    case Profile::wan: return {300, 3000, 15'000, 1500, 300, 1000};
    case Profile::standard: break;
  }
  return {200, 400, 3000, 650, 50, 200};
}

Duration to_duration(std::int64_t ms) { return std::chrono::milliseconds(ms); }

/// The file sets a timer that Corosync does not have.
bool has_own_timers(const ClusterConfig& config) {
  return has_value(config, "totem.profile") || has_value(config, "totem.link_timeout");
}

/// Whether `token` alone says how long a silent node may still be alive, as it does in a corosync.conf: clouds and
/// hypervisors stop whole virtual machines for seconds, and their guides ask for a long token because of that.
bool waits_as_long_as_token(const ClusterConfig& config, const ProfileTimers& base) {
  return !has_own_timers(config) && number_of(config, "totem.token", base.token) > base.token;
}

/// Expects the other timers to be final.
FailureGrace failure_grace_of(const ClusterConfig& config) {
  const auto& totem = config.totem;
  const bool has_token = has_value(config, "totem.token");
  FailureGrace grace;
  if (has_token)
    grace.total = totem.token;
  else if (has_value(config, "totem.link_timeout") || totem.profile != Profile::standard)
    grace.total = totem.link_timeout;
  // A host that does not answer ICMP is reported long before link_timeout, so none of the grace is known to be over.
  grace.after_detection = totem.ask_hosts ? grace.total : std::max(Duration::zero(), grace.total - totem.link_timeout);
  grace.without_fencing = has_token && !has_own_timers(config);
  return grace;
}

/// Who gives one of the two moves the other along, so that one option alone is never a contradiction. A `token` that is
/// shorter or longer than the profile's moves them, too: in a corosync.conf it is the time in which a dead node is
/// noticed.
Status fill_heartbeat(ClusterConfig& config, const ProfileTimers& base, std::int64_t token, std::string_view file) {
  auto heartbeat = number_of(config, "totem.heartbeat_interval", base.heartbeat);
  auto timeout = number_of(config, "totem.link_timeout", base.link_timeout);
  const bool beats = has_value(config, "totem.heartbeat_interval");
  const bool waits = has_value(config, "totem.link_timeout");
  if (!beats && waits) heartbeat = std::min(heartbeat, std::max<std::int64_t>(timeout / 2, 1));
  if (beats && !waits) timeout = std::max(timeout, heartbeat * 4);
  if (waits_as_long_as_token(config, base)) {
    timeout = std::max(timeout, token * 9 / 10);
    config.totem.ask_hosts = false;  // a virtual machine that stands still answers no echo either
    config.notes.push_back({Level::notice, msg::config::long_token(file, token, timeout)});
  } else if (!waits && token <= timeout) {
    timeout = token * 4 / 5;
    if (!beats) heartbeat = std::min(heartbeat, std::max<std::int64_t>(timeout / 2, 1));
    config.notes.push_back({Level::notice, msg::config::short_token(file, token, timeout, heartbeat)});
  }
  if (timeout < 2 * heartbeat)
    return fail(ErrorKind::invalid, msg::config::link_timeout_too_short(file, timeout, heartbeat));
  config.totem.heartbeat = to_duration(heartbeat);
  config.totem.link_timeout = to_duration(timeout);
  return {};
}

/// Corosync's time for one of the tries to get the token through: token / (tries + 0.2).
std::int64_t spread_of(const ClusterConfig& config, std::int64_t token) {
  const auto tries = number_of(config, "totem.token_retransmits_before_loss_const", 4);
  return token * 5 / (tries * 5 + 1);
}

/// A lost token is sent again as soon as a dead link would be noticed in this profile, unless the number of tries was
/// asked for.
std::int64_t retransmit_of(const ClusterConfig& config, const ProfileTimers& base, std::int64_t token) {
  const auto spread = spread_of(config, token);
  const auto link_timeout = waits_as_long_as_token(config, base) ? base.link_timeout : to_ms(config.totem.link_timeout);
  const bool tries_given = has_value(config, "totem.token_retransmits_before_loss_const");
  return std::max<std::int64_t>(5, tries_given ? spread : std::min(spread, link_timeout));
}

/// Corosync's four fifths of a try, but whole heartbeats where one fits, because a held token leaves with them. Where
/// the token's time is all that a node has, it is not spent on holding.
std::int64_t hold_of(const ClusterConfig& config, const ProfileTimers& base, std::int64_t token) {
  const auto longest =
      std::min(spread_of(config, token) * 8 / 10, waits_as_long_as_token(config, base) ? token / 10 : token / 2);
  const auto heartbeat = to_ms(config.totem.heartbeat);
  if (heartbeat <= longest) return longest / heartbeat * heartbeat;
  return std::max<std::int64_t>(longest - 10, 1);
}

}  // namespace

Status fill_timers(ClusterConfig& config, std::string_view file) {
  auto& t = config.totem;
  const auto base = timers_of(t.profile);
  t.ask_hosts = t.profile != Profile::wan;  // firewalls between sites rarely let echoes pass
  // An explicit link_timeout is the least time before a node is lost. Only `fast` asks for an earlier verdict.
  if (has_value(config, "totem.link_timeout") && t.profile != Profile::fast) t.ask_hosts = false;
  const auto nodes = static_cast<std::int64_t>(config.nodes.size());
  const auto coefficient = number_of(config, "totem.token_coefficient", base.coefficient);
  const auto token = number_of(config, "totem.token", base.token) + (nodes > 2 ? (nodes - 2) * coefficient : 0);
  if (auto ok = fill_heartbeat(config, base, token, file); !ok) return ok;
  const auto retransmit = number_of(config, "totem.token_retransmit", retransmit_of(config, base, token));
  const auto hold = number_of(config, "totem.hold", hold_of(config, base, token));
  const auto join = number_of(config, "totem.join", std::min(base.join, std::max<std::int64_t>(token / 6, 1)));
  const auto consensus = number_of(config, "totem.consensus", token * 12 / 10);
  if (consensus < join) return fail(ErrorKind::invalid, msg::config::consensus_below_join(file, consensus, join));
  if (retransmit >= token)
    return fail(ErrorKind::invalid, msg::config::token_retransmit_too_long(file, retransmit, token));
  if (2 * hold > token) return fail(ErrorKind::invalid, msg::config::hold_too_long(file, hold, token));
  if (token <= to_ms(t.link_timeout))
    return fail(ErrorKind::invalid, msg::config::token_too_short(file, token, to_ms(t.link_timeout)));
  if (consensus < token * 12 / 10)
    config.notes.push_back({Level::warning, msg::config::consensus_too_short(file, consensus, token * 12 / 10)});
  t.token = to_duration(token);
  t.token_retransmit = to_duration(retransmit);
  t.hold = to_duration(hold);
  t.join = to_duration(join);
  t.consensus = to_duration(consensus);
  t.merge = to_duration(number_of(config, "totem.merge", base.merge));
  t.failure_grace = failure_grace_of(config);
  return {};
}

}  // namespace relevo::config

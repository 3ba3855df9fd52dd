// A rival is known only by its MAC address. It counts as a listed host if it also answers for that host's address.
#include "cli/plans/run/conflicts.hpp"

#include <algorithm>

#include "common/message/codes/run.hpp"

namespace relevo::cli::run_file {
namespace {

constexpr Duration round_interval = 200ms, quiet_interval = 5s, answer_time = 60ms;
/// The kernel keeps the address of a killed container for the lease of 2 s and one more second.
constexpr Duration longest_leftover = 3s;
/// Rule 3. The other host needs the difference to notice the conflict and to stop the address.
constexpr Duration second_yield = longest_leftover + 1s;
/// A rival is gone after this many probes without an answer. After yielding, the host with the higher address waits
/// twice as long, so that two hosts that have both yielded do not return together.
constexpr unsigned silent_probes = 5;
/// These limit the packets and the memory, whatever the number of addresses and the hosts that answer.
constexpr std::size_t probes_per_round = 32, max_rivals = 8;

bool precedes(const Holdings& holdings, const ListedHost* rival) {
  const auto self = std::ranges::find_if(holdings.hosts, &ListedHost::is_self);
  return rival != nullptr && self != holdings.hosts.end() && self->addresses < rival->addresses;
}

}  // namespace

std::vector<ListedHost> listed_hosts(const Layout& layout, const View& view) {
  std::vector<ListedHost> hosts;
  for (const auto& [name, addresses] : layout.nodes) {
    auto& host = hosts.emplace_back(ListedHost{name, {}});
    for (const auto& address : addresses) host.addresses.push_back(parse_ip(address).value_or(Address{}));
    // The cluster may still know the host by another name.
    host.is_member =
        view.layout && std::ranges::any_of(view.members, [&, &own = addresses](const auto& member) {
          const auto known = view.layout->nodes.find(member);
          return known != view.layout->nodes.end() &&
                 (member == host.name || std::ranges::find_first_of(known->second, own) != known->second.end());
        });
  }
  return hosts;
}

bool Conflicts::on_answer(const Address& ip, const Mac& sender, Instant now) {
  const auto watch = watches_.find(ip);
  if (watch == watches_.end()) {
    const auto identity = identities_.find(sender);
    return identity != identities_.end() && identity->second.asked.contains(ip) &&
           identity->second.addresses.insert(ip).second;
  }
  auto& rivals = watch->second.rivals;
  if (watch->second.is_on_member || (rivals.size() >= max_rivals && !rivals.contains(sender))) return false;
  auto& rival = rivals.try_emplace(sender, Rival{now, now}).first->second;
  rival.last = now;
  rival.unanswered = 0;
  return !watch->second.is_taken;
}

Verdict Conflicts::step(const Holdings& holdings, Instant now) {
  Verdict out;
  const std::set<Address> wanted(holdings.addresses.begin(), holdings.addresses.end());
  std::erase_if(watches_, [&](const auto& entry) { return !wanted.contains(entry.first); });
  for (const auto& ip : wanted) judge(ip, watches_[ip], holdings, now, out);
  probe_round(holdings, now, out);
  out.deadline = now + quiet_interval;
  for (const auto& [ip, watch] : watches_) {
    if (is_urgent(watch, holdings, now)) out.deadline = std::min(out.deadline, next_round_);
    if (now - *watch.first_probe >= answer_time) continue;
    out.is_complete = false;
    out.deadline = std::min(out.deadline, *watch.first_probe + answer_time);
  }
  return out;
}

const ListedHost* Conflicts::host_of(const Mac& mac, const Holdings& holdings) const {
  const auto identity = identities_.find(mac);
  if (identity == identities_.end()) return nullptr;
  const ListedHost* found = nullptr;
  for (const auto& host : holdings.hosts) {
    if (std::ranges::none_of(host.addresses, [&](const auto& ip) { return identity->second.addresses.contains(ip); }))
      continue;
    // Only a router with proxy ARP answers for this node, or for several.
    if (host.is_self || found != nullptr) return nullptr;
    found = &host;
  }
  return found;
}

void Conflicts::judge(const Address& ip, Watch& watch, const Holdings& holdings, Instant now, Verdict& out) {
  const bool is_local = holdings.local.contains(ip);
  watch.is_on_member = !is_local && holdings.on_members.contains(ip);
  watch.local_since = is_local ? std::optional(watch.local_since.value_or(now)) : std::nullopt;
  if (is_local || watch.is_on_member) watch.last_held = now;
  // Rule 4.
  std::erase_if(watch.rivals, [&](const auto& rival) {
    const bool waits_longer = watch.has_yielded && !precedes(holdings, host_of(rival.first, holdings));
    const auto limit = waits_longer ? 2 * silent_probes : silent_probes;
    return watch.is_on_member || rival.second.unanswered > limit;
  });
  const bool was_taken = std::exchange(watch.is_taken, false);
  for (auto& [mac, rival] : watch.rivals) {
    const auto* host = host_of(mac, holdings);
    // The cluster probes its members before a start, and would not know of a copy to which this node has yielded.
    const bool is_member = host != nullptr && host->is_member, is_listed = host != nullptr && !is_member;
    if (is_member) rival.member_until = now;
    if (is_member && (!is_local || was_taken || holdings.on_members.contains(ip))) continue;
    const auto name = host != nullptr ? host->name : mac_text(mac);
    if (!is_local || was_taken) {
      // Rule 1. A node that starts beside its cluster usually joins it before the report is due.
      watch.is_taken =
          watch.is_taken || was_taken || !watch.last_held || rival.last - *watch.last_held > longest_leftover;
      if (watch.is_taken && rival.last - rival.first > 2s && !std::exchange(rival.is_reported, true))
        out.notes.push_back({Level::warning, msg::run::address_in_use(ip_text(ip), name)});
      continue;
    }
    // Rules 2 and 3.
    const auto overlap =
        rival.last - std::max({rival.first, *watch.local_since, is_listed ? rival.member_until : Instant()});
    if (overlap <= (!is_listed || precedes(holdings, host) ? second_yield : longest_leftover)) continue;
    watch.is_taken = watch.is_taken || is_listed;
    watch.has_yielded = watch.is_taken;
    if (std::exchange(rival.is_reported, true) && !is_listed) continue;
    out.notes.push_back(
        {Level::warning, (is_listed ? msg::run::address_yielded : msg::run::address_shared)(ip_text(ip), name)});
  }
  watch.has_yielded = watch.has_yielded && watch.is_taken;
  if (watch.is_taken) out.taken.insert(ip);
  if (was_taken && !watch.is_taken && !watch.is_on_member)
    out.notes.push_back({Level::notice, msg::run::address_free(ip_text(ip))});
}

/// Returns whether an answer for the address, or its absence, could change a decision.
bool Conflicts::is_urgent(const Watch& watch, const Holdings& holdings, Instant now) const {
  if (watch.is_on_member) return false;
  // The list of members can be a second old, and a takeover is the first sign of a split.
  if (!watch.local_since || watch.is_taken || now - *watch.local_since < quiet_interval) return true;
  const auto is_undecided = [&](const auto& rival) {
    const auto* host = host_of(rival.first, holdings);
    return rival.second.unanswered > 0 ||
           (host != nullptr ? now - rival.second.first < quiet_interval : !rival.second.is_reported);
  };
  return std::ranges::any_of(holdings.hosts, [](const auto& host) { return !host.is_self && !host.is_member; }) ||
         std::ranges::any_of(watch.rivals, is_undecided);
}

void Conflicts::probe_round(const Holdings& holdings, Instant now, Verdict& out) {
  const bool is_round = now >= next_round_;
  // Two groups usually compete for all addresses, so one rival is a reason to probe them all.
  const bool has_new_rival = std::ranges::any_of(watches_, [now](const auto& entry) {
    return std::ranges::any_of(entry.second.rivals, [now](const auto& one) { return now - one.second.first < 1s; });
  });
  std::vector<std::pair<Instant, Address>> optional;
  const auto probe = [&](const Address& ip, Watch& watch) {
    out.probes.push_back({ip, ip});
    watch.first_probe = watch.first_probe.value_or(now);
    watch.last_probe = now;
    // Rule 4. The first announcement is early, because clients get no answer until then.
    const auto has_left = [](const auto& rival) {
      return rival.second.unanswered == 1 || rival.second.unanswered == silent_probes;
    };
    if (watch.local_since && !watch.is_taken && std::ranges::any_of(watch.rivals, has_left))
      out.announcements.push_back(ip);
    for (auto& [mac, rival] : watch.rivals) ++rival.unanswered;
  };
  for (auto& [ip, watch] : watches_) {
    const bool is_due = is_round && !watch.is_on_member &&
                        (is_urgent(watch, holdings, now) || now - watch.last_probe >= quiet_interval);
    if (!watch.first_probe || (is_due && (has_new_rival || !watch.rivals.empty())))
      probe(ip, watch);
    else if (is_due)
      optional.emplace_back(watch.last_probe, ip);
  }
  std::ranges::sort(optional);
  optional.resize(std::min(optional.size(), probes_per_round));
  for (const auto& [time, ip] : optional) probe(ip, watches_.at(ip));
  if (!is_round) return;
  next_round_ = now + round_interval;
  identify_rivals(holdings, out);
}

/// The questions go only to the rival. A broadcast would look like a conflict to a host that is checking its address.
void Conflicts::identify_rivals(const Holdings& holdings, Verdict& out) {
  constexpr unsigned first_questions = 5, repeat_every = 10;
  std::map<Mac, Address> rivals;
  for (const auto& [ip, watch] : watches_)
    for (const auto& [mac, rival] : watch.rivals) rivals.emplace(mac, ip);
  std::erase_if(identities_, [&](const auto& entry) { return !rivals.contains(entry.first); });
  for (const auto& [mac, ip] : rivals) {
    auto& identity = identities_[mac];
    const auto round = identity.rounds++;
    if (round >= first_questions && (round % repeat_every != 0 || host_of(mac, holdings) != nullptr)) continue;
    for (const auto& host : holdings.hosts)
      for (const auto& address : host.addresses) {
        identity.asked.insert(address);
        out.probes.push_back({ip, address, mac});
      }
  }
}

}  // namespace relevo::cli::run_file

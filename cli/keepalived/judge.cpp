// Simulates node and check failures to predict which node would hold each virtual IP.
// Also warns about weights that cannot cause a failover, and about settings that differ between the files.
#include <algorithm>
#include <map>
#include <set>

#include "cli/keepalived/services.hpp"
#include "cli/keepalived/speed.hpp"

namespace relevo::cli::keepalived {
namespace {

using Kind = Finding::Kind;
using Troubles = std::vector<Trouble>;  ///< one entry for each candidate of a service

/// Puts a check into its unhealthy state: failed, or passing if it is reversed. A tracked file gets the value 1.
void make_fail(Trouble& trouble, const Part& part) {
  if (part.check.kind == CheckKind::file)
    trouble.numbers[part.check.name] = 1;
  else if (part.weight.reverse)
    trouble.failed.erase(part.check);
  else
    trouble.failed.insert(part.check);
}

/// Returns the baseline in which all nodes are healthy. Reversed checks fail in it, and tracked files contain 0.
Troubles all_well(const Service& service) {
  Troubles out(service.candidates.size());
  for (std::size_t i = 0; i < out.size(); ++i)
    for (const auto& part : service.candidates[i].parts)
      if (part.weight.reverse && part.check.kind != CheckKind::file) out[i].failed.insert(part.check);
  return out;
}

/// Describes the event that make_fail() simulates, such as `chk_http fails on node1`.
std::string event_of(const Part& part, const std::string& server) {
  if (part.check.kind == CheckKind::file) return fmt::format("{} says 1 on {}", describe(part.check), server);
  const bool is_interface = part.check.kind == CheckKind::interface;
  const char* what = part.weight.reverse ? (is_interface ? "is up" : "succeeds") : is_interface ? "is down" : "fails";
  return fmt::format("{} {} on {}", describe(part.check), what, server);
}

/// Returns the highest priority among the eligible nodes other than `holder`, or nothing if there is no such node.
std::optional<int> best_other(const Service& service, const Troubles& troubles, std::size_t holder) {
  std::optional<int> best;
  for (std::size_t i = 0; i < service.candidates.size(); ++i) {
    const auto other = standing(service.candidates[i], troubles[i]);
    if (i != holder && other.may_hold) best = std::max(best.value_or(0), other.priority);
  }
  return best;
}

/// Returns whether the check is a weighted tracked file. Such a check has a value instead of a pass or fail result.
bool is_number(const Part& part) { return part.check.kind == CheckKind::file && part.weight.points != 0; }

/// The result of a check failure on the node that holds the address.
struct Failure {
  std::optional<std::size_t> next;  ///< the candidate that holds the address afterwards
  int priority = 0;                 ///< the remaining priority of the node on which the check fails
  std::optional<int> against;       ///< the highest priority among the other eligible nodes
};

/// Simulates check failures on one holder, and caches the results.
/// Checks of the same kind with the same weights have the same effect, so thousands of checks need few simulations.
class Failures {
 public:
  Failures(const Service& service, Troubles troubles, std::size_t holder, bool checks_decide)
      : service_(service), troubles_(std::move(troubles)), holder_(holder), checks_decide_(checks_decide) {
    for (const auto& part : service.candidates[holder].parts) weights_[part.check].insert(part.weight);
  }

  const Failure& of(const Part& part) {
    const auto [place, is_new] = known_.try_emplace({part.check.kind, weights_[part.check]});
    if (!is_new) return place->second;
    auto failing = troubles_;
    make_fail(failing[holder_], part);
    place->second = {next_holder(service_.candidates, failing, holder_, checks_decide_),
                     standing(service_.candidates[holder_], failing[holder_]).priority,
                     best_other(service_, failing, holder_)};
    return place->second;
  }

 private:
  using Weights = std::set<Weight>;
  const Service& service_;
  Troubles troubles_;
  std::size_t holder_;
  bool checks_decide_;
  std::map<CheckId, Weights> weights_;
  std::map<std::pair<CheckKind, Weights>, Failure> known_;
};

/// A weighted check whose failure on the holder does not cause a failover.
struct Idle {
  std::size_t holder = 0;
  const Part* part = nullptr;
  int stays_with = 0;  ///< the holder's priority after the failure
  int against = 0;     ///< the highest priority among the other eligible nodes
};

/// Returns the checks whose failure leaves the address on its node although another node is eligible.
std::vector<Idle> idle_checks(const Service& service, bool checks_decide) {
  std::vector<Idle> out;
  auto troubles = all_well(service);
  // Test the preferred node, then its successor after it goes down, and so on while a node remains to take over.
  for (std::size_t left = service.candidates.size(); left > 1; --left) {
    const auto holder = next_holder(service.candidates, troubles, std::nullopt, checks_decide);
    if (!holder) break;
    Failures failures(service, troubles, *holder, checks_decide);
    for (const auto& part : service.candidates[*holder].parts) {
      if (is_number(part)) continue;
      const auto& failure = failures.of(part);
      if (failure.next == holder && failure.against)
        out.push_back({*holder, &part, failure.priority, *failure.against});
    }
    troubles[*holder].is_down = true;
  }
  return out;
}

/// Returns advice on how to make the check cause a failover.
/// The suggested weight is the smallest multiple of 10 that puts the holder below the node with the next priority.
std::string way_to_move(const Service& service, const Idle& idle) {
  const auto& holder = service.candidates[idle.holder];
  if (holder.base == 255) return "priority 255 ignores all weights: write 254 or less, or take --checks-decide";
  int next = 0;
  for (const auto& other : service.candidates)
    if (other.base < holder.base) next = std::max(next, other.base);
  const int weight = ((holder.base - next) / 10 + 1) * 10;
  return weight > 250 || next == 0 ? "To move it: --checks-decide"
                                   : fmt::format("To move it: weight -{} on all servers, or --checks-decide", weight);
}

/// Adds one warning for each check whose failure does not cause a failover.
void judge_checks(const Service& service, bool checks_decide, Findings& findings) {
  std::map<CheckId, std::vector<Idle>> by_check;
  for (const auto& idle : idle_checks(service, checks_decide)) by_check[idle.part->check].push_back(idle);
  for (const auto& [check, all] : by_check) {
    std::string also;
    for (std::size_t i = 1; i < all.size(); ++i)
      also += fmt::format(", and on {} ({} against {})", service.candidates[all[i].holder].server, all[i].stays_with,
                          all[i].against);
    const auto& first = all.front();
    findings.add(Kind::warning, first.part->at,
                 fmt::format("{}: when {}, the address stays there ({} against {}){}. {}", service.name,
                             event_of(*first.part, service.candidates[first.holder].server), first.stays_with,
                             first.against, also, way_to_move(service, first)));
  }
}

/// Warns about VRRP settings that must match on all nodes. If they differed, each keepalived held the address.
void judge_differences(const Service& service, Findings& findings) {
  const auto& first = *service.instances.front().front();
  for (std::size_t i = 1; i < service.instances.size(); ++i) {
    const auto& other = *service.instances[i].front();
    std::string what;
    if (first.router_id != other.router_id) what = "virtual_router_id";
    if (first.password != other.password) what = "auth_pass";
    if (first.advert != other.advert && !(first.follows_advert && other.follows_advert)) what = "advert_int";
    if (first.is_unicast != other.is_unicast) what = "unicast_peer";
    if (what.empty()) continue;
    findings.add(Kind::warning, other.at,
                 fmt::format("{}: {} differs between {} and {}, so these two never understood each other and both held "
                             "the address. Now one does",
                             service.name, what, service.candidates.front().server, service.candidates[i].server));
  }
}

/// Adds a note if the service's advert_int makes the import shorten the heartbeat interval.
void judge_speed(const Service& service, Findings& findings) {
  if (const auto pace = wanted_pace({service}))
    findings.add(Kind::note, service.instances.front().front()->at,
                 fmt::format("{}: for such an advert_int the servers look after each other every {} ms instead of 200 "
                             "('profile: fast' in cluster.conf)",
                             service.name, pace->count()));
}

/// Reports a service without addresses, duplicate addresses, and addresses that only some files contain.
void judge_addresses(const Service& service, Findings& findings) {
  if (service.addresses.empty())
    findings.add(
        Kind::note, service.at,
        fmt::format("{} has no address, only scripts: they are called as before. For addresses of a cloud there are "
                    "agents that move them, too: awsvip, aliyun-vpc-move-ip, gcp-vpc-move-vip",
                    service.name));
  std::vector<std::set<std::string>> own(service.instances.size());
  for (std::size_t i = 0; i < own.size(); ++i)
    for (const auto* instance : service.instances[i])
      for (const auto& address : instance->addresses)
        if (!own[i].insert(address.identity()).second)
          findings.add(Kind::warning, address.at,
                       fmt::format("{}: {} is configured twice on the same interface. It is imported once, and the "
                                   "instances that contain it move together",
                                   service.name, address.ip));
  for (const auto& address : service.addresses) {
    std::string without;
    for (std::size_t i = 0; i < own.size(); ++i)
      if (!own[i].contains(address.identity())) without += (without.empty() ? "" : ", ") + service.candidates[i].server;
    if (!without.empty())
      findings.add(Kind::warning, address.at,
                   fmt::format("{}: {} is not in the file of {}. Now it moves there, too", service.name,
                               address.identity(), without));
  }
}

}  // namespace

std::vector<Outcome> outcomes_of(const Service& service, bool checks_decide) {
  const auto& all = service.candidates;
  const auto well = all_well(service);
  const auto holder = next_holder(all, well, std::nullopt, checks_decide);
  const auto name = [&](std::optional<std::size_t> index) { return index ? all[*index].server : std::string(); };
  std::vector<Outcome> out = {{"all is well", name(holder), "", ""}};
  if (!holder) return out;
  auto without = well;
  without[*holder].is_down = true;
  out.push_back({fmt::format("{} is down", name(holder)), name(next_holder(all, without, holder, checks_decide)),
                 name(holder), ""});
  std::set<CheckId> done;
  Failures failures(service, well, *holder, checks_decide);
  for (const auto& part : all[*holder].parts) {
    if (is_number(part) || !done.insert(part.check).second) continue;
    const auto& failure = failures.of(part);
    const bool stays = failure.next == holder && failure.against;
    out.push_back({event_of(part, all[*holder].server), name(failure.next), name(holder),
                   stays ? fmt::format("{} against {}", failure.priority, *failure.against) : ""});
  }
  return out;
}

Findings judge(const std::vector<Service>& services, bool checks_decide) {
  Findings findings;
  for (const auto& service : services) {
    judge_checks(service, checks_decide, findings);
    judge_differences(service, findings);
    judge_speed(service, findings);
    judge_addresses(service, findings);
  }
  return findings;
}

}  // namespace relevo::cli::keepalived

// Simulates node and check failures to predict which node would hold each virtual IP.
// Also warns about weights that cannot cause a failover, and about settings that differ between the files.
#include <algorithm>
#include <map>
#include <set>

#include "cli/import/keepalived/services.hpp"
#include "cli/import/keepalived/timers.hpp"
#include "common/message/codes/import_checks.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

using Kind = Finding::Kind;
using FailuresByNode = std::vector<SimulatedFailures>;  ///< one entry for each candidate of a service

/// Puts a check into its unhealthy state: failed, or passing if it is reversed. A tracked file gets the value 1.
void make_fail(SimulatedFailures& simulated, const WeightedCheck& weighted) {
  if (weighted.check.kind == CheckKind::file)
    simulated.file_values[weighted.check.name] = 1;
  else if (weighted.weight.reverse)
    simulated.failed.erase(weighted.check);
  else
    simulated.failed.insert(weighted.check);
}

/// Returns the baseline in which all nodes are healthy. Reversed checks fail in it, and tracked files contain 0.
FailuresByNode healthy_baseline(const Service& service) {
  FailuresByNode out(service.candidates.size());
  for (std::size_t i = 0; i < out.size(); ++i)
    for (const auto& weighted : service.candidates[i].checks)
      if (weighted.weight.reverse && weighted.check.kind != CheckKind::file) out[i].failed.insert(weighted.check);
  return out;
}

/// Describes the event that make_fail() simulates, such as `chk_http fails on node1`.
UserMessage event_of(const WeightedCheck& weighted, const std::string& node_name) {
  const auto check = describe(weighted.check);
  if (weighted.check.kind == CheckKind::file) return msg::keepalived::event_file_value(check, node_name);
  if (weighted.check.kind == CheckKind::interface)
    return weighted.weight.reverse ? msg::keepalived::event_interface_up(check, node_name)
                                   : msg::keepalived::event_interface_down(check, node_name);
  return weighted.weight.reverse ? msg::keepalived::event_check_succeeds(check, node_name)
                                 : msg::keepalived::event_check_fails(check, node_name);
}

/// Returns the highest priority among the eligible nodes other than `holder`, or nothing if there is no such node.
std::optional<int> best_other_priority(const Service& service, const FailuresByNode& simulated, std::size_t holder) {
  std::optional<int> best;
  for (std::size_t i = 0; i < service.candidates.size(); ++i) {
    const auto other = effective_priority(service.candidates[i], simulated[i]);
    if (i != holder && other.is_eligible) best = std::max(best.value_or(0), other.priority);
  }
  return best;
}

/// Returns whether the check is a weighted tracked file. Such a check has a value instead of a pass or fail result.
bool is_weighted_file(const WeightedCheck& weighted) {
  return weighted.check.kind == CheckKind::file && weighted.weight.points != 0;
}

/// The result of a check failure on the node that holds the address.
struct FailureResult {
  std::optional<std::size_t> next;    ///< the candidate that holds the address afterwards
  int priority = 0;                   ///< the remaining priority of the node on which the check fails
  std::optional<int> rival_priority;  ///< the highest priority among the other eligible nodes
};

/// Simulates check failures on one holder, and caches the results.
/// Checks of the same kind with the same weights have the same effect, so thousands of checks need few simulations.
class FailureSimulator {
 public:
  FailureSimulator(const Service& service, FailuresByNode simulated, std::size_t holder, bool checks_decide)
      : service_(service), simulated_(std::move(simulated)), holder_(holder), checks_decide_(checks_decide) {
    for (const auto& weighted : service.candidates[holder].checks) weights_[weighted.check].insert(weighted.weight);
  }

  const FailureResult& simulate(const WeightedCheck& weighted) {
    const auto [entry, is_new] = cache_.try_emplace({weighted.check.kind, weights_[weighted.check]});
    if (!is_new) return entry->second;
    auto failing = simulated_;
    make_fail(failing[holder_], weighted);
    entry->second = {next_holder(service_.candidates, failing, holder_, checks_decide_),
                     effective_priority(service_.candidates[holder_], failing[holder_]).priority,
                     best_other_priority(service_, failing, holder_)};
    return entry->second;
  }

 private:
  using Weights = std::set<Weight>;
  const Service& service_;
  FailuresByNode simulated_;
  std::size_t holder_;
  bool checks_decide_;
  std::map<CheckId, Weights> weights_;
  std::map<std::pair<CheckKind, Weights>, FailureResult> cache_;
};

/// A weighted check whose failure on the holder does not cause a failover.
struct IneffectiveCheck {
  std::size_t holder = 0;
  const WeightedCheck* weighted = nullptr;
  int remaining_priority = 0;  ///< the holder's priority after the failure
  int rival_priority = 0;      ///< the highest priority among the other eligible nodes
};

/// Returns the checks whose failure leaves the address on its node although another node is eligible.
std::vector<IneffectiveCheck> ineffective_checks(const Service& service, bool checks_decide) {
  std::vector<IneffectiveCheck> out;
  auto simulated = healthy_baseline(service);
  // Test the preferred node, then its successor after it goes down, and so on while a node remains to take over.
  for (std::size_t left = service.candidates.size(); left > 1; --left) {
    const auto holder = next_holder(service.candidates, simulated, std::nullopt, checks_decide);
    if (!holder) break;
    FailureSimulator simulator(service, simulated, *holder, checks_decide);
    for (const auto& weighted : service.candidates[*holder].checks) {
      if (is_weighted_file(weighted)) continue;
      const auto& failure = simulator.simulate(weighted);
      if (failure.next == holder && failure.rival_priority)
        out.push_back({*holder, &weighted, failure.priority, *failure.rival_priority});
    }
    simulated[*holder].is_down = true;
  }
  return out;
}

/// Returns advice on how to make the check cause a failover.
/// The suggested weight is the smallest multiple of 10 that puts the holder below the node with the next priority.
UserMessage failover_advice(const Service& service, const IneffectiveCheck& ineffective) {
  const auto& holder = service.candidates[ineffective.holder];
  if (holder.base_priority == 255) return msg::keepalived::advice_lower_priority();
  int next = 0;
  for (const auto& other : service.candidates)
    if (other.base_priority < holder.base_priority) next = std::max(next, other.base_priority);
  const int weight = ((holder.base_priority - next) / 10 + 1) * 10;
  return weight > 250 || next == 0 ? msg::keepalived::advice_checks_decide()
                                   : msg::keepalived::advice_set_weight(weight);
}

/// Adds one warning for each check whose failure does not cause a failover.
void warn_ineffective_checks(const Service& service, bool checks_decide, Findings& findings) {
  std::map<CheckId, std::vector<IneffectiveCheck>> by_check;
  for (const auto& ineffective : ineffective_checks(service, checks_decide))
    by_check[ineffective.weighted->check].push_back(ineffective);
  for (const auto& [check, all] : by_check) {
    std::vector<UserMessage> other_nodes;
    for (std::size_t i = 1; i < all.size(); ++i)
      other_nodes.push_back(msg::keepalived::no_failover_on_other_node(
          service.candidates[all[i].holder].node_name, all[i].remaining_priority, all[i].rival_priority));
    const auto& first = all.front();
    findings.add(Kind::warning, first.weighted->at,
                 msg::keepalived::check_causes_no_failover(
                     service.name, event_of(*first.weighted, service.candidates[first.holder].node_name),
                     first.remaining_priority, first.rival_priority, join_messages(other_nodes, ""),
                     failover_advice(service, first)));
  }
}

/// Warns about VRRP settings that must match on all nodes. If they differed, each keepalived held the address.
void warn_mismatched_settings(const Service& service, Findings& findings) {
  const auto& first = *service.instances.front().front();
  for (std::size_t i = 1; i < service.instances.size(); ++i) {
    const auto& other = *service.instances[i].front();
    std::string what;
    if (first.router_id != other.router_id) what = "virtual_router_id";
    if (first.password != other.password) what = "auth_pass";
    if (first.advert_interval != other.advert_interval && !(first.follows_advert && other.follows_advert))
      what = "advert_int";
    if (first.is_unicast != other.is_unicast) what = "unicast_peer";
    if (what.empty()) continue;
    findings.add(Kind::warning, other.at,
                 msg::keepalived::setting_differs(service.name, what, service.candidates.front().node_name,
                                                  service.candidates[i].node_name));
  }
}

/// Adds a note if the service's advert_int makes the import shorten the heartbeat interval.
void note_heartbeat_interval(const Service& service, Findings& findings) {
  if (const auto interval = wanted_heartbeat_interval({service}))
    findings.add(Kind::note, service.instances.front().front()->at,
                 msg::keepalived::heartbeat_interval_shortened(service.name, interval->count()));
}

/// Reports a service without addresses, duplicate addresses, and addresses that only some files contain.
void check_addresses(const Service& service, Findings& findings) {
  if (service.addresses.empty())
    findings.add(Kind::note, service.at, msg::keepalived::service_without_address(service.name));
  // The tracker receives the addresses in one environment variable, which the kernel limits to 128 KiB.
  constexpr std::size_t max_list_size = 120'000;
  std::size_t list_size = 0;
  for (const auto& address : service.addresses) list_size += address.identity().size() + 1;
  if (list_size > max_list_size)
    findings.add(Kind::error, service.at, msg::import_checks::too_many_addresses(service.name, max_list_size));
  std::vector<std::set<std::string>> own(service.instances.size());
  for (std::size_t i = 0; i < own.size(); ++i)
    for (const auto* instance : service.instances[i])
      for (const auto& address : instance->addresses)
        if (!own[i].insert(address.identity()).second)
          findings.add(Kind::warning, address.at, msg::keepalived::duplicate_address(service.name, address.ip));
  for (const auto& address : service.addresses) {
    std::string without;
    for (std::size_t i = 0; i < own.size(); ++i)
      if (!own[i].contains(address.identity()))
        without += (without.empty() ? "" : ", ") + service.candidates[i].node_name;
    if (!without.empty())
      findings.add(Kind::warning, address.at,
                   msg::keepalived::address_missing_from_files(service.name, address.identity(), without));
  }
}

}  // namespace

std::vector<FailoverScenario> failover_scenarios(const Service& service, bool checks_decide) {
  const auto& all = service.candidates;
  const auto baseline = healthy_baseline(service);
  const auto holder = next_holder(all, baseline, std::nullopt, checks_decide);
  const auto name = [&](std::optional<std::size_t> index) { return index ? all[*index].node_name : std::string(); };
  std::vector<FailoverScenario> out = {{"normally", name(holder), "", ""}};
  if (!holder) return out;
  auto without = baseline;
  without[*holder].is_down = true;
  out.push_back({fmt::format("{} is down", name(holder)), name(next_holder(all, without, holder, checks_decide)),
                 name(holder), ""});
  std::set<CheckId> done;
  FailureSimulator simulator(service, baseline, *holder, checks_decide);
  for (const auto& weighted : all[*holder].checks) {
    if (is_weighted_file(weighted) || !done.insert(weighted.check).second) continue;
    const auto& failure = simulator.simulate(weighted);
    const bool stays = failure.next == holder && failure.rival_priority;
    out.push_back({event_of(weighted, all[*holder].node_name).text(), name(failure.next), name(holder),
                   stays ? fmt::format("priority {} versus {}", failure.priority, *failure.rival_priority) : ""});
  }
  return out;
}

Findings analyze_services(const std::vector<Service>& services, bool checks_decide) {
  Findings findings;
  for (const auto& service : services) {
    warn_ineffective_checks(service, checks_decide, findings);
    warn_mismatched_settings(service, findings);
    note_heartbeat_interval(service, findings);
    check_addresses(service, findings);
  }
  return findings;
}

}  // namespace relevo::cli::keepalived

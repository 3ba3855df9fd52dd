// The agent's own code selects the interface, so that an address is probed where it would start.
#include "resmgr/daemon/leftover_watch.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "agents/address/presence.hpp"
#include "common/log/log.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::resmgr {

LeftoverWatch::LeftoverWatch(io::Loop& loop, std::string lease_dir, OnFreed on_freed)
    : loop_(loop), lease_dir_(std::move(lease_dir)), on_freed_(std::move(on_freed)), timer_(loop) {}

void LeftoverWatch::on_loss(Instant expiry, const std::vector<std::string>& resources, const cib::Document& cib) {
  leftovers_.on_loss(expiry);
  // Every remaining node probes these addresses in advance, so their number is limited. Rules can give a start other
  // values, which are then probed too.
  for (const auto& resource : resources | std::views::take(lease::Leftovers::probes_per_round)) {
    const cib::ResourceView view(xml::find(cib.section("resources"), "primitive", resource));
    for (const auto* name : {"ip", "nic", "cidr_netmask", "network_namespace", model::via_parameter})
      new_losses_[resource][name] = view.parameter(name);
  }
  schedule(loop_.now());
}

void LeftoverWatch::on_start(const executor::Operation& start) {
  if (!leftovers_.probes_starts()) return;
  starts_.erase(start.resource);
  if (new_starts_.empty()) schedule(loop_.now());
  new_starts_[start.resource] = start.parameters;
}

void LeftoverWatch::on_start_ended(const std::string& resource) {
  if (const auto start = starts_.find(resource); start != starts_.end()) leftovers_.end_start(start->second);
}

bool LeftoverWatch::is_held(const std::string& resource) const {
  const auto start = starts_.find(resource);
  return new_starts_.contains(resource) || (start != starts_.end() && leftovers_.is_held(start->second));
}

void LeftoverWatch::schedule(Instant time) {
  timer_.at(time, [this] { run_round(); });
}

void LeftoverWatch::run_round() {
  net::Host host;
  const bool has_new_starts = !new_starts_.empty();
  read_answers(host);
  find_targets(host);
  const auto output = leftovers_.step(loop_.now());
  log::write(output.notes);
  for (const auto& [target, receiver] : output.probes)
    if (const auto* link = host.find_link(target.interface);
        link == nullptr || !link->lower_up || !prober_.send(*link, target.ip, receiver))
      leftovers_.on_unsent(target);
  if (const auto next = leftovers_.next_deadline()) schedule(*next);
  std::vector<std::string> to_cancel;
  for (const auto& [resource, target] : starts_)
    if (output.to_cancel.contains(target)) to_cancel.push_back(resource);
  if (output.has_freed || has_new_starts) on_freed_(to_cancel);
  if (leftovers_.is_active()) return;
  starts_.clear();
  prober_ = {};
}

void LeftoverWatch::find_targets(net::Host& host) {
  for (const auto& [resource, parameters] : std::exchange(new_losses_, {}))
    if (const auto target = target_of(host, resource, parameters)) leftovers_.watch(*target, /*has_start=*/false);
  for (const auto& [resource, parameters] : std::exchange(new_starts_, {}))
    if (const auto target = target_of(host, resource, parameters)) {
      leftovers_.watch(*target, /*has_start=*/true);
      starts_[resource] = *target;
    }
}

/// Returns nothing for an address that ARP does not locate, that has no lease, or whose start will fail.
std::optional<lease::Leftovers::Target> LeftoverWatch::target_of(net::Host& host, const std::string& resource,
                                                                 const Parameters& parameters) const {
  Parameters environment{{"OCF_RESOURCE_INSTANCE", resource}, {"HA_RSCTMP", lease_dir_}};
  for (const auto& [name, value] : parameters) environment["OCF_RESKEY_" + name] = value;
  const auto settings = agents::ipaddr2::read_settings({"start", std::move(environment)});
  if (!settings || !settings->via.is_arp() || !settings->network_namespace.empty()) return std::nullopt;
  const auto place = agents::ipaddr2::find_place(host, *settings);
  if (!place) return std::nullopt;
  return lease::Leftovers::Target{settings->ip, place->link.index};
}

void LeftoverWatch::read_answers(net::Host& host) {
  for (const auto& answer : prober_.read()) {
    // Another interface of this host can be on the same network.
    const auto is_sender = [&](const net::Link& link) { return std::ranges::equal(link.mac, answer.sender); };
    if (!host.links() || std::ranges::none_of(*host.links(), is_sender))
      leftovers_.on_answer({answer.ip, answer.interface}, answer.sender);
  }
}

}  // namespace relevo::resmgr

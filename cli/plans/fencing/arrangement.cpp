// A power device comes first, because it confirms that a node is off. A watchdog only promises that it will be.
#include "cli/plans/fencing/arrangement.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/fencing_setup.hpp"

namespace relevo::cli::fencing_plan {
namespace {

/// Returns whether the cluster has two nodes and nothing that selects one of them in a split.
bool lacks_tie_breaker(const Situation& situation, const Arrangement& arrangement) {
  const auto& nodes = situation.config.nodes;
  const auto& quorum = situation.config.quorum;
  return nodes.size() == 2 && (quorum.two_node || nodes[0].votes == nodes[1].votes) && !quorum.auto_tie_breaker &&
         !quorum.device.configured && !arrangement.adds_vote();
}

/// An isolated node resets itself only if it loses quorum or finds a message on a disk.
bool can_use_watchdog(const Situation& situation, const Arrangement& arrangement) {
  if (situation.has_disk || arrangement.disk) return true;
  const bool shrinks_quorum = situation.config.quorum.last_man_standing && !arrangement.adds_vote();
  return !lacks_tie_breaker(situation, arrangement) && !shrinks_quorum;
}

/// Returns why the findings point to this type of device, or an empty string.
std::string reason_for(const DeviceType& type, const Hosts& hosts) {
  if (const auto* cloud = cloud_of(hosts)) return fmt::format("The cluster runs on {}.", cloud->title);
  const auto all_run_on = [&](Platform platform) {
    return std::ranges::all_of(hosts, [&](const auto& host) { return platform_of(host.second) == platform; });
  };
  if (type.name == "ipmi" && std::ranges::all_of(hosts, [](const auto& host) { return host.second.has_bmc; }))
    return "Every node has a BMC.";
  if (type.name == "vmware" && all_run_on(Platform::vmware)) return "Every node is a VMware guest.";
  if (type.name == "proxmox" && all_run_on(Platform::proxmox)) return "Every node is a Proxmox guest.";
  if (type.name == "libvirt" && all_run_on(Platform::kvm))
    return "Every node is a KVM guest. If the hypervisor runs Proxmox VE, use that instead.";
  return {};
}

void add_watchdog_offers(const Situation& situation, std::vector<Offer>& offers) {
  const auto watchdog = common_watchdog(situation.hosts);
  if (situation.uses_watchdog || watchdog == Watchdog::none) return;
  const Arrangement alone{.watchdog = true, .softdog = watchdog == Watchdog::softdog_available};
  const std::string reason =
      alone.softdog ? "Every node has a watchdog or can load softdog" : "Every node has a watchdog";
  if (can_use_watchdog(situation, alone)) {
    offers.push_back({alone, reason + "."});
    return;
  }
  auto with_disk = alone, with_arbiter = alone, with_witness = alone;
  with_disk.disk = with_arbiter.arbiter = with_witness.witness = true;
  const bool has_disk = !common_disks(situation.hosts).empty();
  offers.push_back({with_disk, has_disk ? reason + ", and all nodes see an unused disk." : ""});
  offers.push_back({with_arbiter, reason + ". A third machine decides which node continues after a split."});
  if (situation.config.nodes.size() == 2)
    offers.push_back({with_witness, reason + ". A bucket or a file share decides which node continues after a split."});
}

UserMessage missing_agent(const DeviceType& type, const std::string& node) {
  if (!type.is_cloud) return msg::fencing_setup::agent_missing(type.agent, node);
  const auto missing = msg::cloud::agent_missing(type.agent, node);
  return type.name == "hetzner" ? msg::cloud::hetzner_agent_version(missing) : missing;
}

}  // namespace

std::vector<Offer> offers_for(const Situation& situation) {
  std::vector<Offer> offers;
  if (!situation.devices.empty() || situation.uses_watchdog)
    offers.push_back({{}, "The cluster already has a way to fence its nodes."});
  // A software or virtual watchdog stops with a paused machine. As a fallback, it would report such a node as reset
  // whenever the device is unreachable, so it is used only on request.
  const bool has_fallback = common_watchdog(situation.hosts) == Watchdog::hardware && !situation.uses_watchdog &&
                            can_use_watchdog(situation, {});
  const auto* cloud = cloud_of(situation.hosts);
  for (const auto& type : device_types())
    if (situation.devices.empty() && (cloud == nullptr ? !type.is_cloud : type.name == cloud->name))
      offers.push_back({{.device = &type, .watchdog = has_fallback}, reason_for(type, situation.hosts)});
  add_watchdog_offers(situation, offers);
  std::ranges::stable_partition(offers, [](const Offer& offer) { return !offer.reason.empty(); });
  return offers;
}

Status check_arrangement(const Situation& situation, const Arrangement& arrangement) {
  namespace text = msg::fencing_setup;
  const auto& quorum = situation.config.quorum;
  // A node without quorum would otherwise fence the healthy ones, also each time that it has rebooted.
  if (situation.ignores_quorum) return fail(text::quorum_ignored());
  if (lacks_tie_breaker(situation, arrangement) && !quorum.two_node) return fail(text::two_node_missing());
  if (lacks_tie_breaker(situation, arrangement) && !quorum.wait_for_all) return fail(text::wait_for_all_missing());
  if (arrangement.watchdog && !can_use_watchdog(situation, arrangement)) return fail(text::tie_breaker_missing());
  const auto needed = arrangement.softdog ? Watchdog::softdog_available : Watchdog::best_effort;
  for (const auto& [node, host] : situation.hosts) {
    if (arrangement.device != nullptr && std::ranges::count(host.agents, arrangement.device->agent) == 0)
      return fail(missing_agent(*arrangement.device, node));
    if (!arrangement.watchdog || situation.uses_watchdog || host.watchdog >= needed) continue;
    if (!host.watchdog_problem.empty()) return fail(text::watchdog_unusable(node, host.watchdog_problem));
    return fail(host.watchdog == Watchdog::none ? text::watchdog_missing(node) : text::softdog_needed(node));
  }
  return {};
}

bool has_fence_race(const Situation& situation, const Arrangement& arrangement) {
  return lacks_tie_breaker(situation, arrangement) && (arrangement.device != nullptr || !situation.devices.empty());
}

std::vector<UserMessage> limits_of(const Situation& situation, const Arrangement& arrangement) {
  std::vector<UserMessage> limits;
  if (arrangement.device != nullptr && !arrangement.watchdog && !situation.uses_watchdog)
    limits.push_back(arrangement.device->is_cloud        ? msg::cloud::api_limit()
                     : arrangement.device->is_hypervisor ? msg::fencing_setup::hypervisor_limit()
                                                         : msg::fencing_setup::bmc_limit());
  if (arrangement.device != nullptr && arrangement.device->is_cloud && has_fence_race(situation, arrangement))
    limits.push_back(msg::cloud::arbiter_recommended());
  if (situation.config.nodes.size() == 2 && situation.config.quorum.auto_tie_breaker && !arrangement.adds_vote())
    limits.push_back(msg::fencing_setup::tie_breaker_limit());
  return limits;
}

std::string describe(const Situation& situation, const Arrangement& arrangement) {
  std::string text;
  if (arrangement.device != nullptr)
    text = fmt::format("Power off a failed node through {}", arrangement.device->title);
  else if (!situation.devices.empty())
    text = fmt::format("Fence a failed node with {}", join(situation.devices, ", "));
  if (arrangement.watchdog || (situation.uses_watchdog && situation.devices.empty()))
    text += text.empty() ? "Reset a failed node with its watchdog" : ", with its watchdog as the fallback";
  if (arrangement.softdog) text += " (softdog where it has none)";
  if (arrangement.disk) text += ", and use a shared disk (SBD)";
  if (arrangement.arbiter) text += ", and use an arbiter on a third machine";
  if (arrangement.witness) text += ", and use a bucket or a file share as a witness";
  return text + ".";
}

}  // namespace relevo::cli::fencing_plan

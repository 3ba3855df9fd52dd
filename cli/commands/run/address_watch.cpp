// Each address is probed on the interface on which this node would start it.
#include "cli/commands/run/address_watch.hpp"

#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

#include "cli/plans/run/configuration.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"
#include "common/net/announce.hpp"
#include "common/net/host.hpp"
#include "common/net/host_interface.hpp"
#include "common/net/lease.hpp"

namespace relevo::cli::run {
namespace {

constexpr Duration link_refresh_interval = 5s;

/// Returns whether the socket had any input.
bool discard_input(const io::Fd& socket) {
  bool had_input = false;
  for (char byte = 0; ::recv(socket.get(), &byte, 1, MSG_DONTWAIT) >= 0 || errno == ENOBUFS;) had_input = true;
  return had_input;
}

}  // namespace

AddressWatch::AddressWatch(std::string agent_directory)
    : agent_directory_(std::move(agent_directory)),
      address_changes_(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE)) {
  const sockaddr_nl groups{AF_NETLINK, 0, 0, RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR};
  // Without this socket, a takeover is noticed at the next update().
  if (::bind(address_changes_.get(), reinterpret_cast<const sockaddr*>(&groups), sizeof groups) != 0)
    address_changes_.reset();
}

void AddressWatch::update(const run_file::VersionPtr& own, const run_file::View& view,
                          const std::set<std::string>& on_members) {
  if (std::array versions{own, view.agreed}; std::exchange(versions_, versions) != versions) {
    addresses_.clear();
    for (const auto& version : versions)
      for (const auto& group : version ? version->file.groups : std::vector<run_file::AddressGroup>())
        for (const auto& address : group.addresses)
          addresses_.try_emplace(run_file::ip_of(address), VirtualIp{run_file::id_of_address(address), group.nic});
    for (auto& [ip, address] : addresses_)
      address.nic = net::read_host_interface(agent_directory_, address.id).value_or(address.nic);
    links_due_ = {};
  }
  holdings_ = {};
  for (const auto& [ip, address] : addresses_) {
    holdings_.addresses.push_back(ip);
    if (on_members.contains(address.id)) holdings_.on_members.insert(ip);
  }
  if (const auto& version = own ? own : view.agreed) holdings_.hosts = run_file::listed_hosts(version->layout, view);
  deadline_ = {};
}

Instant AddressWatch::poll(Instant now) {
  const bool has_answer = read_answers(now);
  const bool may_hold_more = discard_input(address_changes_) && holdings_.local.size() < addresses_.size();
  if (!has_answer && !may_hold_more && now < deadline_) return deadline_;
  if (now >= links_due_) {
    links_due_ = now + link_refresh_interval;
    find_links();
  }
  read_local_addresses();
  const auto verdict = conflicts_.step(holdings_, now);
  for (const auto& probe : verdict.probes) {
    const auto& link = addresses_.at(probe.virtual_ip).link;
    const auto sent = link ? prober_.send(*link, probe.target, probe.receiver) : Status();
    if (!sent && !std::exchange(has_reported_failure_, true))
      log::write(Level::error, msg::run::socket_failed(sent.error().reason));
    // An interface that appears later must be probed before the address starts on it.
    if (!link) links_due_ = now;
  }
  if (const io::Fd socket(verdict.announcements.empty() ? -1 : net::open_arp_socket()); socket.valid())
    for (const auto& ip : verdict.announcements) (void)net::announce(*addresses_.at(ip).link, ip, socket.get());
  for (const auto& note : verdict.notes) log::write(note);
  taken_.clear();
  for (const auto& ip : verdict.taken) taken_ += (taken_.empty() ? "" : " ") + addresses_.at(ip).id;
  is_complete_ = verdict.is_complete;
  return deadline_ = verdict.deadline;
}

std::vector<int> AddressWatch::descriptors() const {
  const auto [ipv4, ipv6] = prober_.descriptors();
  // Each renewal of a lease is a change too, and must not wake a node that holds all addresses.
  return {ipv4, ipv6, holdings_.local.size() < addresses_.size() ? address_changes_.get() : -1};
}

void AddressWatch::find_links() {
  net::Host host;
  if (!host.links() || !host.addresses()) return;
  own_macs_.clear();
  for (const auto& link : *host.links())
    if (Mac mac{}; link.mac.size() == mac.size()) {
      std::ranges::copy(link.mac, mac.begin());
      own_macs_.insert(mac);
    }
  for (auto& [ip, address] : addresses_) {
    const auto place = host.find_routed_interface(ip, address.nic, {});
    address.link = place ? std::optional(place->link) : std::nullopt;
  }
}

void AddressWatch::read_local_addresses() {
  net::Host host;
  if (!host.addresses()) return;
  holdings_.local.clear();
  for (auto& [ip, address] : addresses_) {
    if (!host.addresses()->contains(ip)) continue;
    if (!address.link || host.find_address(ip, address.link->index) == nullptr) {
      // The file has named another interface since the start, or the address belongs to another program.
      const auto record = net::read_lease(agent_directory_, address.id);
      const auto* leased = record ? net::find_leased(host, *record) : nullptr;
      const auto* link = leased != nullptr ? host.find_link(leased->interface) : nullptr;
      if (link == nullptr) continue;
      address.link = *link;
    }
    holdings_.local.insert(ip);
  }
  for (auto& listed : holdings_.hosts)
    listed.is_self =
        std::ranges::any_of(listed.addresses, [&](const auto& ip) { return host.addresses()->contains(ip); });
}

bool AddressWatch::read_answers(Instant now) {
  bool needs_step = false;
  for (const auto& answer : prober_.read()) {
    // Another interface of this host can be on the same network, and another network can use the same address.
    const auto address = addresses_.find(answer.ip);
    const bool is_elsewhere =
        address != addresses_.end() && (!address->second.link || address->second.link->index != answer.interface);
    if (!is_elsewhere && !own_macs_.contains(answer.sender) && conflicts_.on_answer(answer.ip, answer.sender, now))
      needs_step = true;
  }
  return needs_step;
}

}  // namespace relevo::cli::run

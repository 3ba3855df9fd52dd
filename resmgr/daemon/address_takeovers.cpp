// Keeps the due times of all addresses, and serves those that are due together with one listing of the host.
#include "resmgr/daemon/address_takeovers.hpp"

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/agent.hpp"
#include "common/net/host.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::resmgr {
namespace {

/// The kernel's lifetime exceeds the lease by 1 s in `relevo run`, and by 6 s otherwise. The kernel removes an expired
/// address up to a second late. The first time also covers a host whose lease guard has survived.
constexpr Duration short_margin = 2s, long_margin = 7s;
/// Each task is delayed by up to this long, so that the addresses of one takeover share a round.
constexpr Duration round_tolerance = 250ms;
/// The kernel's duplicate address detection waits as long.
constexpr Duration probe_timeout = 1s;

bool is_address_start(const executor::Operation& op) {
  return op.task == "start" && model::is_builtin_address_agent(op.klass, op.provider, op.type);
}

/// Returns whether the kernel would look for a duplicate, and this process can do that in its place.
bool needs_duplicate_detection(const executor::Operation& op) {
  const auto parameter = [&](const char* name) { return model::value_in(op.parameters, name); };
  const auto via = parameter(model::via_parameter);
  return parameter("ip").find(':') != std::string_view::npos && !parse_bool(parameter("nodad")).value_or(false) &&
         (via.empty() || via == "arp") && parameter("network_namespace").empty();
}

}  // namespace

AddressTakeovers::AddressTakeovers(io::Loop& loop, std::string node, std::string lease_dir, Duration lease,
                                   AddressAnnouncer& announcer, FailResource fail_resource,
                                   LeftoverWatch::OnFreed on_freed)
    : loop_(loop),
      node_(std::move(node)),
      lease_dir_(std::move(lease_dir)),
      lease_(lease),
      announcer_(announcer),
      fail_resource_(std::move(fail_resource)),
      leftovers_(loop, lease_dir_, std::move(on_freed)),
      task_timer_(loop),
      probe_timer_(loop) {}

void AddressTakeovers::observe(const controller::Output& output, const cib::Document& cib, bool is_quorate) {
  const auto now = loop_.now();
  extension_ = std::chrono::ceil<std::chrono::seconds>(output.lease_extension);
  const bool has_gained_leases = !std::exchange(may_renew_, output.may_renew_leases) && may_renew_;
  const bool has_gained_quorum = !std::exchange(is_quorate_, is_quorate) && is_quorate;
  if (has_gained_leases && !tasks_.empty()) schedule(now);
  const auto expiry = now + lease_ + extension_ + (is_foreground_ ? short_margin : long_margin);
  if (const auto lost = holders_.observe(cib, now)) leftovers_.on_loss(expiry, *lost, cib);
  if (!has_gained_leases && !has_gained_quorum) return;
  if (const auto lost = holders_.on_rejoined()) leftovers_.on_loss(expiry, *lost, cib);
}

bool AddressTakeovers::on_operation(const executor::Operation& operation, const cib::Document& cib) {
  const auto& resource = operation.resource;
  if (operation.task == "stop") {
    untested_starts_.erase(resource);
    tasks_.erase(resource);
    probed_.erase(resource);
  }
  if (!is_address_start(operation)) return false;
  // The cluster probes a node that has returned, and then knows its addresses.
  if (holders_.is_any_lost()) leftovers_.on_start(operation);
  if (!needs_duplicate_detection(operation)) return false;
  if (is_foreground_) return true;
  const auto holder = holders_.take(cib, resource, node_, loop_.now(), loop_.wall());
  if (holder == takeover::PreviousHolder::none) return false;
  untested_starts_[resource] = holder;
  return true;
}

void AddressTakeovers::on_result(const executor::OperationResult& result) {
  const auto& op = result.operation;
  if (!is_address_start(op)) return;
  leftovers_.on_start_ended(op.resource);
  const auto untested = untested_starts_.extract(op.resource);
  if (result.status != model::OpStatus::done || result.rc != model::ocf_ok) return;
  // The previous holder has renewed its lease before this start, if at all.
  const auto now = loop_.now(), lease_end = now + lease_ + extension_;
  Tasks tasks;
  if (AddressAnnouncer::is_announced(op)) tasks.announcements = {lease_end + short_margin, lease_end + long_margin};
  if (!untested.empty())
    tasks.probe = untested.mapped() == takeover::PreviousHolder::lost ? lease_end + long_margin : now;
  if (tasks.announcements.empty() && untested.empty()) return;
  schedule(std::min(tasks.probe, lease_end + short_margin));
  tasks_[op.resource] = std::move(tasks);
}

void AddressTakeovers::schedule(Instant time) {
  if (time >= next_run_) return;
  next_run_ = time;
  task_timer_.at(time + round_tolerance, [this] { run_due_tasks(); });
}

void AddressTakeovers::run_due_tasks() {
  next_run_ = Instant::max();
  // Another node may be taking the addresses over. observe() resumes the tasks if this node keeps them.
  if (!may_renew_) return;
  const auto now = loop_.now();
  auto next = Instant::max();
  std::vector<std::string> to_announce, to_probe;
  for (auto& [resource, tasks] : tasks_) {
    if (std::erase_if(tasks.announcements, [&](Instant time) { return time <= now; }) > 0)
      to_announce.push_back(resource);
    if (tasks.probe <= now && probe_) tasks.probe = now + probe_timeout;
    if (tasks.probe <= now) {
      to_probe.push_back(resource);
      tasks.probe = Instant::max();
    }
    next = std::min({next, tasks.probe, tasks.announcements.empty() ? next : *tasks.announcements.begin()});
  }
  std::erase_if(tasks_,
                [](const auto& one) { return one.second.announcements.empty() && one.second.probe == Instant::max(); });
  if (!to_announce.empty()) announcer_.announce_once(to_announce);
  if (!to_probe.empty()) begin_probe(to_probe);
  schedule(next);
}

void AddressTakeovers::begin_probe(const std::vector<std::string>& resources) {
  net::Host host;
  if (!host.links()) return;
  probe_ = std::make_unique<net::DuplicateProbe>(*host.links());
  for (const auto& resource : resources) {
    const auto record = net::read_lease(lease_dir_, resource);
    const auto* address = record ? net::find_leased(host, *record) : nullptr;
    const auto* link = address != nullptr ? host.find_link(address->interface) : nullptr;
    if (link == nullptr) continue;
    probe_->ask(*link, address->ip);
    probed_[resource] = {address->ip, link->name};
  }
  probe_timer_.after(probe_timeout, [this] { end_probe(); });
}

void AddressTakeovers::end_probe() {
  const auto probe = std::move(probe_);
  const auto& duplicates = probe->duplicates();
  // The next start runs the kernel's detection. The answer to that also corrects the caches of the neighbors.
  for (const auto& [resource, address] : std::exchange(probed_, {}))
    if (may_renew_ && duplicates.contains(address.first))
      fail_resource_(resource, msg::agent::address_in_use(address.second, ip_text(address.first)));
}

}  // namespace relevo::resmgr

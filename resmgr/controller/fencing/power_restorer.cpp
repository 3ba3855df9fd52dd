// Runs one job for each attempt, and keeps the duty and the warning in node attributes.
#include "resmgr/controller/fencing/power_restorer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"

namespace relevo::controller {
namespace {

/// Some devices cut the power a few seconds after the command. An earlier `on` would find the node on, and do nothing.
constexpr std::chrono::milliseconds wait_for_late_off = std::chrono::seconds(5);
constexpr std::string_view any_outlet = "*";

/// The attribute is private, because it must cause no plan during the recovery.
std::string duty_attribute() { return attributes::private_name("relevo-power-on"); }
/// The copy on the node that has the duty. The only member loses all other attributes when its process restarts.
std::string own_duty_attribute(NodeId fenced) { return fmt::format("{}-{}", duty_attribute(), fenced); }

/// The pause grows from 2 s to about a minute, because a device may be away for days.
Duration pause_after_failures(int failures) {
  constexpr int most_doublings = 6;
  return std::chrono::seconds(1 << std::min(failures, most_doublings));
}

}  // namespace

bool is_in_maintenance(const Replica& replica, NodeId node, WallTime wall) {
  const auto cluster = scheduler::read_cluster_state(replica.cib(), wall);
  const auto index = scheduler::find_node(cluster, replica.name_of(node));
  return cluster.options.maintenance || (index && cluster.nodes[*index].maintenance);
}

void PowerRestorer::begin(PowerCut cut) {
  const auto node = cut.node;
  duties_.insert_or_assign(node, Duty{std::move(cut)});
}

void PowerRestorer::adopt(const Replica& replica, Output& out) {
  for (const auto& [node, name] : replica.names()) {
    if (duties_.contains(node) || replica.fences().is_pending(name)) continue;
    auto outlets = attributes::transient(replica.cib(), replica.uuid_of(self_.node), own_duty_attribute(node));
    if (replica.fencer_of(name) != self_) {
      if (outlets) out.attributes.push_back({replica.name_of(self_.node), own_duty_attribute(node), std::nullopt});
      continue;
    }
    if (!outlets) outlets = attributes::transient(replica.cib(), replica.uuid_of(node), duty_attribute());
    if (!outlets) continue;
    const auto* fence = replica.fences().newest(name);
    PowerCut cut{node, fence != nullptr ? fence->number : 0, split(*outlets, ',')};
    std::erase(cut.outlets, any_outlet);
    duties_.emplace(node, Duty{std::move(cut), false});
  }
}

PowerRestorer::Output PowerRestorer::perform(const Replica& replica, const JobContext& context, Instant now,
                                             WallTime wall) {
  Output out;
  if (std::exchange(may_have_new_duties_, false)) adopt(replica, out);
  for (auto duty = duties_.begin(); duty != duties_.end();) {
    const bool is_node = replica.names().contains(duty->first);
    if (is_node && advance(duty->second, replica, context, now, wall, out)) {
      ++duty;
      continue;
    }
    if (duty->second.is_recorded || !duty->second.is_own) {
      out.attributes.push_back({replica.name_of(self_.node), own_duty_attribute(duty->first), std::nullopt});
      if (is_node)
        for (const auto& attribute : {duty_attribute(), std::string(cib::power_on_notice)})
          out.attributes.push_back({replica.name_of(duty->first), attribute, std::nullopt});
    }
    duty = duties_.erase(duty);
  }
  return out;
}

bool PowerRestorer::advance(Duty& duty, const Replica& replica, const JobContext& context, Instant now, WallTime wall,
                            Output& out) {
  const auto& cut = duty.cut;
  const auto name = replica.name_of(cut.node);
  // An `on` must not counteract a later fence, or an administrator who has confirmed that the node is off.
  // A confirmation can take the number of a pending fence, so its action is checked too.
  const auto* newest = replica.fences().newest(name);
  if (newest != nullptr && (newest->number > cut.fence || newest->record.action == "off")) return false;
  // The cluster repeats an interrupted fence if it can, and that fence has its own `on`.
  if (cut.origin == PowerCut::Origin::dropped_job && replica.may_fence() && replica.fences().is_pending(name))
    return false;
  // The first attempt runs even for a node that is back, because that may have a second power supply.
  const bool must_try = duty.awaits_first_attempt();
  if (!must_try && replica.is_in_ring(cut.node)) return false;
  if (!std::exchange(duty.is_recorded, true)) {
    const auto outlets = cut.outlets.empty() ? std::string(any_outlet) : join(cut.outlets, ",");
    out.attributes.push_back({name, duty_attribute(), outlets});
    out.attributes.push_back({replica.name_of(self_.node), own_duty_attribute(cut.node), outlets});
  }
  // Without quorum, another partition may be fencing the node. The first attempt only does what a `reboot` would have.
  // With two nodes there is no such partition, and the quorum may return only with the node.
  if (!must_try && !replica.may_fence() && !replica.quorum().two_node) return true;
  if (!duty.job && now >= duty.next_attempt) {
    if ((duty.attempts > 0 || !duty.is_own) && is_in_maintenance(replica, cut.node, wall)) {
      duty.next_attempt = now + pause_after_failures(duty.failures + 1);
      return true;
    }
    fencer::JobRequest job_request{name, "reboot", {}, {}, wall, fencer::Purpose::restore_power};
    job_request.outlets = cut.outlets;
    if (cut.origin != PowerCut::Origin::power_fence && duty.attempts == 0) {
      job_request.delay = wait_for_late_off;
      duty.late_off_ends = now + replica.option("stonith-timeout");
    }
    duty.job.emplace(replica, context, std::move(job_request), fmt::format("power:on{}:{:x}", ++jobs_made_, instance_),
                     instance_, now);
  }
  if (!duty.job) return true;
  duty.job->on_time(now);
  duty.job->send(out.messages, wall);
  const auto outcome = duty.job->outcome();
  if (!outcome) return true;
  duty.job.reset();
  ++duty.attempts;
  if (outcome->success) {
    // The killed agent would have waited for its `off` up to its timeout, so the `on` is repeated for that long.
    duty.next_attempt = now + 2 * wait_for_late_off;
    if (std::exchange(duty.failures, 0) > 0) out.attributes.push_back({name, std::string(cib::power_on_notice), {}});
    return now < duty.late_off_ends;
  }
  duty.next_attempt = now + pause_after_failures(++duty.failures);
  if (duty.failures == 1) {
    out.notes.push_back({Level::warning, msg::self_fencing::power_on_failed(name, outcome->reason)});
    out.attributes.push_back({name, std::string(cib::power_on_notice), outcome->reason.text()});
  }
  return true;
}

void PowerRestorer::on_request(const OpRequest& request) {
  for (auto& [node, duty] : duties_)
    if (duty.job) duty.job->on_request(request);
}

void PowerRestorer::on_result(const OpResult& result, Instant now) {
  for (auto& [node, duty] : duties_)
    if (duty.job) duty.job->on_result(result, now);
}

void PowerRestorer::on_departure(const std::string& node, Instant now) {
  may_have_new_duties_ = true;
  for (auto& [target, duty] : duties_)
    if (duty.job) duty.job->on_departure(node, now);
}

void PowerRestorer::send_again() {
  may_have_new_duties_ = true;
  for (auto& [node, duty] : duties_)
    if (duty.job) duty.job->send_again();
}

bool PowerRestorer::owes_first_attempt() const {
  return std::ranges::any_of(duties_, [](const auto& entry) { return entry.second.awaits_first_attempt(); });
}

std::optional<Instant> PowerRestorer::next_deadline(Instant last_step) const {
  std::optional<Instant> next;
  for (const auto& [node, duty] : duties_)
    if (const auto due = duty.job ? duty.job->next_deadline() : duty.next_attempt; due && *due > last_step)
      next = std::min(next.value_or(*due), *due);
  return next;
}

}  // namespace relevo::controller

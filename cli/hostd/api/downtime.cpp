// Reads the durations of operations and fences, and runs the timeline for a change or for the loss of a node.
#include "cli/hostd/api/downtime.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/detection_time.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/events/log/incidents.hpp"
#include "resmgr/fencer/delays.hpp"
#include "resmgr/forecast/timeline.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/watchdog_wait.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::cli::hostd::api {
namespace {

class DowntimeEstimator {
 public:
  DowntimeEstimator(const cib::Document& document, const forecast::Conditions& conditions,
                    const std::vector<events::Entry>& history)
      : document_(document),
        conditions_(conditions),
        cluster_(scheduler::read_cluster_state(document, conditions.now.at, conditions.now.utc_offset)),
        times_(document) {
    for (const auto& entry : history)
      if (entry.ms)
        for (const auto& event : entry.description) read(entry, event);
    for (const auto& one : events::analyze_history(history).failovers) {
      if (!one.is_promotion || !one.is_precise || !one.stop_entry) continue;
      const auto& promote = history[one.start_entry];
      const Milliseconds wait(events::time_ms(promote) - promote.duration_ms -
                              events::time_ms(history[*one.stop_entry]));
      // A promotion that has waited for an administrator does not predict the next one. Agents use crm_attribute.
      bool is_typical = wait < std::chrono::minutes(1);
      for (auto i = *one.stop_entry; i < one.start_entry; ++i)
        is_typical &= history[i].version.empty() || history[i].client == "crm_attribute";
      if (is_typical) times_.record(one.resource, forecast::promotion_wait, promote.at, wait);
    }
  }

  /// `node` is empty, or is lost at time 0. With `is_failure`, the cluster must first detect that loss.
  [[nodiscard]] Downtimes estimate(const forecast::Forecast& outcome, const std::string& node, bool is_failure) const {
    forecast::Timeline timeline(times_, [&](const std::string& target, const forecast::Estimate& begin) {
      return fence_end(target, begin, is_failure && target == node);
    });
    if (!node.empty()) timeline.lose_node(cluster_, node, is_failure ? recovery_begin() : fence_end(node, {}, false));
    timeline.add(outcome);
    Downtimes all;
    for (const auto& [instance, downtime] : timeline.downtimes())
      if (downtime.is_measured) all[instance] = std::max<std::int64_t>(downtime.expected.count(), 1);
    return all;
  }

 private:
  using Milliseconds = std::chrono::milliseconds;

  void read(const events::Entry& entry, const UserMessage& event) {
    const auto record = [&](const char* operation) {
      times_.record(event.argument("resource").text(), operation, entry.at, Milliseconds(entry.duration_ms));
    };
    if (event.is(msg::event::resource_started)) record("start");
    if (event.is(msg::event::resource_stopped)) record("stop");
    if (event.is(msg::event::resource_promoted)) record("promote");
    if (event.is(msg::event::resource_demoted)) record("demote");
    if (!event.is_any_of({msg::event::fence_requested, msg::event::node_fenced}) ||
        event.argument("action") == verbatim("on"))
      return;
    const auto node = event.argument("node").text();
    const Milliseconds at(events::time_ms(entry));
    if (event.is(msg::event::fence_requested))
      requests_[node] = at;
    else if (const auto request = requests_.extract(node); request && !event.find(msg::event::fence_devices).empty())
      fence_times_[node] = std::max(at - request.mapped(), Milliseconds(0));
  }

  [[nodiscard]] forecast::Estimate recovery_begin() const {
    Duration wait = cib::duration_option(document_, "relevo-guard-time");
    if (const auto& settings = conditions_.config) {
      const auto& grace = settings->totem.failure_grace;
      wait += config::detection_time(settings->totem);
      const bool has_grace = cluster_.options.fencing || grace.without_fencing;
      // The winner of a claim starts nothing while its peer can still be in doubt; see docs/internals/witness.md.
      const Duration doubt = settings->quorum.device.witness ? 1s + settings->totem.link_timeout : Duration();
      wait += std::max(has_grace ? grace.after_detection : Duration(), doubt);
    }
    return {Milliseconds(to_ms(wait)), {}, conditions_.config != nullptr};
  }

  [[nodiscard]] fencer::FenceTarget fence_target(const std::string& node) const {
    fencer::FenceTarget target{node, false, {}};
    for (const auto& other : cluster_.nodes)
      if (other.online && other.name != node) target.online.emplace_back(other.name);
    return target;
  }

  [[nodiscard]] fencer::Level first_level(const std::string& node) const {
    const auto levels = fencer::fencing_levels_for(document_, fence_target(node), cluster_.now).levels;
    return levels.empty() ? fencer::Level() : levels.front();
  }

  static Milliseconds mean_delay(const fencer::Level& level, const std::string& node) {
    Milliseconds sum{};
    for (const auto& device : level)
      if (!device.runners.empty()) {
        const auto range = fencer::delay_range(device.runners.front().parameters, node);
        sum += (range.least + range.most) / 2;
      }
    return sum;
  }

  /// Returns the duration of the last fence of this node, or else of another node, without the configured delay.
  [[nodiscard]] std::optional<Milliseconds> device_time(const std::string& node) const {
    if (fence_times_.empty()) return std::nullopt;
    const auto& [target, time] = *(fence_times_.contains(node) ? fence_times_.find(node) : fence_times_.begin());
    // A fence that an administrator has requested can skip the delay.
    const auto delay = mean_delay(first_level(target), target);
    return time >= delay ? time - delay : time;
  }

  [[nodiscard]] std::string_view attribute(const std::string& node, const char* name) const {
    const auto index = find_node(cluster_, node);
    return index ? scheduler::value_of(cluster_.nodes[*index].attributes, name).value_or("") : "";
  }

  /// Returns the time that `relevo fencing` shows too, if the watchdog fences the node or is its fallback.
  [[nodiscard]] std::optional<Duration> watchdog_takeover(const std::string& node, Duration until_fence) const {
    const auto wait = parse_duration(attribute(node, model::watchdog_wait_attribute));
    if (!wait) return std::nullopt;
    const auto timeout = parse_duration(attribute(node, model::watchdog_timeout_attribute)).value_or(0s);
    const bool is_pair = conditions_.config && conditions_.config->quorum.two_node;
    const bool has_disks = !attribute(node, cib::watchdog_attribute::disks).empty();
    return fencer::takeover_time(document_, fence_target(node), {until_fence, *wait, has_disks, is_pair ? timeout : 0s},
                                 cluster_.now);
  }

  [[nodiscard]] forecast::Estimate fence_end(const std::string& node, forecast::Estimate time, bool is_lost) const {
    if (const auto takeover = is_lost ? watchdog_takeover(node, time.expected) : std::nullopt) {
      time.expected = Milliseconds(to_ms(*takeover));
      return time;
    }
    const auto level = first_level(node);
    const bool uses_watchdog = std::ranges::any_of(level, &fencer::Device::self_fencing);
    const auto duration =
        uses_watchdog ? parse_duration(attribute(node, model::watchdog_wait_attribute)) : device_time(node);
    time.expected += mean_delay(level, node);
    time.expected += duration.value_or(0s);
    time.is_measured = time.is_measured && duration;
    return time;
  }

  const cib::Document& document_;
  const forecast::Conditions& conditions_;
  scheduler::ClusterState cluster_;
  forecast::OperationTimes times_;
  std::map<std::string, Milliseconds> requests_, fence_times_;  ///< by target
};

}  // namespace

Downtimes change_downtimes(const cib::Document& before, const forecast::Conditions& conditions,
                           const std::vector<events::Entry>& history, const forecast::Forecast& outcome,
                           const std::string& fenced_node) {
  return DowntimeEstimator(before, conditions, history).estimate(outcome, fenced_node, false);
}

Downtimes failover_downtimes(const cib::Document& document, const forecast::Conditions& conditions,
                             const std::vector<events::Entry>& history,
                             const std::vector<forecast::Readiness>& failovers) {
  std::map<std::string, std::set<std::string>> by_node;
  for (const auto& one : failovers)
    if (one.is_sole && !one.target.empty()) by_node[one.node].insert(one.resource);
  Downtimes all;
  if (by_node.empty()) return all;  // this includes safe mode, in which the configuration must not be evaluated
  const DowntimeEstimator estimator(document, conditions, history);
  for (const auto& [node, resources] : by_node) {
    const auto outcome =
        forecast::predict(document, conditions, {{forecast::EventKind::kill, node}}, forecast::Timing::ignore);
    if (!outcome) continue;
    for (const auto& [instance, downtime] : estimator.estimate(*outcome, node, true))
      if (const auto id = model::primitive_id_string(instance); resources.contains(id))
        all[id] = std::max(all[id], downtime);
  }
  return all;
}

}  // namespace relevo::cli::hostd::api

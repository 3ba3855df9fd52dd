// Reports an incident when its recovery has finished or is overdue, and again when the services and the nodes are back.
#include <algorithm>
#include <iterator>

#include "common/message/codes/notifier.hpp"
#include "resmgr/events/log/event_class.hpp"
#include "resmgr/notifier/format.hpp"
#include "resmgr/notifier/incident_summary.hpp"
#include "resmgr/notifier/round.hpp"

namespace relevo::notifier {
namespace {

using Incidents = std::vector<const events::Incident*>;
using Lines = std::vector<UserMessage>;

/// A recovery has finished when nothing has happened for this long.
constexpr Duration quiet_time = 10s;
/// An unfinished recovery is reported after this time.
constexpr Duration recovery_limit = 30s;
/// The same without quorum. If another partition has quorum, it normally fences this node before then.
constexpr Duration minority_limit = 1min;
/// How long a service may be down without a fault in the history. A slow start or a cluster start gets longer.
constexpr Duration outage_delay = 2min, busy_outage_delay = 15min;
/// An older incident is not reported. Its first event, which has its ID, may have left the part of the history that is
/// read.
constexpr Duration max_incident_age = 1h;
constexpr std::size_t max_remembered_incidents = 64;

Names common_names(const Names& a, const Names& b) {
  Names both;
  std::ranges::set_intersection(a, b, std::inserter(both, both.end()));
  return both;
}

void append_lines(Lines& lines, Lines more) {
  std::ranges::move(first_lines(std::move(more)), std::back_inserter(lines));
}

class IncidentRules {
 public:
  IncidentRules(Round& round, const std::vector<events::Entry>& history, Duration detection_delay)
      : round_(round),
        state_(round.state),
        seen_(round.seen),
        history_(history),
        analysis_(events::analyze_history(history, detection_delay)) {
    for (const auto& [id, service] : seen_.services)
      if (service.nodes.empty()) down_.insert(id);
    for (const auto& [id, one] : seen_.readiness)
      if (shortfall_of(one) == Shortfall::no_target &&
          (state_.was_ready.contains(id) || state_.had_target.contains(id)))
        without_target_.insert(id);
  }

  bool run() {
    const auto overdue = track_outages();
    const auto fresh = new_incidents();
    std::erase_if(state_.open_incidents, [&](OpenIncident& open) { return report_progress(open); });
    if (!fresh.empty()) return report_if_due(fresh) == Outcome::recovering;
    if (!overdue.empty()) report_outage(overdue);
    return false;
  }

 private:
  enum class Outcome : std::uint8_t { recovering, held_for_flapping, reported };

  static const std::string& subject_of(const auto& incident) {
    return incident.resource.empty() ? incident.node : incident.resource;
  }

  [[nodiscard]] IncidentSummary summary_of(const Incidents& incidents) const {
    return summarize(incidents, analysis_, history_, seen_.configured);
  }

  /// Records since when each service has been down without a message. Returns them if that has lasted too long.
  Names track_outages() {
    const auto delay = seen_.is_updating || seen_.has_planned_work ? planned_work_delay : outage_delay;
    std::map<std::string, Pending> pending;
    Names names;
    bool is_due = false;
    for (const auto& id : down_) {
      if (std::ranges::any_of(state_.open_incidents, [&](const auto& open) { return open.down.contains(id); }))
        continue;
      auto& one = pending[id] = state_.pending_outages[id];
      names.insert(id);
      if (round_.has_lasted(one, delay) &&
          ((seen_.is_idle && seen_.has_quorum) || round_.has_passed(one.waits_from_ms, busy_outage_delay)))
        is_due = true;
    }
    state_.pending_outages = std::move(pending);
    return is_due ? names : Names();
  }

  void remember(const events::Incident& incident) {
    state_.incidents[incident.id] = incident.began_ms;
    if (state_.incidents.size() <= max_remembered_incidents) return;
    const auto oldest = std::ranges::min_element(state_.incidents, {}, [](const auto& one) { return one.second; });
    // Another node has recorded a slightly different time for the same event.
    state_.ignores_before_ms = std::max(state_.ignores_before_ms, oldest->second + to_ms(1s));
    state_.incidents.erase(oldest);
  }

  /// Returns whether the incident continues one that was reported, as a retry of a start or of a fence does.
  bool adds_to_open_incident(const events::Incident& incident, const IncidentSummary& summary) {
    for (auto& open : state_.open_incidents) {
      const bool is_same_node = incident.resource.empty() && open.lost_nodes.contains(incident.node);
      // A node that returns, takes services and fails again has caused a new downtime.
      if (!open.down.contains(incident.resource) &&
          !(is_same_node && (!open.down.empty() || (summary.interrupted.empty() && state_.pending_outages.empty()))))
        continue;
      ++open.further_faults;
      open.improved_ms = 0;
      return true;
    }
    return false;
  }

  Incidents new_incidents() {
    // The clock of this node can be behind that of an earlier DC.
    state_.ignores_before_ms = std::min(state_.ignores_before_ms, seen_.now_ms);
    const auto oldest_ms = std::max(state_.ignores_before_ms, seen_.now_ms - to_ms(max_incident_age));
    Incidents fresh;
    for (const auto& incident : analysis_.incidents) {
      if (incident.began_ms < oldest_ms || state_.incidents.contains(incident.id)) continue;
      const auto summary = summary_of({&incident});
      // The history also gets the view of a node that was cut off, in which all the others were lost.
      if (!summary.is_cluster_wide && common_names(summary.lost_nodes, seen_.offline_nodes).empty()) {
        if (round_.has_passed(incident.ended_ms, quiet_time)) remember(incident);
      } else if (adds_to_open_incident(incident, summary)) {
        remember(incident);
      } else {
        fresh.push_back(&incident);
      }
    }
    return fresh;
  }

  [[nodiscard]] UserMessage next_step(const OpenIncident& open, const Names& unfenced) const {
    namespace text = msg::notifier;
    if (!seen_.has_quorum) return text::next_quorum();
    if (!open.down.empty())
      return unfenced.empty() ? text::next_explain(*open.down.begin()) : text::next_fence(*unfenced.begin());
    if (!open.lost_nodes.empty()) return text::next_start_node(*open.lost_nodes.begin());
    return open.resource.empty() ? text::next_report(open.id) : text::next_cleanup(open.resource, open.node);
  }

  static bool is_over(const OpenIncident& open) {
    return open.down.empty() && open.lost_nodes.empty() && open.without_target.empty();
  }

  /// Adds what is still wrong to the lines and the message, and sends it.
  void send(const OpenIncident& open, Message message, Lines lines) {
    Lines down;
    for (const auto& id : open.down) down.push_back(msg::notifier::service_down(id));
    append_lines(lines, std::move(down));
    for (const auto& node : open.lost_nodes) lines.push_back(msg::notifier::node_offline(node));
    if (!seen_.has_quorum) lines.push_back(msg::notifier::no_quorum(seen_.local_node));
    if (!without_target_.empty()) lines.push_back(msg::notifier::no_target(first_names(without_target_)));
    message.kind = "incident";
    message.is_ended = is_over(open);
    message.problem = open.id;
    message.began_ms = open.began_ms;
    message.downtime_ms =
        open.down.empty() ? open.downtime_ms : std::max<std::int64_t>(seen_.now_ms - open.began_ms, 0);
    const auto duration = duration_text(message.downtime_ms);
    message.downtime = !open.down.empty()         ? msg::notifier::downtime_so_far(duration).text()
                       : message.downtime_ms == 0 ? msg::notifier::downtime_none().text()
                                                  : duration;
    message.resources.insert(open.down.begin(), open.down.end());
    if (!open.resource.empty()) message.resources.insert(open.resource);
    if (!open.node.empty()) message.nodes.insert(open.node);
    round_.send(std::move(message), lines);
  }

  void open_incident(OpenIncident open, const IncidentSummary& summary) {
    Lines lines;
    append_lines(lines, summary.faults);
    append_lines(lines, summary.recoveries);
    for (const auto& node : common_names(summary.lost_nodes, seen_.online_nodes))
      lines.push_back(msg::notifier::node_online(node));
    round_.count_problem(subject_of(open), lines);
    Message message;
    message.subject = (!open.down.empty()            ? msg::notifier::subject_down(open.title, first_names(open.down))
                       : summary.interrupted.empty() ? msg::notifier::subject_unaffected(open.title)
                                                     : msg::notifier::subject_recovered(open.title))
                          .text();
    message.next_step = next_step(open, summary.unfenced_nodes).text();
    message.nodes = summary.lost_nodes;
    message.resources = summary.interrupted;
    send(open, std::move(message), std::move(lines));
    for (const auto& id : open.down) state_.pending_outages.erase(id);
    if (!is_over(open)) state_.open_incidents.push_back(std::move(open));
  }

  /// One message covers all new incidents, because one fault often causes the next.
  Outcome report_if_due(const Incidents& fresh) {
    const auto& first = *fresh.front();
    OpenIncident open;
    for (const auto& [id, pending] : state_.pending_outages)
      if (pending.began_ms >= first.began_ms) open.down.insert(id);
    // The time of a long outage counts from the fault that began it, and not from an earlier one that was repaired.
    const auto& cause = open.down.empty() ? first : *fresh.back();
    std::int64_t last_ms = 0;
    for (const auto* incident : fresh) last_ms = std::max(last_ms, incident->ended_ms);
    const bool has_recovered =
        round_.has_passed(last_ms, quiet_time) && seen_.is_idle && seen_.has_quorum && open.down.empty();
    const auto limit = seen_.has_quorum ? recovery_limit : minority_limit;
    if (!has_recovered && !round_.has_passed(first.began_ms, limit)) return Outcome::recovering;
    const auto summary = summary_of(fresh);
    open.lost_nodes = common_names(summary.lost_nodes, seen_.offline_nodes);
    // Flapping delays only the report of short interruptions.
    const auto has_lasted = [&](const std::string& id) {
      return round_.has_passed(state_.pending_outages[id].began_ms, recovery_limit);
    };
    if (open.lost_nodes.empty() && std::ranges::none_of(open.down, has_lasted) &&
        std::ranges::none_of(fresh, [&](const auto* one) { return round_.may_report(subject_of(*one)); }))
      return Outcome::held_for_flapping;
    open.id = cause.id;
    open.resource = cause.resource;
    open.node = cause.node;
    open.began_ms = cause.began_ms;
    open.downtime_ms = summary.downtime_ms;
    const auto nodes = first_names(summary.lost_nodes.empty() ? Names{cause.node} : summary.lost_nodes);
    open.title = (!cause.resource.empty() ? msg::notifier::subject_resource_failed(cause.resource, cause.node)
                  : cause.cause == events::Cause::node_fenced ? msg::notifier::subject_node_fenced(nodes)
                                                              : msg::notifier::subject_node_lost(nodes))
                     .text();
    if (summary.lost_nodes.empty() && !seen_.has_planned_work && seen_.offline_nodes.empty())
      open.without_target = open.down.empty() ? common_names(without_target_, summary.interrupted) : without_target_;
    for (const auto* incident : fresh) remember(*incident);
    // A node that fails again before its return was reported continues that problem, so that there is one end.
    std::erase_if(state_.open_incidents, [&](const OpenIncident& earlier) {
      const bool is_continued =
          !open.lost_nodes.empty() && earlier.lost_nodes == open.lost_nodes && earlier.down.empty();
      if (is_continued) open.id = earlier.id;
      return is_continued;
    });
    open_incident(std::move(open), summary);
    return Outcome::reported;
  }

  void report_outage(const Names& services) {
    OpenIncident open;
    open.id = round_.next_id();
    open.title = msg::notifier::subject_outage().text();
    open.began_ms = seen_.now_ms;
    for (const auto& id : services) open.began_ms = std::min(open.began_ms, state_.pending_outages[id].began_ms);
    open.down = services;
    open_incident(std::move(open), {});
  }

  /// Returns when the last of the services was started, or else when the end of the outage was noticed.
  [[nodiscard]] std::int64_t end_of_outage(const OpenIncident& open) const {
    for (auto entry = history_.rbegin(); entry != history_.rend(); ++entry)
      for (const auto& item : entry->description)
        if (const auto at = events::time_ms(*entry); at > open.began_ms && at <= open.improved_ms &&
                                                     events::classify_event(item) == events::EventClass::activated &&
                                                     open.down.contains(item.argument("resource").text()))
          return at;
    return open.improved_ms;
  }

  /// Reports that the services are back, or that everything is. Returns whether the incident has ended.
  bool report_progress(OpenIncident& open) {
    const auto offline = common_names(open.lost_nodes, seen_.offline_nodes);
    const bool has_improved = open.down.empty()
                                  ? offline.empty() && common_names(open.without_target, without_target_).empty() &&
                                        common_names(open.without_target, down_).empty()
                                  : common_names(open.down, down_).empty();
    if (!round_.is_stable(has_improved && seen_.has_quorum, open.improved_ms, quiet_time, subject_of(open)))
      return false;
    Message message;
    message.nodes = open.lost_nodes;
    message.resources = open.down.empty() ? open.without_target : open.down;
    Lines services, lines;
    for (const auto& id : message.resources) {
      const auto found = seen_.services.find(id);
      services.push_back(found == seen_.services.end()
                             ? msg::notifier::service_not_wanted(id)
                             : msg::notifier::service_runs(id, first_names(found->second.nodes)));
    }
    append_lines(lines, std::move(services));
    for (const auto& node : open.lost_nodes)
      if (!offline.contains(node))
        lines.push_back(
            (seen_.online_nodes.contains(node) ? msg::notifier::node_online : msg::notifier::node_removed)(node));
    if (open.further_faults > 0) lines.push_back(msg::notifier::further_faults(open.further_faults));
    if (!open.down.empty()) open.downtime_ms = std::max(open.downtime_ms, end_of_outage(open) - open.began_ms);
    open.without_target.insert(open.down.begin(), open.down.end());
    open.without_target = offline.empty() ? common_names(open.without_target, without_target_) : Names();
    open.down.clear();
    open.lost_nodes = offline;
    open.improved_ms = 0;
    const bool is_ended = is_over(open);
    message.subject =
        (is_ended ? msg::notifier::subject_resolved : msg::notifier::subject_recovered)(open.title).text();
    message.next_step = (!offline.empty() ? next_step(open, {})
                         : is_ended       ? msg::notifier::next_none()
                                          : msg::notifier::next_doctor())
                            .text();
    send(open, std::move(message), std::move(lines));
    return is_ended;
  }

  Round& round_;
  State& state_;
  const Observation& seen_;
  const std::vector<events::Entry>& history_;
  events::HistoryAnalysis analysis_;
  Names down_;
  Names without_target_;  ///< the services that have lost their last target
};

}  // namespace

bool report_incidents(Round& round, const std::vector<events::Entry>& history, Duration detection_delay) {
  return IncidentRules(round, history, detection_delay).run();
}

}  // namespace relevo::notifier

// Reads the operation history and assumes the worst case for each resource. See Presence in cluster.hpp.
//
// Any attempt to start or promote counts, whatever its result. Only a successful stop, or a monitor that finds the
// resource stopped, proves that it is inactive. Only those and a successful demote prove that it is not promoted.
#include <algorithm>
#include <tuple>

#include "common/base/text.hpp"
#include "tests/plan_check/cluster.hpp"

namespace relevo::plan_check {
namespace {

constexpr int rc_ok = 0, rc_invalid_parameter = 2, rc_not_installed = 5, rc_not_running = 7, rc_promoted = 8,
              rc_failed_promoted = 9, rc_degraded = 190, rc_degraded_promoted = 191;
constexpr int status_pending = -1, status_done = 0, status_cancelled = 1, status_error = 4;

/// One `lrm_rsc_op` element.
struct Entry {
  std::string task, migrate_target, controller;
  std::int64_t call = 0, interval = 0, time = 0, transition = 0;
  int rc = 0, expected = 0, status = 0;
  bool is_failure_copy = false;

  [[nodiscard]] bool has_result() const { return status == status_done || status == status_error; }
  [[nodiscard]] bool is_probe() const { return task == "monitor" && interval == 0; }
  [[nodiscard]] bool is_unnumbered() const { return status == status_pending && call <= 0; }
  /// The executor reports that the agent is missing or cannot be run.
  [[nodiscard]] bool lacks_agent() const { return status == 5 || status == 7 || status == 10 || status == 11; }
  /// The entry is a placeholder that records no execution.
  [[nodiscard]] bool is_void() const { return status == status_cancelled || status == 12 || status == 13; }
};

Entry read_entry(const pugi::xml_node& element) {
  Entry entry;
  entry.task = element.attribute("operation").value();
  entry.migrate_target = element.attribute("migrate_target").value();
  entry.call = element.attribute("call-id").as_llong();
  entry.interval = element.attribute("interval").as_llong();
  entry.time = element.attribute("last-rc-change").as_llong();
  entry.rc = element.attribute("rc-code").as_int();
  entry.status = element.attribute("op-status").as_int();
  entry.is_failure_copy = std::string_view(element.attribute("id").value()).ends_with("_last_failure_0");
  if (const auto key = split(element.attribute("transition-key").value(), ':'); key.size() >= 4) {
    entry.transition = number(key[1]);
    entry.expected = static_cast<int>(number(key[2]));
    entry.controller = key[3];
  }
  if (entry.task == "monitor" && entry.rc == rc_degraded) entry.rc = rc_ok;
  if (entry.task == "monitor" && entry.rc == rc_degraded_promoted) entry.rc = rc_promoted;
  return entry;
}

/// Returns the entries oldest first. A pending entry without a call id is the newest, unless the same controller
/// completed an operation in a later transition.
std::vector<Entry> read_entries(const pugi::xml_node& resource) {
  std::vector<Entry> all, entries;
  for (const pugi::xml_node element : resource.children("lrm_rsc_op")) all.push_back(read_entry(element));
  for (const Entry& entry : all) {
    const auto supersedes = [&](const Entry& other) {
      return other.status != status_pending && other.controller == entry.controller &&
             other.transition > entry.transition && entry.transition >= 0;
    };
    if (!entry.is_unnumbered() || std::none_of(all.begin(), all.end(), supersedes)) entries.push_back(entry);
  }
  const auto key = [](const Entry& e) { return std::tuple(e.is_unnumbered(), e.call, e.time, e.rc != e.expected); };
  std::stable_sort(entries.begin(), entries.end(), [&](const Entry& a, const Entry& b) { return key(a) < key(b); });
  return entries;
}

std::string on_fail_of(const Primitive& primitive, const Entry& entry) {
  for (const Pairs& op : primitive.operations) {
    const auto interval = parse_duration(get(op, "interval", "0"));
    if (get(op, "name") == entry.task && interval && interval->count() == entry.interval) return get(op, "on-fail");
  }
  return "";
}

void set_inactive(Presence& presence) {
  presence.may_run = presence.may_be_promoted = presence.promoted = presence.surely_runs = false;
  presence.failed_task.clear();
  presence.promoted_monitors.clear();
}

bool proves_inactive(const Entry& entry, bool managed) {
  if (entry.task == "stop") return entry.has_result() && entry.rc == rc_ok;
  if (entry.task != "monitor") return false;
  if (entry.is_probe() && entry.lacks_agent()) return true;
  if (!entry.has_result()) return false;
  if (entry.is_probe() && (entry.rc == rc_not_installed || entry.rc == rc_invalid_parameter)) return true;
  // A managed resource that has failed may not have released everything that it uses, so it still needs a stop.
  return entry.rc == rc_not_running && (entry.is_probe() || entry.expected == rc_not_running || !managed);
}

void apply_entry(const Cluster& cluster, const Entry& entry, Presence& presence) {
  const bool is_monitor = entry.task == "monitor", pending = entry.status == status_pending;
  if (entry.task == "notify" || entry.is_void() || (pending && is_monitor)) return;
  if (entry.interval > 0 && !is_monitor) return;  // custom recurring operations do not affect the resource's state
  const std::string on_fail = on_fail_of(cluster.primitive(presence.name), entry);
  // With on-fail=ignore the administrator declares that a failure counts as success.
  const bool ignored = !pending && (on_fail == "ignore" || on_fail == "nothing") && !entry.lacks_agent();
  const bool found = entry.is_probe() && (entry.rc == rc_ok || entry.rc == rc_promoted);
  const bool succeeded = ignored || (entry.has_result() && (entry.rc == entry.expected || found));
  if (proves_inactive(entry, cluster.is_managed(presence.name, presence.node)) || (ignored && entry.task == "stop") ||
      (succeeded && entry.task == "start" && entry.expected == rc_not_running))
    return set_inactive(presence);

  presence.may_run = true;
  // A pending start has replaced the entry of the stop, so the recovery is under way.
  const bool is_restarting = pending && entry.task == "start" && presence.failed_task == "monitor";
  if (!pending && !succeeded) {
    // A failure that blocks recovery remains in effect when further failures follow.
    const bool blocked =
        presence.failed_task == "stop" || (!presence.failed_task.empty() && presence.on_fail == "block");
    if (!blocked) {
      presence.failed_task = entry.task;
      presence.on_fail = on_fail;
    }
  } else if (is_restarting ||
             (succeeded && (!is_monitor || (entry.interval > 0 && presence.failed_task == "monitor")))) {
    presence.failed_task.clear();
  }
  presence.surely_runs = succeeded && !ignored && presence.failed_task.empty();

  const bool reports_promoted = !pending && (entry.rc == rc_promoted || entry.rc == rc_failed_promoted);
  if (entry.task == "promote" || reports_promoted) {
    presence.may_be_promoted = true;
    presence.promoted = entry.task != "demote" && entry.task != "stop" && !pending;
  } else if (entry.task == "demote") {
    presence.may_be_promoted = !succeeded;
    presence.promoted = false;
  } else if (entry.task == "stop") {
    presence.promoted = false;
  } else if (entry.task == "start" || (succeeded && (entry.task == "migrate_from" || entry.is_probe()))) {
    // A start is requested only after a successful stop, whose entry it replaces.
    presence.may_be_promoted = presence.promoted = false;
  }
  if (!is_monitor && entry.task != "reload" && entry.task != "reload-agent") presence.promoted_monitors.clear();
  if (entry.interval > 0 && entry.expected == rc_promoted && !entry.is_failure_copy)
    presence.promoted_monitors.insert(entry.interval);
}

class HistoryReader {
 public:
  explicit HistoryReader(Cluster& cluster) : cluster_(cluster) {}

  void read(const pugi::xml_node& status) {
    for (const pugi::xml_node state : status.children("node_state")) {
      const std::string node = node_name(state);
      if (!cluster_.nodes.contains(node)) continue;  // the node was removed from the cluster
      for (const pugi::xml_node resource : state.child("lrm").child("lrm_resources").children("lrm_resource"))
        read_resource(resource, node);
    }
    for (std::size_t i = 0, count = entries_.size(); i < count; ++i) follow_migration(i);
    // Two passes are needed, because a guest node can run on a remote node.
    for (int depth = 0; depth < 2; ++depth)
      for (Presence& presence : cluster_.presences)
        if (is_known_empty(presence.node)) set_inactive(presence);
  }

 private:
  void read_resource(const pugi::xml_node& resource, const std::string& node) {
    Presence presence;
    presence.history_id = resource.attribute("id").value();
    presence.name = cluster_.normalized(presence.history_id);
    presence.resource = cluster_.primitive(presence.name).unique ? without_instance(presence.name) : presence.name;
    presence.node = node;
    std::vector<Entry> entries = read_entries(resource);
    if (entries.empty()) return;
    bool was_found_stopped = false;
    for (const Entry& entry : entries) {
      // A recurring monitor that only confirms the result of a probe shows no copy that would need a stop.
      const bool finds_stopped = entry.task == "monitor" && entry.has_result() && entry.rc == rc_not_running;
      was_found_stopped = finds_stopped && (entry.is_probe() || was_found_stopped);
      if (!was_found_stopped || entry.is_probe()) apply_entry(cluster_, entry, presence);
    }
    cluster_.presences.push_back(std::move(presence));
    entries_.push_back(std::move(entries));
  }

  /// A live migration that has begun may have reached its target, unless the target has reported since.
  void follow_migration(std::size_t source) {
    const auto& sent = entries_[source];
    const auto last = std::find_if(sent.rbegin(), sent.rend(), [](const Entry& e) {
      return e.task == "migrate_to" || e.task == "start" || e.task == "stop" || e.task == "migrate_from";
    });
    if (last == sent.rend() || last->task != "migrate_to" || last->is_void()) return;
    std::vector<Presence>& all = cluster_.presences;
    all[source].migration_peer = last->migrate_target;
    for (std::size_t target = 0; target < entries_.size(); ++target) {
      if (all[target].name != all[source].name || all[target].node != last->migrate_target) continue;
      all[target].migration_peer = all[source].node;
      // A target leaves only after a probe that follows the migration (rule P5), which can be in the same second.
      const auto& node = cluster_.node(all[target].node);
      const bool has_left = node.is_member && !node.online && !node.joining && !node.lost;
      const bool reported = std::any_of(entries_[target].begin(), entries_[target].end(), [&](const Entry& e) {
        if (e.interval > 0 || e.status == status_pending) return false;
        if (e.task == "migrate_from") return e.time >= last->time;
        const bool may_share_second = has_left && (e.is_probe() || e.task == "stop");
        return last->time > 0 && (may_share_second ? e.time >= last->time : e.time > last->time);
      });
      all[target].may_run |= !reported;
    }
  }

  [[nodiscard]] bool may_run_anywhere(const std::string& name) const {
    return std::any_of(cluster_.presences.begin(), cluster_.presences.end(),
                       [&](const Presence& p) { return p.name == name && p.may_run; });
  }

  /// Without fencing, the administrator accepts that an unreachable node runs nothing. A guest runs nothing while its
  /// container is stopped.
  [[nodiscard]] bool is_known_empty(const std::string& name) const {
    const ClusterNode& node = cluster_.node(name);
    if (node.is_member) return !cluster_.fencing && !node.online;
    if (!node.container.empty()) return !may_run_anywhere(node.container);
    return !cluster_.fencing && !may_run_anywhere(name);
  }

  Cluster& cluster_;
  std::vector<std::vector<Entry>> entries_;  ///< parallel to `cluster_.presences`
};

}  // namespace

void read_history(const pugi::xml_node& status, Cluster& cluster) { HistoryReader(cluster).read(status); }

}  // namespace relevo::plan_check

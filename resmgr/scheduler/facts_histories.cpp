// Reads operation histories, fail counts and shutdown locks from the status section, and creates the instances that
// they belong to. past.cpp interprets the history entries.
#include <algorithm>
#include <charconv>
#include <cstring>
#include <map>
#include <set>
#include <tuple>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/scheduler/past.hpp"
#include "resmgr/scheduler/reading.hpp"

namespace relevo::scheduler {
namespace {

/// Parses the number at the start of the text. Returns 0 if there is none.
template <class Number>
Number number_of(std::string_view text) {
  Number value{};
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

/// Returns a numeric field of a transition key, which has the form `action:transition:expected-code:DC-UUID`.
/// Field 1 is the transition number, and field 2 is the expected exit code. Returns 0 if the field is missing.
int part_of(std::string_view transition_key, int part) {
  for (; part > 0; --part) {
    const auto colon = transition_key.find(':');
    if (colon == std::string_view::npos) return 0;
    transition_key.remove_prefix(colon + 1);
  }
  return number_of<int>(transition_key);
}

/// Looks up the XML attributes of an element. They are usually requested in document order, so each search starts after
/// the previous match.
class Fields {
 public:
  explicit Fields(const pugi::xml_node& element) : element_(element), behind_(element.first_attribute()) {}
  pugi::xml_attribute operator[](const char* name) {
    for (auto a = behind_; a; a = a.next_attribute()) {
      const char* const own = a.name();
      if (*own != *name || std::strcmp(own, name) != 0) continue;
      behind_ = a.next_attribute();
      return a;
    }
    return element_.attribute(name);
  }

 private:
  const pugi::xml_node& element_;
  pugi::xml_attribute behind_;
};

Event read_event(const pugi::xml_node& element) {
  Fields in(element);
  Event event;
  event.element = element;
  event.operation = in["operation"].value();
  event.task = task_of(event.operation);
  event.expected = part_of(in["transition-key"].value(), 2);
  event.call_id = in["call-id"].as_llong();
  event.result = in["rc-code"].as_int();
  event.status = in["op-status"].as_int();
  event.interval = Milliseconds(in["interval"].as_llong());
  event.changed_at = model::told_time(in["last-rc-change"].as_llong());
  return event;
}

/// Returns the UUID of the DC in a transition key. Transition numbers are comparable only if this UUID is the same.
std::string_view planner_of(std::string_view transition_key) {
  return transition_key.substr(transition_key.rfind(':') + 1);
}

/// Orders history entries by call ID.
///
/// A pending entry (op-status -1) may not have a call ID yet. It is the newest entry, unless the other one belongs to a
/// later transition of the same DC. A `last_failure` entry has the same call ID as the monitor that failed, so equal
/// call IDs are ordered by time, and then with the success first.
bool happened_before(const Event& a, const Event& b) {
  const bool a_runs = a.status == -1 && a.call_id <= 0, b_runs = b.status == -1 && b.call_id <= 0;
  if (a_runs != b_runs) {
    const auto key_a = a.text("transition-key"), key_b = b.text("transition-key");
    if (planner_of(key_a) != planner_of(key_b)) return b_runs;
    // A simulation uses transition number -1. The conversion to unsigned sorts it after all others.
    const auto plan_a = static_cast<unsigned>(part_of(key_a, 1)), plan_b = static_cast<unsigned>(part_of(key_b, 1));
    return a_runs ? plan_a < plan_b : plan_a <= plan_b;
  }
  if (a.call_id != b.call_id) return a.call_id < b.call_id;
  if (a.changed_at != b.changed_at) return a.changed_at < b.changed_at;
  return a.result == a.expected && b.result != b.expected;
}

/// Splits an instance name such as `A:3` into the resource ID and the instance number.
/// Returns nothing if the name does not end in a valid instance number.
std::optional<std::pair<std::string_view, std::uint32_t>> split_copy(std::string_view name) {
  const auto colon = name.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const auto copy = parse_uint(name.substr(colon + 1));
  if (!copy || *copy >= most_instances) return std::nullopt;
  return std::pair(name.substr(0, colon), static_cast<std::uint32_t>(*copy));
}

/// A parsed `lrm_resource` element and the instance number that its name specifies.
struct History {
  std::optional<std::uint32_t> copy{};
  Record record{};
};

/// Builds the tables of records, events, fail counts and instances.
class Histories {
 public:
  explicit Histories(Reading& in) : in_(in), facts_(in.facts) {}

  void read() {
    // There is roughly one probe per resource and node.
    facts_.events.reserve((facts_.nodes.size() + 2) * facts_.resources.size());
    for (const auto node : facts_.nodes.indexes()) find_histories(node);
    read_records();
    read_fail_counts();
    // Instances are created after the roles are known, because an anonymous clone numbers its active instances first.
    for (const auto r : facts_.records.indexes()) conclude(facts_, r);
    forget_disconnected(facts_);
    complete_migrations(facts_);
    make_instances();
    judge_nodes(facts_);
    read_locks();
  }

 private:
  Named find(std::string_view name, NodeIndex node, const pugi::xml_node& element);
  Named orphan(std::string_view name, const pugi::xml_node& element);
  void find_histories(NodeIndex node);
  void read_records();
  Record read_record(ResourceIndex resource, NodeIndex node, const pugi::xml_node& element);
  void read_fail_counts();
  void expire_fail_counts();
  void make_instances();
  void make_copies(ResourceIndex top);
  void add_instances(ResourceIndex primitive, std::uint32_t count, std::uint32_t wanted);
  void read_locks();
  [[nodiscard]] static bool is_active(const Record& record) {
    return relevo::scheduler::is_active(record.role) || record.pending == AgentTask::start;
  }

  Reading& in_;
  Facts& facts_;
  std::vector<std::vector<History>> histories_;       ///< By ResourceIndex.
  std::vector<std::optional<std::uint32_t>> copies_;  ///< Instance numbers by RecordIndex.
  std::unordered_map<std::string_view, ResourceIndex> orphans_;
};

/// Returns the orphan with this name, and creates it from its history on first use.
/// With stop-orphan-resources=false, an orphan is unmanaged and therefore keeps running.
Named Histories::orphan(std::string_view name, const pugi::xml_node& element) {
  if (const auto found = orphans_.find(name); found != orphans_.end()) return {found->second, std::nullopt};
  Resource row;
  row.id = name;
  row.orphan = true;
  row.agent_class = xml::attribute_or(element, "class");
  row.provider = xml::attribute_or(element, "provider");
  row.type = xml::attribute_or(element, "type");
  row.options = in_.usual;
  row.options.container = xml::attribute_or(element, "container");
  row.options.maintenance = facts_.options.maintenance;
  row.options.managed = !row.options.maintenance && facts_.options.stop_orphans;
  row.options.requires_ = facts_.options.fencing && row.agent_class != "stonith" ? Requires::fencing : Requires::quorum;
  const auto at = facts_.resources.add(std::move(row));
  orphans_.emplace(name, at);
  return {at, std::nullopt};
}

/// Returns the resource that a name in the status section refers to. A name that matches nothing becomes an orphan.
Named Histories::find(std::string_view name, NodeIndex node, const pugi::xml_node& element) {
  const auto as_configured = [&](std::string_view id, std::optional<std::uint32_t> copy) -> std::optional<Named> {
    const auto found = in_.resources.find(id);
    if (found == in_.resources.end() || facts_.resources[found->second].kind != ResourceKind::primitive)
      return std::nullopt;
    const auto& resource = facts_.resources[found->second];
    const bool copied = copied_by(facts_, found->second).has_value();
    // A unique instance must have a number, and a primitive that is not cloned must not. An anonymous clone accepts
    // both forms. A mismatch means that the history is from an earlier configuration.
    if (resource.copies.unique != copy.has_value() && (resource.copies.unique || !copied)) return std::nullopt;
    if (resource.part == Part::content) {  // The bundle node identifies the replica.
      const auto here = in_.parts.find(facts_.nodes[node].name);
      return Named{found->second, here == in_.parts.end() ? copy : here->second.copy};
    }
    return Named{found->second, resource.copies.unique ? copy : std::nullopt};
  };
  if (const auto part = in_.parts.find(name); part != in_.parts.end()) return part->second;
  if (const auto whole = as_configured(name, std::nullopt)) return *whole;
  if (const auto parts = split_copy(name))
    if (const auto copy = as_configured(parts->first, parts->second)) return *copy;
  return orphan(name, element);
}

/// Reads all `lrm_resource` elements of a node. One without entries and without a shutdown lock is skipped.
void Histories::find_histories(NodeIndex node) {
  // Element names are not checked: the list contains only resources, and a resource contains only operations.
  const auto list = in_.states[node.value].child("lrm").child("lrm_resources");
  for (auto element = list.first_child(); element; element = element.next_sibling()) {
    const std::string_view name = element.attribute("id").value();
    const bool says_something = element.first_child() || element.attribute("shutdown-lock").as_llong() != 0;
    if (name.empty() || !says_something) continue;
    const auto named = find(name, node, element);
    if (histories_.size() <= named.resource.value) histories_.resize(facts_.resources.size());
    auto& found = histories_[named.resource.value];
    if (found.empty()) found.reserve(facts_.nodes.size());  // Most resources have been probed on every node.
    found.push_back({named.copy, read_record(named.resource, node, element)});
  }
}

/// Fills the table of records. Those of one resource are consecutive, sorted by node and then by instance number.
void Histories::read_records() {
  histories_.resize(facts_.resources.size());
  std::size_t count = 0;
  for (const auto& found : histories_) count += found.size();
  facts_.records.reserve(count);
  copies_.reserve(count);
  for (const auto r : facts_.resources.indexes()) {
    auto& found = histories_[r.value];
    const auto by_place = [](const History& a, const History& b) {
      return std::tie(a.record.node, a.copy) < std::tie(b.record.node, b.copy);
    };
    if (!std::is_sorted(found.begin(), found.end(), by_place)) std::stable_sort(found.begin(), found.end(), by_place);
    const auto first = facts_.records.next().value;
    for (const auto& history : found) {
      facts_.records.add(history.record);
      copies_.push_back(history.copy);
    }
    facts_.resources[r].records = {first, facts_.records.next().value - first};
  }
}

/// Parses one `lrm_resource` element. Elements are parsed in document order, because random access to a large status
/// section is slow.
Record Histories::read_record(ResourceIndex of, NodeIndex node, const pugi::xml_node& element) {
  const auto& resource = facts_.resources[of];
  Record record;
  record.resource = of;
  record.node = node;
  Fields in(element);
  const auto differs = [&in](const char* name, std::string_view configured) {
    const std::string_view text = in[name].value();
    return !text.empty() && text != configured;
  };
  record.name = in["id"].value();
  record.other_agent =
      differs("type", resource.type) | differs("class", resource.agent_class) | differs("provider", resource.provider);
  record.locked_at = model::told_time(in["shutdown-lock"].as_llong());
  const auto first = facts_.events.next().value;
  for (auto entry = element.first_child(); entry; entry = entry.next_sibling()) facts_.events.add(read_event(entry));
  record.events = {first, facts_.events.next().value - first};
  if (record.events.count > 1) std::stable_sort(facts_.events.begin() + first, facts_.events.end(), happened_before);
  return record;
}

/// Reads the node attributes `fail-count-RESOURCE#OPERATION_INTERVAL` and the matching `last-failure-...` attributes.
void Histories::read_fail_counts() {
  constexpr std::string_view count_prefix = "fail-count-", time_prefix = "last-failure-";
  for (const auto node : facts_.nodes.indexes()) {
    const auto& attributes = facts_.nodes[node].attributes;
    for (const auto& [name, value] : attributes) {
      if (!name.starts_with(count_prefix)) continue;
      const auto rest = name.substr(count_prefix.size());
      const auto hash = rest.find('#');
      const auto id = rest.substr(0, hash);
      FailCount count;
      count.node = node;
      count.attribute = name;
      count.count = model::parse_score(value).value_or(Score(0));
      if (hash != std::string_view::npos) {
        const auto operation = rest.substr(hash + 1);
        const auto line = operation.rfind('_');
        count.operation = operation.substr(0, line);
        if (line != std::string_view::npos)
          count.interval = Milliseconds(number_of<std::int64_t>(operation.substr(line + 1)));
      }
      const auto time = value_of(attributes, std::string(time_prefix) + std::string(rest));
      count.last = model::told_time(time ? number_of<std::int64_t>(*time) : 0);
      const auto parts = split_copy(id);
      const auto known = [&](std::string_view name_of) {
        return in_.resources.contains(name_of) || in_.parts.contains(name_of);
      };
      // A fail count without a history does not create an orphan.
      if (!known(id) && !(parts && known(parts->first)) && !orphans_.contains(id)) continue;
      const auto named = find(id, node, {});
      count.resource = named.resource;
      count.copy = named.copy;
      facts_.fail_counts.push_back(count);
    }
  }
  std::stable_sort(facts_.fail_counts.begin(), facts_.fail_counts.end(), [](const FailCount& a, const FailCount& b) {
    return std::tuple(a.resource, a.node, a.copy) < std::tuple(b.resource, b.node, b.copy);
  });
  expire_fail_counts();
}

/// Marks all fail counts of a resource on a node as expired once the newest failure there is older than
/// failure-timeout. They never expire if any operation of the resource has on-fail=block.
void Histories::expire_fail_counts() {
  auto& counts = facts_.fail_counts;
  for (auto first = counts.begin(); first != counts.end();) {
    const auto next = std::find_if(first, counts.end(), [&](const FailCount& c) {
      return c.resource != first->resource || c.node != first->node;
    });
    const auto& resource = facts_.resources[first->resource];
    const auto timeout = resource.options.failure_timeout;
    const bool blocks = std::any_of(resource.operations.begin(), resource.operations.end(),
                                    [&](OperationIndex o) { return facts_.operations[o].blocks; });
    WallTime newest;
    for (auto c = first; c != next; ++c) newest = std::max(newest, c->last);
    const WallTime end{newest.seconds + timeout.count() / 1000};
    if (timeout > Milliseconds(0) && !blocks) {
      if (end <= facts_.now)
        for (auto c = first; c != next; ++c) c->expired = true;
      else
        in_.sets.may_change_at(end);
    }
    first = next;
  }
}

// ---- instances

/// Creates `count` instances of a primitive. Unique instances numbered `wanted` or higher are surplus.
void Histories::add_instances(ResourceIndex primitive, std::uint32_t count, std::uint32_t wanted) {
  auto& resource = facts_.resources[primitive];
  resource.instances = {facts_.instances.next().value, count};
  const bool copied = copied_by(facts_, primitive).has_value();
  for (std::uint32_t copy = 0; copy < count; ++copy) {
    Instance instance;
    instance.resource = primitive;
    instance.copy = copy;
    instance.name = copied && resource.part != Part::address && resource.part != Part::container &&
                            resource.part != Part::connection
                        ? in_.keep(fmt::format("{}:{}", resource.id, copy))
                        : resource.id;
    instance.history_name = resource.copies.unique ? instance.name : resource.id;
    instance.surplus = resource.orphan || (copy >= wanted && resource.copies.unique);
    facts_.instances.add(std::move(instance));
  }
}

/// Creates the instances of all primitives in a clone or bundle, and assigns the records to them.
///
/// Unique clones and bundles take the instance number from the history. An anonymous clone numbers the nodes on which
/// it is active in the order of the status section. The members of a cloned group get the same number on one node.
void Histories::make_copies(ResourceIndex top) {
  const auto copies = facts_.resources[top].copies;
  const auto primitives = primitives_of(facts_, top);
  const bool by_number = copies.unique || facts_.resources[top].kind == ResourceKind::bundle;
  std::map<NodeIndex, std::uint32_t> copy_at;  // The instance number on each node, for an anonymous clone.
  std::uint32_t extra = 0;
  std::vector<std::pair<RecordIndex, std::uint32_t>> owners;
  if (!by_number)
    for (const auto p : primitives)
      for (const auto r : facts_.resources[p].records)
        if (is_active(facts_.records[r])) copy_at.emplace(facts_.records[r].node, 0);
  std::uint32_t count = 0;
  for (const auto node : in_.status_order)
    if (const auto at = copy_at.find(node); at != copy_at.end()) at->second = count++;
  std::set<std::pair<ResourceIndex, std::uint32_t>> taken;
  for (const auto p : primitives)
    for (const auto r : facts_.resources[p].records) {
      const auto& record = facts_.records[r];
      std::uint32_t copy = copies_[r.value].value_or(0);
      if (!by_number) {
        if (!is_active(record)) continue;
        copy = copy_at.at(record.node);
        // A second active history on one node, such as `A:1` beside `A`, needs an instance of its own.
        if (!taken.emplace(p, copy).second) copy = static_cast<std::uint32_t>(copy_at.size()) + extra++;
      }
      owners.emplace_back(r, copy);
      count = std::max(count, copy + 1);
    }
  const auto nodes = static_cast<std::uint32_t>(facts_.nodes.size());
  const auto wanted = std::min(copies.max, by_number ? most_instances : nodes);
  for (const auto p : primitives) add_instances(p, std::max(count, wanted), wanted);
  for (const auto& [r, copy] : owners) {
    auto& record = facts_.records[r];
    record.instance = facts_.resources[record.resource].instances[copy];
  }
}

/// Creates all instances, and links each remote, guest and bundle node to its connection and container.
void Histories::make_instances() {
  for (const auto r : facts_.resources.indexes()) {
    const auto& resource = facts_.resources[r];
    if (resource.parent) continue;
    if (resource.kind == ResourceKind::clone || resource.kind == ResourceKind::bundle) {
      make_copies(r);
      continue;
    }
    for (const auto p : primitives_of(facts_, r)) {
      add_instances(p, 1, 1);
      for (const auto record : facts_.resources[p].records)
        facts_.records[record].instance = facts_.resources[p].instances[0];
    }
  }
  // Implicit resources have generated names, such as `httpd-bundle-docker-0`.
  for (const auto& [name, named] : in_.parts) {
    auto& instance = facts_.instances[facts_.resources[named.resource].instances[named.copy.value_or(0)]];
    instance.name = instance.history_name = name;
  }
  for (const auto r : facts_.records.indexes()) {
    const auto& record = facts_.records[r];
    if (record.instance && is_active(record)) facts_.instances[*record.instance].active.push_back(r);
  }
  find_migrations(facts_);
  for (const auto i : facts_.instances.indexes()) {
    auto& instance = facts_.instances[i];
    const auto& resource = facts_.resources[instance.resource];
    if (!resource.is_connection()) continue;
    const auto node = in_.nodes.find(instance.name);
    if (node == in_.nodes.end()) continue;
    instance.makes = node->second;
    facts_.nodes[node->second].connection = i;
    // The virtual machine of an orphaned guest connection can be an orphan too.
    if (const auto around = orphans_.find(resource.options.container); resource.orphan && around != orphans_.end())
      facts_.nodes[node->second].container = facts_.resources[around->second].instances[0];
  }
  for (const auto r : facts_.resources.indexes()) {
    const auto& resource = facts_.resources[r];
    if (resource.part != Part::container && resource.options.remote_node.empty()) continue;
    for (const auto i : resource.instances) {
      const auto name = resource.part == Part::container
                            ? std::string_view(in_.keep(fmt::format("{}-{}", facts_.resources[*resource.parent].id,
                                                                    facts_.instances[i].copy)))
                            : resource.options.remote_node;
      if (const auto node = in_.nodes.find(name);
          node != in_.nodes.end() && facts_.nodes[node->second].kind != NodeKind::member)
        facts_.nodes[node->second].container = i;
    }
  }
}

/// Applies shutdown-lock. Clone instances, bundle replicas, fence devices and connections get no new locks.
void Histories::read_locks() {
  if (!facts_.options.is_on("shutdown-lock")) return;
  const auto limit = facts_.options.duration("shutdown-lock-limit");
  // A resource that is active on a node that is shutting down cleanly is locked to that node.
  for (auto& instance : facts_.instances) {
    const auto& resource = facts_.resources[instance.resource];
    if (copied_by(facts_, instance.resource) || resource.is_fence_device() || resource.is_connection() ||
        instance.active.size() != 1)
      continue;
    const auto& node = facts_.nodes[facts_.records[instance.active.front()].node];
    if (node.shutdown && !node.unclean) instance.lock = facts_.records[instance.active.front()].node;
  }
  // A lock in the history applies while the resource is stopped, until shutdown-lock-limit has passed.
  for (const auto& record : facts_.records) {
    if (record.locked_at.seconds <= 0 || !record.instance || !facts_.instances[*record.instance].active.empty())
      continue;
    if (limit > Milliseconds(0)) {
      const WallTime end{record.locked_at.seconds + limit.count() / 1000};
      if (end <= facts_.now) continue;
      in_.sets.may_change_at(end);
    }
    facts_.instances[*record.instance].lock = record.node;
  }
}

}  // namespace

void read_histories(Reading& in) { Histories(in).read(); }

}  // namespace relevo::scheduler

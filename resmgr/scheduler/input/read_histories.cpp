// Reads operation histories, fail counts and shutdown locks from the status section, and creates the instances that
// they belong to. op_history.cpp interprets the history entries.
#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <tuple>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/history/parsed_entry.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/input/op_history.hpp"
#include "resmgr/scheduler/input/read_context.hpp"

namespace relevo::scheduler {
namespace {

/// Parses the number at the start of the text. Returns 0 if there is none.
template <class Number>
Number number_of(std::string_view text) {
  Number value{};
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

/// Splits an instance name such as `A:3` into the resource ID and the instance number.
/// Returns nothing if the name does not end in a valid instance number.
std::optional<std::pair<std::string_view, std::uint32_t>> split_instance_name(std::string_view name) {
  const auto [id, number] = model::parse_instance_name(name);
  if (!number || *number >= max_instances) return std::nullopt;
  return std::pair(id, *number);
}

/// A parsed `lrm_resource` element and the instance number that its name specifies.
struct ParsedHistory {
  std::optional<std::uint32_t> number{};
  ResourceHistory history{};
};

/// Builds the tables of records, events, fail counts and instances.
class HistoryReader {
 public:
  explicit HistoryReader(ReadContext& in) : in_(in), cluster_(in.cluster) {}

  void read() {
    // There is roughly one probe per resource and node.
    cluster_.entries.reserve((cluster_.nodes.size() + 2) * cluster_.resources.size());
    for (const auto node : cluster_.nodes.indexes()) find_histories(node);
    build_history_table();
    read_fail_counts();
    // Instances are created after the roles are known, because an anonymous clone numbers its active instances first.
    for (const auto r : cluster_.histories.indexes()) replay_history(cluster_, r);
    recheck_when_failures_expire();
    discard_disconnected_state(cluster_);
    complete_migrations(cluster_);
    find_interrupted_migrations(cluster_);
    limit_bans_of_probes(cluster_);
    make_instances();
    apply_histories_to_nodes(cluster_);
    read_locks();
  }

 private:
  ResourceRef find(std::string_view name, NodeIndex node, const pugi::xml_node& element);
  ResourceRef orphan(std::string_view name, const pugi::xml_node& element);
  void find_histories(NodeIndex node);
  void build_history_table();
  ResourceHistory read_history(ResourceIndex resource, NodeIndex node, const pugi::xml_node& element);
  void read_fail_counts();
  void expire_fail_counts();
  void recheck_when_failures_expire();
  void make_instances();
  void make_clone_instances(ResourceIndex top);
  void add_instances(ResourceIndex primitive, std::uint32_t count, std::uint32_t wanted);
  void read_locks();
  [[nodiscard]] static bool is_active(const ResourceHistory& history) {
    return relevo::scheduler::is_active(history.role) || history.pending == AgentTask::start;
  }

  ReadContext& in_;
  ClusterState& cluster_;
  std::vector<std::vector<ParsedHistory>> histories_;  ///< By ResourceIndex.
  std::vector<std::optional<std::uint32_t>> numbers_;  ///< Instance numbers by HistoryIndex.
  std::unordered_map<std::string_view, ResourceIndex> orphans_;
};

/// Returns the orphan with this name, and creates it from its history on first use.
/// With stop-orphan-resources=false, an orphan is unmanaged and therefore keeps running.
ResourceRef HistoryReader::orphan(std::string_view name, const pugi::xml_node& element) {
  if (const auto found = orphans_.find(name); found != orphans_.end()) return {found->second, std::nullopt};
  Resource row;
  row.id = name;
  row.orphan = true;
  row.agent_class = xml::attribute_or(element, "class");
  row.provider = xml::attribute_or(element, "provider");
  row.type = xml::attribute_or(element, "type");
  row.options = in_.default_options;
  row.options.container = xml::attribute_or(element, "container");
  row.options.maintenance = cluster_.options.maintenance;
  row.options.managed = !row.options.maintenance && cluster_.options.stop_orphans;
  row.options.requires_ = cluster_.options.fencing && !row.is_fence_device() ? Requires::fencing : Requires::quorum;
  const auto at = cluster_.resources.add(std::move(row));
  orphans_.emplace(name, at);
  return {at, std::nullopt};
}

/// Returns the resource that a name in the status section refers to. A name that matches nothing becomes an orphan.
ResourceRef HistoryReader::find(std::string_view name, NodeIndex node, const pugi::xml_node& element) {
  const auto as_configured = [&](std::string_view id,
                                 std::optional<std::uint32_t> number) -> std::optional<ResourceRef> {
    const auto found = in_.resources.find(id);
    if (found == in_.resources.end() || cluster_.resources[found->second].kind != ResourceKind::primitive)
      return std::nullopt;
    const auto& resource = cluster_.resources[found->second];
    const bool is_cloned = enclosing_clone(cluster_, found->second).has_value();
    // A unique instance must have a number, and a primitive that is not cloned must not. An anonymous clone accepts
    // both forms. A mismatch means that the history is from an earlier configuration.
    if (resource.clone.unique != number.has_value() && (resource.clone.unique || !is_cloned)) return std::nullopt;
    if (resource.part == BundlePart::content) {  // The bundle node identifies the replica.
      const auto here = in_.parts.find(cluster_.nodes[node].name);
      return ResourceRef{found->second, here == in_.parts.end() ? number : here->second.number};
    }
    return ResourceRef{found->second, resource.clone.unique ? number : std::nullopt};
  };
  if (const auto part = in_.parts.find(name); part != in_.parts.end()) return part->second;
  if (const auto exact = as_configured(name, std::nullopt)) return *exact;
  if (const auto parts = split_instance_name(name))
    if (const auto number = as_configured(parts->first, parts->second)) return *number;
  return orphan(name, element);
}

/// Reads all `lrm_resource` elements of a node. One without entries and without a shutdown lock is skipped.
void HistoryReader::find_histories(NodeIndex node) {
  // Element names are not checked: the list contains only resources, and a resource contains only operations.
  const auto list = op_history::NodeHistory(in_.states[node.value]).resource_list();
  for (auto element = list.first_child(); element; element = element.next_sibling()) {
    const std::string_view name = element.attribute("id").value();
    const bool has_content = element.first_child() || element.attribute("shutdown-lock").as_llong() != 0;
    if (name.empty() || !has_content) continue;
    const auto ref = find(name, node, element);
    if (histories_.size() <= ref.resource.value) histories_.resize(cluster_.resources.size());
    auto& found = histories_[ref.resource.value];
    if (found.empty()) found.reserve(cluster_.nodes.size());  // Most resources have been probed on every node.
    found.push_back({ref.number, read_history(ref.resource, node, element)});
  }
}

/// Fills the table of records. Those of one resource are consecutive, sorted by node and then by instance number.
void HistoryReader::build_history_table() {
  histories_.resize(cluster_.resources.size());
  std::size_t count = 0;
  for (const auto& found : histories_) count += found.size();
  cluster_.histories.reserve(count);
  numbers_.reserve(count);
  for (const auto r : cluster_.resources.indexes()) {
    auto& found = histories_[r.value];
    const auto by_node = [](const ParsedHistory& a, const ParsedHistory& b) {
      return std::tie(a.history.node, a.number) < std::tie(b.history.node, b.number);
    };
    if (!std::is_sorted(found.begin(), found.end(), by_node)) std::stable_sort(found.begin(), found.end(), by_node);
    const auto first = cluster_.histories.next().value;
    for (const auto& parsed : found) {
      cluster_.histories.add(parsed.history);
      numbers_.push_back(parsed.number);
    }
    cluster_.resources[r].histories = {first, cluster_.histories.next().value - first};
  }
}

/// Parses one `lrm_resource` element. Elements are parsed in document order, because random access to a large status
/// section is slow.
ResourceHistory HistoryReader::read_history(ResourceIndex of, NodeIndex node, const pugi::xml_node& element) {
  const auto& resource = cluster_.resources[of];
  ResourceHistory history;
  history.resource = of;
  history.node = node;
  const auto parsed = op_history::parse_resource(element);
  const auto differs = [](std::string_view recorded, std::string_view configured) {
    return !recorded.empty() && recorded != configured;
  };
  history.name = parsed.id;
  history.agent_changed = differs(parsed.type, resource.type) || differs(parsed.agent_class, resource.agent_class) ||
                          differs(parsed.provider, resource.provider);
  history.locked_at = parsed.locked_at;
  const auto first = cluster_.entries.next().value;
  for (auto entry = element.first_child(); entry; entry = entry.next_sibling())
    cluster_.entries.add(read_history_entry(entry));
  history.entries = {first, cluster_.entries.next().value - first};
  if (history.entries.count > 1)
    std::stable_sort(cluster_.entries.begin() + first, cluster_.entries.end(), op_history::happened_before);
  return history;
}

/// Reads the node attributes `fail-count-RESOURCE#OPERATION_INTERVAL` and the matching `last-failure-...` attributes.
void HistoryReader::read_fail_counts() {
  constexpr std::string_view count_prefix = "fail-count-", time_prefix = "last-failure-";
  for (const auto node : cluster_.nodes.indexes()) {
    const auto& attributes = cluster_.nodes[node].attributes;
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
        const auto underscore = operation.rfind('_');
        count.operation = operation.substr(0, underscore);
        if (underscore != std::string_view::npos)
          count.interval = Milliseconds(number_of<std::int64_t>(operation.substr(underscore + 1)));
      }
      const auto time = value_of(attributes, std::string(time_prefix) + std::string(rest));
      count.last = model::clamp_timestamp(time ? number_of<std::int64_t>(*time) : 0);
      const auto parts = split_instance_name(id);
      const auto known = [&](std::string_view candidate) {
        return in_.resources.contains(candidate) || in_.parts.contains(candidate);
      };
      // A fail count without a history does not create an orphan.
      if (!known(id) && !(parts && known(parts->first)) && !orphans_.contains(id)) continue;
      const auto ref = find(id, node, {});
      count.resource = ref.resource;
      count.number = ref.number;
      cluster_.fail_counts.push_back(count);
    }
  }
  std::stable_sort(cluster_.fail_counts.begin(), cluster_.fail_counts.end(),
                   [](const FailCount& a, const FailCount& b) {
                     return std::tuple(a.resource, a.node, a.number) < std::tuple(b.resource, b.node, b.number);
                   });
  expire_fail_counts();
}

/// Marks all fail counts of a resource on a node as expired once the newest failure there is older than
/// failure-timeout. They never expire if any operation of the resource has on-fail=block.
void HistoryReader::expire_fail_counts() {
  auto& counts = cluster_.fail_counts;
  for (auto first = counts.begin(); first != counts.end();) {
    const auto next = std::find_if(first, counts.end(), [&](const FailCount& c) {
      return c.resource != first->resource || c.node != first->node;
    });
    const auto& resource = cluster_.resources[first->resource];
    const auto timeout = resource.options.failure_timeout;
    const bool blocks = std::any_of(resource.operations.begin(), resource.operations.end(),
                                    [&](OperationIndex o) { return cluster_.operations[o].blocks; });
    WallTime newest;
    for (auto c = first; c != next; ++c) newest = std::max(newest, c->last);
    const WallTime end{newest.seconds + timeout.count() / 1000};
    if (timeout > Milliseconds(0) && !blocks) {
      if (end <= cluster_.now)
        for (auto c = first; c != next; ++c) c->expired = true;
      else
        in_.sets.may_change_at(end);
    }
    first = next;
  }
}

/// A failed probe has no fail count, and neither has an operation that failed while its node was disconnected.
void HistoryReader::recheck_when_failures_expire() {
  for (const ResourceHistory& history : cluster_.histories)
    if (history.next_expiry) in_.sets.may_change_at(*history.next_expiry);
}

// ---- instances

/// Creates `count` instances of a primitive. Unique instances numbered `wanted` or higher are surplus.
void HistoryReader::add_instances(ResourceIndex primitive, std::uint32_t count, std::uint32_t wanted) {
  auto& resource = cluster_.resources[primitive];
  resource.instances = {cluster_.instances.next().value, count};
  const bool is_cloned = enclosing_clone(cluster_, primitive).has_value();
  for (std::uint32_t number = 0; number < count; ++number) {
    Instance instance;
    instance.resource = primitive;
    instance.number = number;
    instance.name = is_cloned && resource.part != BundlePart::address && resource.part != BundlePart::container &&
                            resource.part != BundlePart::connection
                        ? in_.store_string(model::format_instance_name(resource.id, number))
                        : resource.id;
    instance.history_name = resource.clone.unique ? instance.name : resource.id;
    instance.surplus = resource.orphan || (number >= wanted && resource.clone.unique);
    cluster_.instances.add(std::move(instance));
  }
}

/// Creates the instances of all primitives in a clone or bundle, and assigns the records to them.
///
/// Unique clones and bundles take the instance number from the history. An anonymous clone numbers the nodes on which
/// it is active in the order of the status section. The members of a cloned group get the same number on one node.
void HistoryReader::make_clone_instances(ResourceIndex top) {
  const auto clone = cluster_.resources[top].clone;
  const auto primitives = primitives_of(cluster_, top);
  const bool by_number = clone.unique || cluster_.resources[top].kind == ResourceKind::bundle;
  std::map<NodeIndex, std::uint32_t> number_at;  // The instance number on each node, for an anonymous clone.
  std::uint32_t extra = 0;
  std::vector<std::pair<HistoryIndex, std::uint32_t>> owners;
  if (!by_number)
    for (const auto p : primitives)
      for (const auto r : cluster_.resources[p].histories)
        if (is_active(cluster_.histories[r])) number_at.emplace(cluster_.histories[r].node, 0);
  std::uint32_t count = 0;
  for (const auto node : in_.status_order)
    if (const auto at = number_at.find(node); at != number_at.end()) at->second = count++;
  std::set<std::pair<ResourceIndex, std::uint32_t>> taken;
  for (const auto p : primitives)
    for (const auto r : cluster_.resources[p].histories) {
      const auto& history = cluster_.histories[r];
      std::uint32_t number = numbers_[r.value].value_or(0);
      if (!by_number) {
        if (!is_active(history)) continue;
        number = number_at.at(history.node);
        // A second active history on one node, such as `A:1` beside `A`, needs an instance of its own.
        if (!taken.emplace(p, number).second) number = static_cast<std::uint32_t>(number_at.size()) + extra++;
      }
      owners.emplace_back(r, number);
      count = std::max(count, number + 1);
    }
  const auto nodes = static_cast<std::uint32_t>(cluster_.nodes.size());
  const auto wanted = std::min(clone.max, by_number ? max_instances : nodes);
  for (const auto p : primitives) add_instances(p, std::max(count, wanted), wanted);
  for (const auto& [r, number] : owners) {
    auto& history = cluster_.histories[r];
    history.instance = cluster_.resources[history.resource].instances[number];
  }
}

/// Creates all instances, and links each remote, guest and bundle node to its connection and container.
void HistoryReader::make_instances() {
  for (const auto r : cluster_.resources.indexes()) {
    const auto& resource = cluster_.resources[r];
    if (resource.parent) continue;
    if (resource.kind == ResourceKind::clone || resource.kind == ResourceKind::bundle) {
      make_clone_instances(r);
      continue;
    }
    for (const auto p : primitives_of(cluster_, r)) {
      add_instances(p, 1, 1);
      for (const auto history : cluster_.resources[p].histories)
        cluster_.histories[history].instance = cluster_.resources[p].instances[0];
    }
  }
  // Implicit resources have generated names, such as `httpd-bundle-docker-0`.
  for (const auto& [name, ref] : in_.parts) {
    auto& instance = cluster_.instances[cluster_.resources[ref.resource].instances[ref.number.value_or(0)]];
    instance.name = instance.history_name = name;
  }
  for (const auto r : cluster_.histories.indexes()) {
    const auto& history = cluster_.histories[r];
    if (history.instance && is_active(history)) cluster_.instances[*history.instance].active.push_back(r);
  }
  find_migrations(cluster_);
  find_incumbents(cluster_);
  for (const auto i : cluster_.instances.indexes()) {
    auto& instance = cluster_.instances[i];
    const auto& resource = cluster_.resources[instance.resource];
    if (!resource.is_connection()) continue;
    const auto node = in_.nodes.find(instance.name);
    if (node == in_.nodes.end()) continue;
    instance.remote_node = node->second;
    cluster_.nodes[node->second].connection = i;
    // The virtual machine of an orphaned guest connection can be an orphan too.
    if (const auto container = orphans_.find(resource.options.container);
        resource.orphan && container != orphans_.end())
      cluster_.nodes[node->second].container = cluster_.resources[container->second].instances[0];
  }
  for (const auto r : cluster_.resources.indexes()) {
    const auto& resource = cluster_.resources[r];
    if (resource.part != BundlePart::container && resource.options.remote_node.empty()) continue;
    for (const auto i : resource.instances) {
      const auto name = resource.part == BundlePart::container
                            ? std::string_view(in_.store_string(fmt::format(
                                  "{}-{}", cluster_.resources[*resource.parent].id, cluster_.instances[i].number)))
                            : resource.options.remote_node;
      if (const auto node = in_.nodes.find(name);
          node != in_.nodes.end() && cluster_.nodes[node->second].kind != NodeKind::cluster)
        cluster_.nodes[node->second].container = i;
    }
  }
}

/// Returns whether the node has left without a shutdown. Without fencing, such a node is not unclean.
bool has_failed(const ClusterState& cluster, NodeIndex index) {
  const auto& node = cluster.nodes[index];
  if (node.online || node.shutdown || node.kind != NodeKind::cluster) return false;
  return cib::read_membership(xml::child(cluster.configuration.parent().child("status"), "node_state", node.id))
      .is_expected;
}

/// Applies shutdown-lock. Clone instances, bundle replicas, fence devices and connections get no new locks.
void HistoryReader::read_locks() {
  if (!cluster_.options.is_on("shutdown-lock")) return;
  const auto limit = cluster_.options.duration("shutdown-lock-limit");
  // A resource that is active on a node that is shutting down cleanly is locked to that node.
  for (auto& instance : cluster_.instances) {
    const auto& resource = cluster_.resources[instance.resource];
    if (enclosing_clone(cluster_, instance.resource) || resource.is_fence_device() || resource.is_connection() ||
        instance.active.size() != 1)
      continue;
    const auto& node = cluster_.nodes[cluster_.histories[instance.active.front()].node];
    if (node.shutdown && !node.unclean) instance.lock = cluster_.histories[instance.active.front()].node;
  }
  // A lock in the history applies while the resource is stopped, until shutdown-lock-limit has passed.
  for (const auto& history : cluster_.histories) {
    if (history.locked_at.seconds <= 0 || !history.instance || !cluster_.instances[*history.instance].active.empty())
      continue;
    // The node has returned and then failed. Nothing says that it will return again.
    if (has_failed(cluster_, history.node)) continue;
    if (limit > Milliseconds(0)) {
      const WallTime end{history.locked_at.seconds + limit.count() / 1000};
      if (end <= cluster_.now) continue;
      in_.sets.may_change_at(end);
    }
    cluster_.instances[*history.instance].lock = history.node;
  }
}

}  // namespace

HistoryEntry read_history_entry(const pugi::xml_node& element) {
  HistoryEntry entry{op_history::parse_entry(element)};
  entry.task = task_of(entry.operation);
  return entry;
}

void read_histories(ReadContext& in) { HistoryReader(in).read(); }

}  // namespace relevo::scheduler

// Implements read_cluster_state(), which calls the readers for each part of the CIB. Also contains the reader for
// cluster options, the value parsers and the queries on the tables.
#include "resmgr/scheduler/input/cluster_state.hpp"

#include <algorithm>
#include <charconv>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/scheduler.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/scheduler/input/read_context.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::scheduler {
namespace {

/// Maps the value of an enumerated option to its enumerator. `values` must list every value that the option's
/// definition in `model::cluster_options()` allows.
template <class Value, std::size_t n>
Value parse_enum(std::string_view word, const std::pair<std::string_view, Value> (&values)[n]) {
  const auto found = std::find_if(std::begin(values), std::end(values), [&](const auto& m) { return m.first == word; });
  RELEVO_ASSERT(found != std::end(values), "the scheduler does not know '{}'", word);
  return found->second;
}

/// Returns true if `validate-with` names schema pacemaker-4.0 or later, which Pacemaker 3 introduced.
bool has_pacemaker_3_schema(const pugi::xml_node& root) {
  constexpr std::string_view prefix = "pacemaker-";
  const std::string_view schema = xml::attribute_or(root, "validate-with");
  if (!schema.starts_with(prefix)) return false;
  const std::string_view version = schema.substr(prefix.size());
  return parse_uint(version.substr(0, version.find('.'))).value_or(0) >= 4;
}

}  // namespace

std::optional<std::string_view> ClusterOptions::configured(std::string_view name) const {
  return model::configured_value(name, [&](std::string_view exact) { return value_of(attributes, exact); });
}
std::string_view ClusterOptions::text(std::string_view name) const { return model::text_of(name, configured(name)); }
bool ClusterOptions::is_on(std::string_view name) const { return model::bool_of(name, configured(name)); }
Score ClusterOptions::score(std::string_view name) const { return model::score_of(name, configured(name)); }
Milliseconds ClusterOptions::duration(std::string_view name) const {
  return model::duration_of(name, configured(name));
}

void read_options(ReadContext& in) {
  auto& options = in.cluster.options;
  in.sets.collect({in.configuration.child("crm_config")}, "cluster_property_set", {}, options.attributes);
  for (const auto& [name, value] : options.attributes)
    if (const auto* option = model::find_option(model::cluster_options(), name))
      if (const auto ok = model::check_configured(*option, value); !ok) in.warn(ok.error().reason);
  options.fencing = options.is_on("stonith-enabled");
  options.pacemaker_3 = has_pacemaker_3_schema(in.root);
  // Pacemaker 3 changed some defaults. A CIB with its schema gets the new ones.
  const auto is_on_by_schema = [&](std::string_view name, bool default_in_pacemaker_3) {
    return options.pacemaker_3 && !options.configured(name) ? default_in_pacemaker_3 : options.is_on(name);
  };
  options.concurrent_fencing = is_on_by_schema("concurrent-fencing", true);
  options.fence_remote_without_quorum = is_on_by_schema("fence-remote-without-quorum", false);
  options.symmetric = options.is_on("symmetric-cluster");
  options.maintenance = options.is_on("maintenance-mode");
  options.stop_all = options.is_on("stop-all-resources");
  options.stop_orphans = options.is_on("stop-orphan-resources");
  options.startup_probes = options.is_on("enable-startup-probes");
  options.no_quorum = parse_enum<QuorumPolicy>(options.text("no-quorum-policy"), {{"stop", QuorumPolicy::stop},
                                                                                  {"freeze", QuorumPolicy::freeze},
                                                                                  {"ignore", QuorumPolicy::ignore},
                                                                                  {"demote", QuorumPolicy::demote},
                                                                                  {"fence", QuorumPolicy::fence},
                                                                                  {"suicide", QuorumPolicy::fence}});
  options.strategy = parse_enum<Strategy>(options.text("placement-strategy"), {{"default", Strategy::plain},
                                                                               {"utilization", Strategy::utilization},
                                                                               {"balanced", Strategy::balanced},
                                                                               {"minimal", Strategy::minimal}});
  options.health = parse_enum<Health>(options.text("node-health-strategy"), {{"none", Health::none},
                                                                             {"migrate-on-red", Health::migrate_on_red},
                                                                             {"only-green", Health::only_green},
                                                                             {"progressive", Health::progressive},
                                                                             {"custom", Health::custom}});
  in.cluster.quorum = parse_bool(xml::attribute_or(in.root, "have-quorum", "0")).value_or(false);
  in.cluster.had_quorum = parse_bool(xml::attribute_or(in.root, "no-quorum-panic", "0")).value_or(false);
}

ClusterState read_cluster_state(const cib::Document& document, WallTime now, std::chrono::seconds utc_offset) {
  ClusterState cluster;
  cluster.now = now;
  cluster.utc_offset = utc_offset;
  cluster.configuration = document.configuration();
  AttributeSets sets(cluster.configuration, now, utc_offset, &cluster.notes);
  ReadContext in{cluster, sets, document.root(), cluster.configuration, document.section("status")};
  // The order matters. Resources define remote, guest and bundle nodes. The number of nodes is the default of
  // clone-max, which determines the instances that histories are assigned to.
  read_options(in);
  read_resources(in);
  read_nodes(in);
  apply_clone_defaults(in);
  read_histories(in);
  generate_bundle_parameters(in);
  read_constraints(in);
  cluster.changes_at = sets.changes_at();
  return cluster;
}

// ---- value parsers

namespace {

std::optional<bool> parse_as(std::string_view text, bool /*type*/) { return parse_bool(text); }
std::optional<Score> parse_as(std::string_view text, Score /*type*/) { return model::parse_score(text); }
std::optional<Milliseconds> parse_as(std::string_view text, Milliseconds /*type*/) { return parse_duration(text); }
std::optional<std::uint32_t> parse_as(std::string_view text, std::uint32_t /*type*/) {
  const auto number = model::parse_score(text);
  return number ? std::optional(static_cast<std::uint32_t>(std::max(0, number->value))) : std::nullopt;
}

}  // namespace

template <class Value>
void read_value(ReadContext& in, const std::vector<Attribute>& from, std::string_view name, Value& into,
                std::string_view element_id) {
  const auto text = value_of(from, name);
  const auto value = text ? parse_as(*text, into) : std::optional(into);
  if (!value) in.warn(msg::scheduler::invalid_option(element_id, name, *text));
  into = value.value_or(into);
}
template void read_value(ReadContext&, const std::vector<Attribute>&, std::string_view, bool&, std::string_view);
template void read_value(ReadContext&, const std::vector<Attribute>&, std::string_view, Score&, std::string_view);
template void read_value(ReadContext&, const std::vector<Attribute>&, std::string_view, Milliseconds&,
                         std::string_view);
template void read_value(ReadContext&, const std::vector<Attribute>&, std::string_view, std::uint32_t&,
                         std::string_view);

std::optional<Role> parse_role(std::string_view text) {
  if (equals_ignoring_case(text, "Started")) return Role::started;
  if (equals_ignoring_case(text, "Stopped")) return Role::stopped;
  if (equals_ignoring_case(text, "Promoted") || equals_ignoring_case(text, "Master")) return Role::promoted;
  if (equals_ignoring_case(text, "Unpromoted") || equals_ignoring_case(text, "Slave")) return Role::unpromoted;
  return std::nullopt;
}

AgentTask task_of(std::string_view operation) {
  static constexpr std::pair<std::string_view, AgentTask> words[] = {
      {"monitor", AgentTask::monitor}, {"asyncmon", AgentTask::monitor},      {"start", AgentTask::start},
      {"stop", AgentTask::stop},       {"promote", AgentTask::promote},       {"demote", AgentTask::demote},
      {"notify", AgentTask::notify},   {"migrate_to", AgentTask::migrate_to}, {"migrate_from", AgentTask::migrate_from},
      {"reload", AgentTask::reload},   {"reload-agent", AgentTask::reload}};
  for (const auto& [word, task] : words)
    if (operation == word) return task;
  return AgentTask::other;
}

std::vector<std::pair<std::string_view, int>> read_utilization(ReadContext& in,
                                                               std::initializer_list<pugi::xml_node> owners,
                                                               const RuleContext& context) {
  std::vector<Attribute> pairs;
  in.sets.collect(owners, "utilization", context, pairs);
  std::vector<std::pair<std::string_view, int>> result;
  for (const auto& [name, value] : pairs) {
    const auto text = trim(value);
    int number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    result.emplace_back(name, number);
  }
  std::sort(result.begin(), result.end());
  return result;
}

// ---- queries

ResourceIndex top_of(const ClusterState& cluster, ResourceIndex resource) {
  while (const auto parent = cluster.resources[resource].parent) resource = *parent;
  return resource;
}

bool is_managed(const ClusterState& cluster, InstanceIndex instance) {
  const auto& row = cluster.instances[instance];
  if (!cluster.resources[row.resource].options.managed) return false;
  return std::none_of(row.active.begin(), row.active.end(),
                      [&](HistoryIndex r) { return cluster.nodes[cluster.histories[r].node].maintenance; });
}

std::optional<ResourceIndex> enclosing_clone(const ClusterState& cluster, ResourceIndex resource) {
  const auto top = top_of(cluster, resource);
  const auto kind = cluster.resources[top].kind;
  return kind == ResourceKind::clone || kind == ResourceKind::bundle ? std::optional(top) : std::nullopt;
}

std::vector<ResourceIndex> primitives_of(const ClusterState& cluster, ResourceIndex resource) {
  std::vector<ResourceIndex> found;
  if (cluster.resources[resource].kind == ResourceKind::primitive) return {resource};
  for (const auto child : cluster.resources[resource].children)
    for (const auto inner : primitives_of(cluster, child)) found.push_back(inner);
  return found;
}

const ResourceHistory* history_at(const ClusterState& cluster, InstanceIndex instance, NodeIndex node) {
  const auto& histories = cluster.resources[cluster.instances[instance].resource].histories;
  const auto first = cluster.histories.begin() + histories.first, end = first + histories.count;
  const ResourceHistory* shared = nullptr;
  for (auto at = std::lower_bound(first, end, node, [](const ResourceHistory& r, NodeIndex n) { return r.node < n; });
       at != end && at->node == node; ++at) {
    if (at->instance == instance) return &*at;
    if (!cluster.resources[at->resource].clone.unique && !shared) shared = &*at;
  }
  return shared;
}

std::optional<NodeIndex> find_node(const ClusterState& cluster, std::string_view name) {
  for (const auto n : cluster.nodes.indexes())
    if (equals_ignoring_case(cluster.nodes[n].name, name)) return n;
  return std::nullopt;
}

std::optional<ResourceIndex> find_resource(const ClusterState& cluster, std::string_view id) {
  for (const auto r : cluster.resources.indexes())
    if (cluster.resources[r].id == id) return r;
  return std::nullopt;
}

namespace {

std::vector<Attribute> sorted(std::vector<Attribute> attributes) {
  std::sort(attributes.begin(), attributes.end(),
            [](const Attribute& a, const Attribute& b) { return a.name < b.name; });
  return attributes;
}

/// Returns the name of the node on which the container of a connection is active, or that of `node` if it is stopped.
std::string_view host_of(const ClusterState& cluster, InstanceIndex connection, NodeIndex node) {
  const auto remote_node = cluster.instances[connection].remote_node;
  const auto container = remote_node ? cluster.nodes[*remote_node].container : std::nullopt;
  const bool runs = container && !cluster.instances[*container].active.empty();
  return cluster.nodes[runs ? cluster.histories[cluster.instances[*container].active.front()].node : node].name;
}

/// Appends the instance attributes that `into` does not have yet. The resource takes precedence over its parents.
void add_parameters(const ClusterState& cluster, InstanceIndex instance, NodeIndex node, std::vector<Attribute>& into) {
  const auto& row = cluster.instances[instance];
  const auto& resource = cluster.resources[row.resource];
  AttributeSets sets(cluster);
  RuleContext context;
  context.node = &cluster.nodes[node];
  // The implicit parts of a bundle do not inherit the bundle's instance attributes.
  for (std::optional at = row.resource; at; at = cluster.resources[*at].parent)
    if (at == row.resource || resource.part == BundlePart::none || resource.part == BundlePart::content)
      sets.collect({cluster.resources[*at].element, cluster.resources[*at].template_element}, "instance_attributes",
                   context, into);
  // The encrypted value enters the digest, so a new secret has the same effect as any other new value.
  into = secrets::with_encrypted_values(resource.element, std::move(into));
  // A generated value of `#uname` is a placeholder for the host of the container.
  for (const auto& a : row.generated_parameters)
    if (!value_of(into, a.name))
      into.push_back(a.value == "#uname" ? Attribute{a.name, host_of(cluster, instance, node)} : a);
}

}  // namespace

std::vector<Attribute> parameters(const ClusterState& cluster, InstanceIndex instance, NodeIndex node) {
  std::vector<Attribute> all;
  add_parameters(cluster, instance, node, all);
  return sorted(std::move(all));
}

std::vector<Attribute> parameters(const ClusterState& cluster, InstanceIndex instance, NodeIndex node,
                                  OperationIndex operation) {
  std::vector<Attribute> all;
  AttributeSets sets(cluster);
  RuleContext context;
  context.node = &cluster.nodes[node];
  sets.collect({cluster.operations[operation].element}, "instance_attributes", context, all);
  add_parameters(cluster, instance, node, all);
  return sorted(std::move(all));
}

std::vector<Attribute> meta_attributes(const ClusterState& cluster, ResourceIndex resource) {
  std::vector<Attribute> all;
  AttributeSets sets(cluster);
  const auto context = rule_context_for(cluster.resources[resource]);
  for (std::optional at = resource; at; at = cluster.resources[*at].parent)
    sets.collect({cluster.resources[*at].element, cluster.resources[*at].template_element}, "meta_attributes", context,
                 all);
  sets.collect({cluster.configuration.child("rsc_defaults")}, "meta_attributes", context, all);
  std::erase_if(all, [](const Attribute& a) { return a.name.starts_with(model::secret_attribute_prefix); });
  return sorted(std::move(all));
}

}  // namespace relevo::scheduler

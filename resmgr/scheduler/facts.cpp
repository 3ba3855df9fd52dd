// Implements read_facts(), which calls the readers for each part of the CIB. Also contains the reader for cluster
// options, the value parsers and the queries on the tables.
#include "resmgr/scheduler/facts.hpp"

#include <algorithm>
#include <charconv>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/scheduler/reading.hpp"

namespace relevo::scheduler {
namespace {

/// Maps the value of an enumerated option to its enumerator. `meanings` must list every value that the option's
/// definition in `model::cluster_options()` allows.
template <class Value, std::size_t n>
Value meaning_of(std::string_view word, const std::pair<std::string_view, Value> (&meanings)[n]) {
  const auto found =
      std::find_if(std::begin(meanings), std::end(meanings), [&](const auto& m) { return m.first == word; });
  RELEVO_ASSERT(found != std::end(meanings), "the scheduler does not know '{}'", word);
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
  return model::configured_value(name, [&](std::string_view exact) { return value_of(written, exact); });
}
std::string_view ClusterOptions::text(std::string_view name) const { return model::text_of(name, configured(name)); }
bool ClusterOptions::is_on(std::string_view name) const { return model::bool_of(name, configured(name)); }
Score ClusterOptions::score(std::string_view name) const { return model::score_of(name, configured(name)); }
Milliseconds ClusterOptions::duration(std::string_view name) const {
  return model::duration_of(name, configured(name));
}

void read_options(Reading& in) {
  auto& options = in.facts.options;
  in.sets.collect({in.configuration.child("crm_config")}, "cluster_property_set", {}, options.written);
  for (const auto& [name, value] : options.written)
    if (const auto* option = model::find_option(model::cluster_options(), name))
      if (const auto ok = model::check_written(*option, value); !ok) in.warn("{}", ok.error().message);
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
  options.no_quorum = meaning_of<QuorumPolicy>(options.text("no-quorum-policy"), {{"stop", QuorumPolicy::stop},
                                                                                  {"freeze", QuorumPolicy::freeze},
                                                                                  {"ignore", QuorumPolicy::ignore},
                                                                                  {"demote", QuorumPolicy::demote},
                                                                                  {"fence", QuorumPolicy::fence},
                                                                                  {"suicide", QuorumPolicy::fence}});
  options.strategy = meaning_of<Strategy>(options.text("placement-strategy"), {{"default", Strategy::plain},
                                                                               {"utilization", Strategy::utilization},
                                                                               {"balanced", Strategy::balanced},
                                                                               {"minimal", Strategy::minimal}});
  options.health = meaning_of<Health>(options.text("node-health-strategy"), {{"none", Health::none},
                                                                             {"migrate-on-red", Health::migrate_on_red},
                                                                             {"only-green", Health::only_green},
                                                                             {"progressive", Health::progressive},
                                                                             {"custom", Health::custom}});
  in.facts.quorum = parse_bool(xml::attribute_or(in.root, "have-quorum", "0")).value_or(false);
  in.facts.had_quorum = parse_bool(xml::attribute_or(in.root, "no-quorum-panic", "0")).value_or(false);
}

Facts read_facts(const cib::Document& document, WallTime now, std::chrono::seconds utc_offset) {
  Facts facts;
  facts.now = now;
  facts.utc_offset = utc_offset;
  facts.configuration = document.configuration();
  AttributeSets sets(facts.configuration, now, utc_offset, &facts.notes);
  Reading in{facts, sets, document.root(), facts.configuration, document.section("status")};
  // The order matters. Resources define remote, guest and bundle nodes. The number of nodes is the default of
  // clone-max, which determines the instances that histories are assigned to.
  read_options(in);
  read_resources(in);
  read_nodes(in);
  complete_copies(in);
  read_histories(in);
  imply_parameters(in);
  read_relations(in);
  facts.changes_at = sets.changes_at();
  return facts;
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
void read_value(Reading& in, const std::vector<Attribute>& from, std::string_view name, Value& into,
                std::string_view of) {
  const auto text = value_of(from, name);
  const auto value = text ? parse_as(*text, into) : std::optional(into);
  if (!value) in.warn("{}: {}=\"{}\" cannot be read, it is left out", of, name, *text);
  into = value.value_or(into);
}
template void read_value(Reading&, const std::vector<Attribute>&, std::string_view, bool&, std::string_view);
template void read_value(Reading&, const std::vector<Attribute>&, std::string_view, Score&, std::string_view);
template void read_value(Reading&, const std::vector<Attribute>&, std::string_view, Milliseconds&, std::string_view);
template void read_value(Reading&, const std::vector<Attribute>&, std::string_view, std::uint32_t&, std::string_view);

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

std::vector<std::pair<std::string_view, int>> read_utilization(Reading& in,
                                                               std::initializer_list<pugi::xml_node> owners,
                                                               const Subject& subject) {
  std::vector<Attribute> pairs;
  in.sets.collect(owners, "utilization", subject, pairs);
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

ResourceIndex top_of(const Facts& facts, ResourceIndex resource) {
  while (const auto parent = facts.resources[resource].parent) resource = *parent;
  return resource;
}

bool is_managed(const Facts& facts, InstanceIndex instance) {
  const auto& row = facts.instances[instance];
  if (!facts.resources[row.resource].options.managed) return false;
  return std::none_of(row.active.begin(), row.active.end(),
                      [&](RecordIndex r) { return facts.nodes[facts.records[r].node].maintenance; });
}

std::optional<ResourceIndex> copied_by(const Facts& facts, ResourceIndex resource) {
  const auto top = top_of(facts, resource);
  const auto kind = facts.resources[top].kind;
  return kind == ResourceKind::clone || kind == ResourceKind::bundle ? std::optional(top) : std::nullopt;
}

std::vector<ResourceIndex> primitives_of(const Facts& facts, ResourceIndex resource) {
  std::vector<ResourceIndex> found;
  if (facts.resources[resource].kind == ResourceKind::primitive) return {resource};
  for (const auto child : facts.resources[resource].children)
    for (const auto inner : primitives_of(facts, child)) found.push_back(inner);
  return found;
}

const Record* record_at(const Facts& facts, InstanceIndex instance, NodeIndex node) {
  const auto& records = facts.resources[facts.instances[instance].resource].records;
  const auto first = facts.records.begin() + records.first, end = first + records.count;
  const Record* shared = nullptr;
  for (auto at = std::lower_bound(first, end, node, [](const Record& r, NodeIndex n) { return r.node < n; });
       at != end && at->node == node; ++at) {
    if (at->instance == instance) return &*at;
    if (!facts.resources[at->resource].copies.unique && !shared) shared = &*at;
  }
  return shared;
}

std::optional<NodeIndex> find_node(const Facts& facts, std::string_view name) {
  for (const auto n : facts.nodes.indexes())
    if (equals_ignoring_case(facts.nodes[n].name, name)) return n;
  return std::nullopt;
}

std::optional<ResourceIndex> find_resource(const Facts& facts, std::string_view id) {
  for (const auto r : facts.resources.indexes())
    if (facts.resources[r].id == id) return r;
  return std::nullopt;
}

namespace {

std::vector<Attribute> sorted(std::vector<Attribute> attributes) {
  std::sort(attributes.begin(), attributes.end(),
            [](const Attribute& a, const Attribute& b) { return a.name < b.name; });
  return attributes;
}

/// Returns the name of the node on which the container of a connection is active, or that of `node` if it is stopped.
std::string_view host_of(const Facts& facts, InstanceIndex connection, NodeIndex node) {
  const auto made = facts.instances[connection].makes;
  const auto container = made ? facts.nodes[*made].container : std::nullopt;
  const bool runs = container && !facts.instances[*container].active.empty();
  return facts.nodes[runs ? facts.records[facts.instances[*container].active.front()].node : node].name;
}

/// Appends the instance attributes that `into` does not have yet. The resource takes precedence over its parents.
void add_parameters(const Facts& facts, InstanceIndex instance, NodeIndex node, std::vector<Attribute>& into) {
  const auto& row = facts.instances[instance];
  const auto& resource = facts.resources[row.resource];
  AttributeSets sets(facts);
  Subject subject;
  subject.node = &facts.nodes[node];
  // The implicit parts of a bundle do not inherit the bundle's instance attributes.
  for (std::optional at = row.resource; at; at = facts.resources[*at].parent)
    if (at == row.resource || resource.part == Part::none || resource.part == Part::content)
      sets.collect({facts.resources[*at].element, facts.resources[*at].template_element}, "instance_attributes",
                   subject, into);
  // A generated value of `#uname` is a placeholder for the host of the container.
  for (const auto& a : row.implied)
    if (!value_of(into, a.name))
      into.push_back(a.value == "#uname" ? Attribute{a.name, host_of(facts, instance, node)} : a);
}

}  // namespace

std::vector<Attribute> parameters(const Facts& facts, InstanceIndex instance, NodeIndex node) {
  std::vector<Attribute> all;
  add_parameters(facts, instance, node, all);
  return sorted(std::move(all));
}

std::vector<Attribute> parameters(const Facts& facts, InstanceIndex instance, NodeIndex node,
                                  OperationIndex operation) {
  std::vector<Attribute> all;
  AttributeSets sets(facts);
  Subject subject;
  subject.node = &facts.nodes[node];
  sets.collect({facts.operations[operation].element}, "instance_attributes", subject, all);
  add_parameters(facts, instance, node, all);
  return sorted(std::move(all));
}

std::vector<Attribute> meta_attributes(const Facts& facts, ResourceIndex resource) {
  std::vector<Attribute> all;
  AttributeSets sets(facts);
  const auto subject = about(facts.resources[resource]);
  for (std::optional at = resource; at; at = facts.resources[*at].parent)
    sets.collect({facts.resources[*at].element, facts.resources[*at].template_element}, "meta_attributes", subject,
                 all);
  sets.collect({facts.configuration.child("rsc_defaults")}, "meta_attributes", subject, all);
  return sorted(std::move(all));
}

}  // namespace relevo::scheduler

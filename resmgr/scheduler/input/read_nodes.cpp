// Reads cluster, remote, guest and bundle nodes with their attributes, health scores and membership state.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/scheduler/input/read_context.hpp"
#include "resmgr/scheduler/input/score_sum.hpp"

namespace relevo::scheduler {
namespace {

/// A node and its XML elements, before the nodes are sorted into the table.
struct Candidate {
  Node node;
  pugi::xml_node element{}, state{};
};

/// The nodes found so far. Names are compared without regard to case.
class Candidates {
 public:
  /// Returns the node with this name, and adds it if it does not exist.
  Candidate& at(std::string_view name) {
    for (auto& c : all_)
      if (equals_ignoring_case(c.node.name, name)) return c;
    auto& added = all_.emplace_back();
    added.node.name = name;
    added.node.position = static_cast<std::uint32_t>(all_.size() - 1);
    return added;
  }
  /// Returns the node with this ID, or else the one with this name, or null.
  Candidate* find(std::string_view id, std::string_view name) {
    for (auto& c : all_)
      if (c.node.id == id) return &c;
    for (auto& c : all_)
      if (equals_ignoring_case(c.node.name, name)) return &c;
    return nullptr;
  }
  std::vector<Candidate>& all() { return all_; }

 private:
  std::vector<Candidate> all_;
};

/// Adds the nodes of the `nodes` section. Nodes of the legacy type `ping` cannot run resources and are skipped.
void add_configured_nodes(ReadContext& in, Candidates& candidates) {
  for (auto node = in.configuration.child("nodes").child("node"); node; node = node.next_sibling("node")) {
    const auto type = xml::attribute_or(node, "type", "member");
    if (type == "ping") continue;
    auto& c = candidates.at(xml::attribute_or(node, "uname"));
    c.node.id = xml::attribute_or(node, "id");
    c.element = node;
    if (type == "remote") c.node.kind = NodeKind::remote;
  }
}

/// Adds the remote, guest and bundle nodes. A connection resource defines such a node even if the `nodes` section does
/// not list it.
void add_remote_nodes(ReadContext& in, Candidates& candidates) {
  const auto add = [&](std::string_view name, NodeKind kind) {
    auto& c = candidates.at(name);
    if (c.node.id.empty()) c.node.id = name;
    c.node.kind = kind;
  };
  for (const auto& resource : in.cluster.resources) {
    if (resource.kind != ResourceKind::primitive || !resource.is_connection()) continue;
    if (resource.part == BundlePart::none) add(resource.id, NodeKind::remote);
    if (resource.part == BundlePart::connection && !resource.parent) add(resource.id, NodeKind::guest);
  }
  // `in.parts` is unordered, so the bundle nodes are sorted by bundle and replica number. The key is unique because a
  // bundle has fewer than 10,000 replicas.
  std::vector<std::pair<std::uint32_t, std::string_view>> replicas;
  for (const auto& [name, ref] : in.parts)
    if (ref.number && in.cluster.resources[ref.resource].part == BundlePart::connection)
      replicas.emplace_back(ref.resource.value * 10'000 + *ref.number, name);
  std::sort(replicas.begin(), replicas.end());
  for (const auto& [order, name] : replicas) add(name, NodeKind::bundle);
}

/// Returns the kind of an unconfigured remote or guest node if any history still has its connection resource.
/// Such a node is kept so that its resources can be stopped.
std::optional<NodeKind> kind_in_histories(const ReadContext& in, std::string_view name) {
  std::optional<NodeKind> kind;
  for (auto state = in.status.child("node_state"); state; state = state.next_sibling("node_state"))
    for (const auto resource : op_history::NodeHistory(state).resources()) {
      if (resource.id() != name || xml::attribute_or(resource.element(), "type") != "remote") continue;
      if (resource.element().attribute("container")) return NodeKind::guest;
      kind = NodeKind::remote;
    }
  return kind;
}

/// Assigns each `node_state` element to its node. The entries of nodes that were removed from the cluster are ignored.
void add_states(ReadContext& in, Candidates& candidates) {
  for (auto state = in.status.child("node_state"); state; state = state.next_sibling("node_state")) {
    const auto id = xml::attribute_or(state, "id"), name = xml::attribute_or(state, "uname");
    auto* found = candidates.find(id, name);
    if (!found) {
      const auto kind = kind_in_histories(in, name);
      if (!kind) continue;
      found = &candidates.at(name);
      found->node.id = id;
      found->node.kind = *kind;
    }
    if (!found->state) found->state = state;
  }
}

/// Returns the value of the built-in node attribute `#kind`.
std::string_view kind_name(NodeKind kind) {
  if (kind == NodeKind::cluster) return "cluster";
  return kind == NodeKind::remote ? "remote" : "container";
}

/// Reads the attributes and the capacity of a node. The first value of a name wins, so the precedence is built-in,
/// transient, permanent.
void read_attributes(ReadContext& in, Candidate& c, std::string_view cluster_name) {
  auto& node = c.node;
  const auto transient = c.state.child("transient_attributes");
  auto& all = node.attributes;
  all = {{"#uname", node.name},
         {"#id", node.id},
         {"#kind", kind_name(node.kind)},
         {"#is_dc", node.is_dc ? "true" : "false"}};
  if (!cluster_name.empty()) all.push_back({"#cluster-name", cluster_name});
  in.sets.collect({transient}, "instance_attributes", {}, all);
  in.sets.collect({c.element}, "instance_attributes", {}, all);
  const auto site = value_of(all, "site-name");
  if (const auto name = site ? *site : cluster_name; !name.empty()) all.push_back({"#site-name", name});
  std::sort(all.begin(), all.end(), [](const Attribute& a, const Attribute& b) { return a.name < b.name; });
  RuleContext context;
  context.node = &node;
  node.capacity = read_utilization(in, {transient, c.element}, context);
}

/// The base health score and the scores of the health values red, yellow and green.
struct HealthScores {
  Score base{}, red{}, yellow{}, green{};
};

HealthScores health_scores(const ClusterOptions& options) {
  const Score ban(-Score::infinity);
  if (options.health == Health::migrate_on_red) return {.red = ban};
  if (options.health == Health::only_green) return {.red = ban, .yellow = ban};
  return {options.score("node-health-base"), options.score("node-health-red"), options.score("node-health-yellow"),
          options.score("node-health-green")};
}

/// Returns the sum of the base score and all `#health*` attributes. Each attribute is a color or a score.
Score health_of(const Node& node, const HealthScores& options) {
  ScoreSum sum;
  sum.add(options.base);
  for (const auto& [name, value] : node.attributes) {
    if (!name.starts_with("#health")) continue;
    if (value == "red")
      sum.add(options.red);
    else if (value == "yellow")
      sum.add(options.yellow);
    else if (value == "green")
      sum.add(options.green);
    else
      sum.add(model::parse_score(value).value_or(Score(0)));
  }
  return sum.score();
}

/// Marks a cluster node as unclean. `is_member` is true if the node is still in the membership.
void mark_lost(Node& node, FenceCause cause, bool is_member = false) {
  node.online = is_member;
  mark_unclean(node, cause);
}

/// Determines whether a cluster node is online, pending, offline or unclean. `node.shutdown` must be set already.
/// The state of other nodes depends on their connections; see apply_histories_to_nodes().
void read_membership(ReadContext& in, Node& node, const pugi::xml_node& state) {
  const bool fencing = in.cluster.options.fencing;
  const auto recorded = cib::read_membership(state);
  const bool member = recorded.is_member, has_controller = recorded.has_controller, expected = recorded.is_expected;
  const auto join = recorded.join;
  node.seen = recorded.is_known;
  if (!fencing) {
    node.online = member && has_controller && join == "member";
    // The controller has exited unexpectedly. The node cannot be fenced, but it is shown as unclean.
    if (member && !has_controller && expected && !node.shutdown) mark_lost(node, FenceCause::controller_down);
  } else if (node.shutdown) {
    node.online = has_controller;  // The node has requested a shutdown, so it is not fenced when it leaves.
  } else if (!recorded.is_known) {
    if (in.cluster.options.is_on("startup-fencing")) mark_lost(node, FenceCause::never_seen);
  } else if (join == "banned") {
    mark_lost(node, FenceCause::banned, member);
  } else if (expected && !member) {
    mark_lost(node, FenceCause::left_membership);
  } else if (expected && (!has_controller || join.empty())) {
    mark_lost(node, FenceCause::controller_down, member);
  } else {
    node.online = expected && join == "member";
    node.pending = !node.online && (member || has_controller);
  }
  // node-pending-timeout needs the time at which the node became a member.
  if (!recorded.member_since) return;
  const auto timeout = in.cluster.options.duration("node-pending-timeout");
  if (node.pending && timeout > Milliseconds(0)) {
    const WallTime until{recorded.member_since->seconds + timeout.count() / 1000};
    node.pending = until > in.cluster.now;
    if (!node.pending)
      mark_lost(node, FenceCause::pending_too_long);
    else
      in.sets.may_change_at(until);
  }
}

/// Applies the node attributes `standby`, `maintenance`, `shutdown` and `resource-discovery-enabled`.
/// Returns true if the attribute `terminate` requests fencing.
bool apply_node_attributes(Node& node) {
  const auto is_on = [&](std::string_view name) {
    return parse_bool(value_of(node.attributes, name).value_or("false")).value_or(false);
  };
  const auto is_time = [&](std::string_view name) {
    return parse_int(value_of(node.attributes, name).value_or("0")).value_or(0) != 0;
  };
  node.standby = is_on("standby") || is_on(cib::watchdog_attribute::standby);
  node.maintenance = is_on("maintenance");
  node.shutdown = is_time("shutdown");
  node.probes = parse_bool(value_of(node.attributes, "resource-discovery-enabled").value_or("true")).value_or(true);
  return is_on("terminate") || is_time("terminate");
}

}  // namespace

void read_nodes(ReadContext& in) {
  Candidates candidates;
  add_configured_nodes(in, candidates);
  add_remote_nodes(in, candidates);
  add_states(in, candidates);
  const auto& options = in.cluster.options;
  const auto cluster_name = options.text("cluster-name");
  // With node-health-strategy=custom, the administrator's own rules evaluate the health attributes.
  const bool has_health = options.health != Health::none && options.health != Health::custom;
  const auto health = health_scores(options);
  auto& all = candidates.all();
  std::sort(all.begin(), all.end(), [](const Candidate& a, const Candidate& b) { return a.node.name < b.node.name; });
  const auto dc_uuid = xml::attribute_or(in.root, "dc-uuid");
  for (auto& c : all) {
    auto& node = c.node;
    node.is_dc = !dc_uuid.empty() && node.id == dc_uuid;
    node.base_score = model::parse_score(xml::attribute_or(c.element, "score", "0")).value_or(Score(0));
    read_attributes(in, c, cluster_name);
    if (has_health) node.health = health_of(node, health);
    const bool terminate = apply_node_attributes(node);
    if (node.kind == NodeKind::cluster)
      read_membership(in, node, c.state);
    else
      node.seen = !c.state.empty();
    if (const auto fenced = xml::attribute(c.state, "node_fenced")) node.fenced = parse_int(*fenced).value_or(0) != 0;
    if (terminate && in.cluster.options.fencing && !node.unclean) mark_unclean(node, FenceCause::requested);
    const auto at = in.cluster.nodes.add(std::move(node));
    in.nodes.emplace(in.cluster.nodes[at].name, at);
    in.nodes.emplace(in.cluster.nodes[at].id, at);
    in.states.push_back(c.state);
  }
  for (auto state = in.status.child("node_state"); state; state = state.next_sibling("node_state"))
    for (const auto n : in.cluster.nodes.indexes())
      if (in.states[n.value] == state) in.status_order.push_back(n);
}

}  // namespace relevo::scheduler

// Reads location, colocation, order and ticket constraints, and the ticket states. Resource sets, patterns, tags and
// templates are expanded into the resources that they refer to.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/scheduler.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/pattern.hpp"
#include "resmgr/scheduler/input/read_context.hpp"

namespace relevo::scheduler {
namespace {

/// Parses the action of an order constraint. Returns `fallback` if it is absent or unknown.
AgentTask order_task(std::string_view text, AgentTask fallback) {
  const auto task = task_of(text);
  return task == AgentTask::other ? fallback : task;
}

/// A `resource_set` element and the resources in it.
struct ResourceSet {
  std::vector<ResourceIndex> resources;
  pugi::xml_node set{};
  [[nodiscard]] bool flag(const char* name, bool fallback) const {
    return parse_bool(xml::attribute_or(set, name)).value_or(fallback);
  }
};

/// Parses the `constraints` section into the tables.
class ConstraintReader {
 public:
  explicit ConstraintReader(ReadContext& in) : in_(in), cluster_(in.cluster) {}

  void read() {
    for (auto tag = in_.configuration.child("tags").child("tag"); tag; tag = tag.next_sibling("tag"))
      tags_.emplace(xml::attribute_or(tag, "id"), tag);
    for (const auto r : cluster_.resources.indexes()) {
      const auto name = xml::attribute_or(cluster_.resources[r].element, "template");
      if (!name.empty()) from_template_[name].push_back(r);
    }
    const auto section = in_.configuration.child("constraints");
    for (auto c = xml::first_element(section); c; c = xml::next_element(c)) {
      const std::string_view kind = c.name();
      if (!applies(c)) continue;
      if (kind == "rsc_location")
        read_location(c);
      else if (kind == "rsc_colocation")
        read_colocation(c);
      else if (kind == "rsc_order")
        read_order(c);
      else if (kind == "rsc_ticket")
        read_ticket(c);
    }
  }
  void read_ticket_states();

 private:
  bool applies(const pugi::xml_node& constraint);
  std::vector<ResourceIndex> resolve_id(std::string_view id, std::string_view constraint);
  std::vector<ResourceIndex> resolve_attribute(const pugi::xml_node& constraint, const char* attribute);
  std::vector<ResourceSet> sets_of(const pugi::xml_node& constraint);
  Score score_of(const pugi::xml_node& element, std::string_view id, Score fallback);
  std::optional<Role> role_of(const pugi::xml_node& element, const char* name, std::string_view id);

  void read_location(const pugi::xml_node& constraint);
  /// `set` is the resource set that names the resource. It is empty if the constraint itself names the resource.
  void add_location(const pugi::xml_node& constraint, ResourceIndex resource, const pugi::xml_node& set,
                    const PatternMatch* match);
  void add_rule_location(const pugi::xml_node& rule, const Location& base, const PatternMatch* match);
  void read_colocation(const pugi::xml_node& constraint);
  void colocate(const pugi::xml_node& constraint, ResourceIndex dependent, std::optional<Role> dependent_role,
                ResourceIndex primary, std::optional<Role> primary_role, Score score);
  void read_order(const pugi::xml_node& constraint);
  void read_ticket(const pugi::xml_node& constraint);
  std::uint32_t ticket(std::string_view id);

  ReadContext& in_;
  ClusterState& cluster_;
  std::unordered_map<std::string_view, pugi::xml_node> tags_;
  std::unordered_map<std::string_view, std::vector<ResourceIndex>> from_template_;
};

/// Evaluates the legacy `lifetime` element. A constraint that has one applies only while one of its rules is true.
bool ConstraintReader::applies(const pugi::xml_node& constraint) {
  const auto lifetime = constraint.child("lifetime");
  if (!lifetime) return true;
  for (auto rule = lifetime.child("rule"); rule; rule = rule.next_sibling("rule"))
    if (in_.sets.is_true(rule, {})) return true;
  return false;
}

/// Returns the resources that an ID refers to. It can name a resource, a template or a tag.
/// An unknown ID adds a warning that names the constraint.
std::vector<ResourceIndex> ConstraintReader::resolve_id(std::string_view id, std::string_view constraint) {
  if (const auto found = in_.resources.find(id); found != in_.resources.end()) return {found->second};
  if (const auto found = from_template_.find(id); found != from_template_.end()) return found->second;
  if (in_.templates.contains(id)) return {};
  std::vector<ResourceIndex> all;
  if (const auto tag = tags_.find(id); tag != tags_.end()) {
    for (auto r = tag->second.child("obj_ref"); r; r = r.next_sibling("obj_ref")) {
      const auto member = xml::attribute_or(r, "id");
      if (tags_.contains(member)) continue;  // Nested tags are ignored.
      for (const auto one : resolve_id(member, constraint)) all.push_back(one);
    }
    return all;
  }
  in_.warn(msg::scheduler::unknown_resource(constraint, id));
  return all;
}

std::vector<ResourceIndex> ConstraintReader::resolve_attribute(const pugi::xml_node& constraint,
                                                               const char* attribute) {
  const auto id = xml::attribute(constraint, attribute);
  return id ? resolve_id(*id, xml::attribute_or(constraint, "id")) : std::vector<ResourceIndex>{};
}

/// Returns the resource sets of a constraint, without the empty ones.
std::vector<ResourceSet> ConstraintReader::sets_of(const pugi::xml_node& constraint) {
  std::vector<ResourceSet> sets;
  for (auto child = constraint.child("resource_set"); child; child = child.next_sibling("resource_set")) {
    ResourceSet members;
    members.set = in_.sets.resolve(child);
    for (auto r = members.set.child("resource_ref"); r; r = r.next_sibling("resource_ref"))
      for (const auto one : resolve_id(xml::attribute_or(r, "id"), xml::attribute_or(constraint, "id")))
        members.resources.push_back(one);
    if (!members.resources.empty()) sets.push_back(std::move(members));
  }
  return sets;
}

Score ConstraintReader::score_of(const pugi::xml_node& element, std::string_view id, Score fallback) {
  const auto text = xml::attribute(element, "score");
  if (!text) return fallback;
  if (const auto score = model::parse_score(*text)) return *score;
  in_.warn(msg::scheduler::invalid_score(id, *text));
  return Score(0);
}

std::optional<Role> ConstraintReader::role_of(const pugi::xml_node& element, const char* name, std::string_view id) {
  const auto text = xml::attribute(element, name);
  if (!text) return std::nullopt;
  const auto role = parse_role(*text);
  if (!role) in_.warn(msg::scheduler::invalid_role(id, name, *text));
  return role;
}

// ---- location

/// Adds a location that scores each node for which the rule is true.
void ConstraintReader::add_rule_location(const pugi::xml_node& reference, const Location& base,
                                         const PatternMatch* match) {
  const auto rule = in_.sets.resolve(reference);
  if (!rule) return;
  auto location = base;
  if (const auto role = role_of(rule, "role", base.id)) location.role = *role;
  const auto score = score_of(rule, base.id, Score(0));
  const auto from = expand_captures(xml::attribute_or(rule, "score-attribute"), match);
  std::vector<Attribute> parameters, meta;
  RuleContext context;
  const auto& resource = cluster_.resources[base.resource];
  const auto has_rules = [&](const pugi::xml_node& element) {
    for (auto set = element.child("instance_attributes"); set; set = set.next_sibling("instance_attributes"))
      if (in_.sets.resolve(set).child("rule")) return true;
    return false;
  };
  // value-source=param reads the resource's parameters, which can themselves depend on the node through rules.
  const bool parameters_vary = has_rules(resource.element) || has_rules(resource.template_element);
  in_.sets.collect({resource.element, resource.template_element}, "instance_attributes", {}, parameters);
  in_.sets.collect({resource.element, resource.template_element}, "meta_attributes", {}, meta);
  context.parameters = &parameters;
  context.meta = &meta;
  context.match = match;
  for (const auto n : cluster_.nodes.indexes()) {
    context.node = &cluster_.nodes[n];
    if (parameters_vary) {
      RuleContext here;
      here.node = context.node;
      parameters.clear();
      in_.sets.collect({resource.element, resource.template_element}, "instance_attributes", here, parameters);
    }
    if (!in_.sets.is_true(rule, context)) continue;
    if (from.empty()) {
      location.scores.push_back({n, score});
      continue;
    }
    // With score-attribute, a matching node without that attribute is banned. A value that is not a score counts as 0.
    const auto value = value_of(context.node->attributes, from);
    location.scores.push_back({n, value ? model::parse_score(*value).value_or(Score(0)) : Score(-Score::infinity)});
  }
  cluster_.locations.add(std::move(location));
}

void ConstraintReader::add_location(const pugi::xml_node& constraint, ResourceIndex resource, const pugi::xml_node& set,
                                    const PatternMatch* match) {
  Location location;
  location.id = xml::attribute_or(constraint, "id");
  location.resource = resource;
  location.role = role_of(constraint, "role", location.id).value_or(Role::started);
  const auto discovery = xml::attribute_or(constraint, "resource-discovery", "always");
  location.discovery = discovery == "never"       ? Discovery::never
                       : discovery == "exclusive" ? Discovery::exclusive
                                                  : Discovery::always;
  if (const auto name = xml::attribute(constraint, "node")) {
    // As in Pacemaker, the role of a set applies only with `node`. A rule has its own role.
    location.role = role_of(set, "role", location.id).value_or(location.role);
    const auto score = score_of(xml::attribute(set, "score") ? set : constraint, location.id, Score(0));
    // The index also contains node IDs and is case-sensitive, so anything but an exact name needs the slow search.
    // A constraint for an unknown node scores nothing.
    const auto node = in_.nodes.find(*name);
    const auto index = node != in_.nodes.end() && cluster_.nodes[node->second].name == *name
                           ? std::optional(node->second)
                           : find_node(cluster_, *name);
    if (index) location.scores.push_back({*index, score});
    cluster_.locations.add(std::move(location));
    return;
  }
  for (auto rule = constraint.child("rule"); rule; rule = rule.next_sibling("rule"))
    add_rule_location(rule, location, match);
}

void ConstraintReader::read_location(const pugi::xml_node& constraint) {
  const auto id = xml::attribute_or(constraint, "id");
  for (const auto resource : resolve_attribute(constraint, "rsc")) add_location(constraint, resource, {}, nullptr);
  for (const auto& members : sets_of(constraint))
    for (const auto resource : members.resources) add_location(constraint, resource, members.set, nullptr);
  auto pattern = xml::attribute_or(constraint, "rsc-pattern");
  if (pattern.empty()) return;
  const bool inverted = pattern.starts_with('!');
  if (inverted) pattern.remove_prefix(1);
  const auto expression = model::Pattern::compile(pattern);
  if (!expression) {
    constexpr std::size_t shown_bytes = 60;
    in_.warn(msg::scheduler::invalid_resource_pattern(id, pattern.substr(0, shown_bytes)));
    return;
  }
  // A pattern matches only configured top-level resources, not group members or the child of a clone.
  for (const auto r : cluster_.resources.indexes()) {
    const auto& resource = cluster_.resources[r];
    if (resource.parent || resource.orphan || resource.part != BundlePart::none) continue;
    const auto groups = expression->match(resource.id);
    if (groups.has_value() != inverted) add_location(constraint, r, {}, groups ? &*groups : nullptr);
  }
}

// ---- colocation

/// Adds a colocation between two resources, unless it can have no effect.
void ConstraintReader::colocate(const pugi::xml_node& constraint, ResourceIndex dependent,
                                std::optional<Role> dependent_role, ResourceIndex primary,
                                std::optional<Role> primary_role, Score score) {
  if (score.value == 0 || dependent == primary || dependent_role == Role::stopped || primary_role == Role::stopped)
    return;
  // A role is ignored for a resource that is not promotable. A colocation with the promoted role of such a primary is
  // dropped, unless the primary is cloned and the dependent is not an interleaved clone.
  const auto& first = cluster_.resources[top_of(cluster_, dependent)];
  if (!first.clone.promotable) dependent_role = Role::started;
  if (!cluster_.resources[top_of(cluster_, primary)].clone.promotable) {
    const bool interleaved = enclosing_clone(cluster_, dependent) && first.clone.interleave;
    if (primary_role == Role::promoted && (interleaved || !enclosing_clone(cluster_, primary))) return;
    primary_role = Role::started;
  }
  Colocation row;
  row.id = xml::attribute_or(constraint, "id");
  row.dependent = dependent;
  row.primary = primary;
  row.dependent_role = dependent_role.value_or(Role::started);
  row.primary_role = primary_role.value_or(Role::started);
  row.score = score;
  row.node_attribute = xml::attribute_or(constraint, "node-attribute");
  if (row.node_attribute == "#uname") row.node_attribute = {};
  // `influence` defaults to the dependent's meta attribute `critical`.
  row.influence =
      parse_bool(xml::attribute_or(constraint, "influence")).value_or(cluster_.resources[dependent].options.critical);
  cluster_.colocations.add(row);
}

void ConstraintReader::read_colocation(const pugi::xml_node& constraint) {
  const auto id = xml::attribute_or(constraint, "id");
  const auto score = score_of(constraint, id, Score(0));
  const auto dependents = resolve_attribute(constraint, "rsc"), primaries = resolve_attribute(constraint, "with-rsc");
  const auto role = role_of(constraint, "rsc-role", id), with_role = role_of(constraint, "with-rsc-role", id);
  for (const auto dependent : dependents)
    for (const auto primary : primaries) colocate(constraint, dependent, role, primary, with_role, score);
  const auto sets = sets_of(constraint);
  for (std::size_t s = 0; s < sets.size(); ++s) {
    const auto& here = sets[s];
    const auto own_role = role_of(here.set, "role", id);
    const auto own_score = score_of(here.set, id, score);
    const bool sequential = here.flag("sequential", true);
    const auto& members = here.resources;
    // Within a sequential set, each member depends on the previous one. With a negative score, it avoids all earlier
    // members, because keeping only neighbors apart would allow the first and third to share a node.
    if (sequential)
      for (std::size_t i = 1; i < members.size(); ++i)
        for (std::size_t before = own_score < Score(0) ? 0 : i - 1; before < i; ++before)
          colocate(constraint, members[i], own_role, members[before], own_role, own_score);
    if (s + 1 == sets.size()) continue;
    // Between sets, the earlier set depends on the later one. A sequential set takes part with one member only: the
    // first if it is the dependent, and the last if it is the primary.
    const auto& next = sets[s + 1];
    const auto next_role = role_of(next.set, "role", id);
    const bool next_sequential = next.flag("sequential", true);
    for (std::size_t i = 0; i < (sequential ? 1 : members.size()); ++i)
      for (std::size_t k = next_sequential ? next.resources.size() - 1 : 0; k < next.resources.size(); ++k)
        colocate(constraint, members[i], own_role, next.resources[k], next_role, score);
  }
}

// ---- order

void ConstraintReader::read_order(const pugi::xml_node& constraint) {
  Order order;
  order.id = xml::attribute_or(constraint, "id");
  const auto kind = xml::attribute(constraint, "kind");
  const auto old_score = xml::attribute(constraint, "score");
  // Without `kind`, the legacy `score` applies: 0 means Optional, and any other value means Mandatory.
  if (kind)
    order.kind = equals_ignoring_case(*kind, "Optional")    ? OrderKind::optional
                 : equals_ignoring_case(*kind, "Serialize") ? OrderKind::serialize
                                                            : OrderKind::mandatory;
  else if (old_score)
    order.kind = score_of(constraint, order.id, Score(0)).value == 0 ? OrderKind::optional : OrderKind::mandatory;
  order.symmetrical =
      parse_bool(xml::attribute_or(constraint, "symmetrical")).value_or(order.kind != OrderKind::serialize);
  if (order.kind == OrderKind::serialize) order.symmetrical = false;
  const auto first_task = order_task(xml::attribute_or(constraint, "first-action"), AgentTask::start);
  if (xml::attribute(constraint, "first")) {
    OrderSet first{resolve_attribute(constraint, "first"), first_task, false,
                   parse_bool(xml::attribute_or(constraint, "require-all")).value_or(true)};
    OrderSet then{resolve_attribute(constraint, "then"),
                  order_task(xml::attribute_or(constraint, "then-action"), first_task), false, true};
    order.sets = {std::move(first), std::move(then)};
  }
  for (const auto& members : sets_of(constraint))
    order.sets.push_back({members.resources, order_task(xml::attribute_or(members.set, "action"), AgentTask::start),
                          members.flag("sequential", true), members.flag("require-all", true)});
  if (std::any_of(order.sets.begin(), order.sets.end(), [](const OrderSet& s) { return s.members.empty(); })) return;
  if (!order.sets.empty()) cluster_.orders.push_back(std::move(order));
}

// ---- tickets

/// Returns the index of a ticket. An unknown ticket is added as not granted.
std::uint32_t ConstraintReader::ticket(std::string_view id) {
  for (std::uint32_t i = 0; i < cluster_.tickets.size(); ++i)
    if (cluster_.tickets[i].id == id) return i;
  cluster_.tickets.push_back({id, false, false, {}});
  return static_cast<std::uint32_t>(cluster_.tickets.size() - 1);
}

void ConstraintReader::read_ticket(const pugi::xml_node& constraint) {
  const auto id = xml::attribute_or(constraint, "id");
  const auto add = [&](ResourceIndex resource, std::optional<Role> role) {
    TicketConstraint ticket_constraint;
    ticket_constraint.id = id;
    ticket_constraint.ticket = ticket(xml::attribute_or(constraint, "ticket"));
    ticket_constraint.resource = resource;
    ticket_constraint.role = role == Role::promoted ? Role::promoted : Role::started;
    const auto policy = xml::attribute_or(constraint, "loss-policy");
    ticket_constraint.has_loss_policy = !policy.empty();
    ticket_constraint.loss = policy == "demote"   ? LossPolicy::demote
                             : policy == "fence"  ? LossPolicy::fence
                             : policy == "freeze" ? LossPolicy::freeze
                                                  : LossPolicy::stop;
    // The default policy for the promoted role is demote. Without fencing, loss-policy=fence becomes stop.
    if (!ticket_constraint.has_loss_policy && ticket_constraint.role == Role::promoted)
      ticket_constraint.loss = LossPolicy::demote;
    if (ticket_constraint.loss == LossPolicy::fence && !cluster_.options.fencing)
      ticket_constraint.loss = LossPolicy::stop;
    cluster_.ticket_constraints.add(ticket_constraint);
  };
  for (const auto resource : resolve_attribute(constraint, "rsc")) add(resource, role_of(constraint, "rsc-role", id));
  for (const auto& members : sets_of(constraint))
    for (const auto resource : members.resources) add(resource, role_of(members.set, "role", id));
}

void ConstraintReader::read_ticket_states() {
  for (auto state = in_.status.child("tickets").child("ticket_state"); state;
       state = state.next_sibling("ticket_state")) {
    auto& row = cluster_.tickets[ticket(xml::attribute_or(state, "id"))];
    row.granted = parse_bool(xml::attribute_or(state, "granted")).value_or(false);
    row.standby = parse_bool(xml::attribute_or(state, "standby")).value_or(false);
    for (auto a = state.first_attribute(); a; a = a.next_attribute()) row.attributes.push_back({a.name(), a.value()});
  }
}

/// Applies loss-policy=fence: marks each node as unclean on which a managed resource has the role without the ticket.
void fence_for_tickets(ClusterState& cluster) {
  for (const auto& ticket_constraint : cluster.ticket_constraints) {
    const auto& ticket = cluster.tickets[ticket_constraint.ticket];
    if (ticket.granted || ticket_constraint.loss != LossPolicy::fence) continue;
    for (const auto p : primitives_of(cluster, ticket_constraint.resource))
      for (const auto i : cluster.resources[p].instances)
        for (const auto r : cluster.instances[i].active) {
          const auto& history = cluster.histories[r];
          auto& node = cluster.nodes[history.node];
          if (node.unclean || !cluster.resources[p].options.managed ||
              (ticket_constraint.role == Role::promoted && history.role != Role::promoted))
            continue;
          mark_unclean(node, FenceCause::ticket_lost, i);
        }
  }
}

void sort_by_id(auto& rows) {
  std::stable_sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
}

}  // namespace

/// Adds a mandatory colocation of each primitive with the resource that its meta attribute `container` names.
void add_containers(ReadContext& in) {
  auto& cluster = in.cluster;
  for (const auto r : cluster.resources.indexes()) {
    const auto name = cluster.resources[r].options.container;
    if (name.empty() || cluster.resources[r].kind != ResourceKind::primitive) continue;
    const auto container = in.resources.find(name);
    if (container == in.resources.end() || container->second == r) continue;
    // If the container provides a guest node, only the connection runs on its host. Other resources run in the guest.
    const bool provides_node = !cluster.resources[container->second].options.remote_node.empty();
    if (provides_node && cluster.resources[r].part != BundlePart::connection) continue;
    Colocation row;
    row.dependent = r;
    row.primary = container->second;
    row.score = Score(Score::infinity);
    cluster.colocations.add(row);
  }
}

void read_constraints(ReadContext& in) {
  add_containers(in);
  ConstraintReader reader(in);
  reader.read();
  reader.read_ticket_states();
  fence_for_tickets(in.cluster);
  sort_by_id(in.cluster.colocations);
  sort_by_id(in.cluster.locations);
  sort_by_id(in.cluster.ticket_constraints);
  sort_by_id(in.cluster.orders);
}

}  // namespace relevo::scheduler

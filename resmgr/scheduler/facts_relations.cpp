// Reads location, colocation, order and ticket constraints, and the ticket states. Resource sets, patterns, tags and
// templates are expanded into the resources that they refer to.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/pattern.hpp"
#include "resmgr/scheduler/reading.hpp"

namespace relevo::scheduler {
namespace {

/// Parses the action of an order constraint. Returns `otherwise` if it is absent or unknown.
AgentTask order_task(std::string_view text, AgentTask otherwise) {
  const auto task = task_of(text);
  return task == AgentTask::other ? otherwise : task;
}

/// A `resource_set` element and the resources in it.
struct Members {
  std::vector<ResourceIndex> resources;
  pugi::xml_node set{};
  [[nodiscard]] bool flag(const char* name, bool otherwise) const {
    return parse_bool(xml::attribute_or(set, name)).value_or(otherwise);
  }
};

/// Parses the `constraints` section into the tables.
class Relations {
 public:
  explicit Relations(Reading& in) : in_(in), facts_(in.facts) {}

  void read() {
    for (auto tag = in_.configuration.child("tags").child("tag"); tag; tag = tag.next_sibling("tag"))
      tags_.emplace(xml::attribute_or(tag, "id"), tag);
    for (const auto r : facts_.resources.indexes()) {
      const auto name = xml::attribute_or(facts_.resources[r].element, "template");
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
  std::vector<ResourceIndex> named(std::string_view id, std::string_view constraint);
  std::vector<ResourceIndex> named_by(const pugi::xml_node& constraint, const char* attribute);
  std::vector<Members> sets_of(const pugi::xml_node& constraint);
  Score score_of(const pugi::xml_node& element, std::string_view id, Score otherwise);
  std::optional<Role> role_of(const pugi::xml_node& element, const char* name, std::string_view id);

  void read_location(const pugi::xml_node& constraint);
  /// `set` is the resource set that names the resource. It is empty if the constraint itself names the resource.
  void add_location(const pugi::xml_node& constraint, ResourceIndex resource, const pugi::xml_node& set,
                    const Groups* match);
  void by_rule(const pugi::xml_node& rule, const Location& base, const Groups* match);
  void read_colocation(const pugi::xml_node& constraint);
  void colocate(const pugi::xml_node& constraint, ResourceIndex follower, std::optional<Role> follower_role,
                ResourceIndex leader, std::optional<Role> leader_role, Score score);
  void read_order(const pugi::xml_node& constraint);
  void read_ticket(const pugi::xml_node& constraint);
  std::uint32_t ticket(std::string_view id);

  Reading& in_;
  Facts& facts_;
  std::unordered_map<std::string_view, pugi::xml_node> tags_;
  std::unordered_map<std::string_view, std::vector<ResourceIndex>> from_template_;
};

/// Evaluates the legacy `lifetime` element. A constraint that has one applies only while one of its rules is true.
bool Relations::applies(const pugi::xml_node& constraint) {
  const auto lifetime = constraint.child("lifetime");
  if (!lifetime) return true;
  for (auto rule = lifetime.child("rule"); rule; rule = rule.next_sibling("rule"))
    if (in_.sets.holds(rule, {})) return true;
  return false;
}

/// Returns the resources that an ID refers to. It can name a resource, a template or a tag.
/// An unknown ID adds a warning that names the constraint.
std::vector<ResourceIndex> Relations::named(std::string_view id, std::string_view constraint) {
  if (const auto found = in_.resources.find(id); found != in_.resources.end()) return {found->second};
  if (const auto found = from_template_.find(id); found != from_template_.end()) return found->second;
  if (in_.templates.contains(id)) return {};
  std::vector<ResourceIndex> all;
  if (const auto tag = tags_.find(id); tag != tags_.end()) {
    for (auto r = tag->second.child("obj_ref"); r; r = r.next_sibling("obj_ref")) {
      const auto member = xml::attribute_or(r, "id");
      if (tags_.contains(member)) continue;  // Nested tags are ignored.
      for (const auto one : named(member, constraint)) all.push_back(one);
    }
    return all;
  }
  in_.warn("{}: there is no resource '{}'", constraint, id);
  return all;
}

std::vector<ResourceIndex> Relations::named_by(const pugi::xml_node& constraint, const char* attribute) {
  const auto id = xml::attribute(constraint, attribute);
  return id ? named(*id, xml::attribute_or(constraint, "id")) : std::vector<ResourceIndex>{};
}

/// Returns the resource sets of a constraint, without the empty ones.
std::vector<Members> Relations::sets_of(const pugi::xml_node& constraint) {
  std::vector<Members> sets;
  for (auto child = constraint.child("resource_set"); child; child = child.next_sibling("resource_set")) {
    Members members;
    members.set = in_.sets.resolve(child);
    for (auto r = members.set.child("resource_ref"); r; r = r.next_sibling("resource_ref"))
      for (const auto one : named(xml::attribute_or(r, "id"), xml::attribute_or(constraint, "id")))
        members.resources.push_back(one);
    if (!members.resources.empty()) sets.push_back(std::move(members));
  }
  return sets;
}

Score Relations::score_of(const pugi::xml_node& element, std::string_view id, Score otherwise) {
  const auto text = xml::attribute(element, "score");
  if (!text) return otherwise;
  if (const auto score = model::parse_score(*text)) return *score;
  in_.warn("{}: score=\"{}\" is no score, 0 is taken", id, *text);
  return Score(0);
}

std::optional<Role> Relations::role_of(const pugi::xml_node& element, const char* name, std::string_view id) {
  const auto text = xml::attribute(element, name);
  if (!text) return std::nullopt;
  const auto role = parse_role(*text);
  if (!role) in_.warn("{}: {}=\"{}\" is no role, it is left out", id, name, *text);
  return role;
}

// ---- location

/// Adds a location that scores each node for which the rule is true.
void Relations::by_rule(const pugi::xml_node& reference, const Location& base, const Groups* match) {
  const auto rule = in_.sets.resolve(reference);
  if (!rule) return;
  auto location = base;
  if (const auto role = role_of(rule, "role", base.id)) location.role = *role;
  const auto score = score_of(rule, base.id, Score(0));
  const auto from = with_groups(xml::attribute_or(rule, "score-attribute"), match);
  std::vector<Attribute> parameters, meta;
  Subject subject;
  const auto& resource = facts_.resources[base.resource];
  const auto by_node = [&](const pugi::xml_node& element) {
    for (auto set = element.child("instance_attributes"); set; set = set.next_sibling("instance_attributes"))
      if (in_.sets.resolve(set).child("rule")) return true;
    return false;
  };
  // value-source=param reads the resource's parameters, which can themselves depend on the node through rules.
  const bool parameters_vary = by_node(resource.element) || by_node(resource.template_element);
  in_.sets.collect({resource.element, resource.template_element}, "instance_attributes", {}, parameters);
  in_.sets.collect({resource.element, resource.template_element}, "meta_attributes", {}, meta);
  subject.parameters = &parameters;
  subject.meta = &meta;
  subject.groups = match;
  for (const auto n : facts_.nodes.indexes()) {
    subject.node = &facts_.nodes[n];
    if (parameters_vary) {
      Subject here;
      here.node = subject.node;
      parameters.clear();
      in_.sets.collect({resource.element, resource.template_element}, "instance_attributes", here, parameters);
    }
    if (!in_.sets.holds(rule, subject)) continue;
    if (from.empty()) {
      location.scores.push_back({n, score});
      continue;
    }
    // With score-attribute, a matching node without that attribute is banned. A value that is not a score counts as 0.
    const auto value = value_of(subject.node->attributes, from);
    location.scores.push_back({n, value ? model::parse_score(*value).value_or(Score(0)) : Score(-Score::infinity)});
  }
  facts_.locations.add(std::move(location));
}

void Relations::add_location(const pugi::xml_node& constraint, ResourceIndex resource, const pugi::xml_node& set,
                             const Groups* match) {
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
    const auto index = node != in_.nodes.end() && facts_.nodes[node->second].name == *name ? std::optional(node->second)
                                                                                           : find_node(facts_, *name);
    if (index) location.scores.push_back({*index, score});
    facts_.locations.add(std::move(location));
    return;
  }
  for (auto rule = constraint.child("rule"); rule; rule = rule.next_sibling("rule")) by_rule(rule, location, match);
}

void Relations::read_location(const pugi::xml_node& constraint) {
  const auto id = xml::attribute_or(constraint, "id");
  for (const auto resource : named_by(constraint, "rsc")) add_location(constraint, resource, {}, nullptr);
  for (const auto& members : sets_of(constraint))
    for (const auto resource : members.resources) add_location(constraint, resource, members.set, nullptr);
  auto pattern = xml::attribute_or(constraint, "rsc-pattern");
  if (pattern.empty()) return;
  const bool inverted = pattern.starts_with('!');
  if (inverted) pattern.remove_prefix(1);
  const auto expression = model::Pattern::compile(pattern);
  if (!expression) {
    constexpr std::size_t shown_bytes = 60;
    in_.warn("{}: rsc-pattern=\"{}\" is no regular expression, it is left out", id, pattern.substr(0, shown_bytes));
    return;
  }
  // A pattern matches only configured top-level resources, not group members or the child of a clone.
  for (const auto r : facts_.resources.indexes()) {
    const auto& resource = facts_.resources[r];
    if (resource.parent || resource.orphan || resource.part != Part::none) continue;
    const auto groups = expression->match(resource.id);
    if (groups.has_value() != inverted) add_location(constraint, r, {}, groups ? &*groups : nullptr);
  }
}

// ---- colocation

/// Adds a colocation between two resources, unless it can have no effect.
void Relations::colocate(const pugi::xml_node& constraint, ResourceIndex follower, std::optional<Role> follower_role,
                         ResourceIndex leader, std::optional<Role> leader_role, Score score) {
  if (score.value == 0 || follower == leader || follower_role == Role::stopped || leader_role == Role::stopped) return;
  // A role is ignored for a resource that is not promotable. A colocation with the promoted role of such a primary is
  // dropped, unless the primary is cloned and the dependent is not an interleaved clone.
  const auto& first = facts_.resources[top_of(facts_, follower)];
  if (!first.copies.promotable) follower_role = Role::started;
  if (!facts_.resources[top_of(facts_, leader)].copies.promotable) {
    const bool copy_by_copy = copied_by(facts_, follower) && first.copies.interleave;
    if (leader_role == Role::promoted && (copy_by_copy || !copied_by(facts_, leader))) return;
    leader_role = Role::started;
  }
  Colocation row;
  row.id = xml::attribute_or(constraint, "id");
  row.follower = follower;
  row.leader = leader;
  row.follower_role = follower_role.value_or(Role::started);
  row.leader_role = leader_role.value_or(Role::started);
  row.score = score;
  row.node_attribute = xml::attribute_or(constraint, "node-attribute");
  if (row.node_attribute == "#uname") row.node_attribute = {};
  // `influence` defaults to the dependent's meta attribute `critical`.
  row.influence =
      parse_bool(xml::attribute_or(constraint, "influence")).value_or(facts_.resources[follower].options.critical);
  facts_.colocations.add(row);
}

void Relations::read_colocation(const pugi::xml_node& constraint) {
  const auto id = xml::attribute_or(constraint, "id");
  const auto score = score_of(constraint, id, Score(0));
  const auto followers = named_by(constraint, "rsc"), leaders = named_by(constraint, "with-rsc");
  const auto role = role_of(constraint, "rsc-role", id), with_role = role_of(constraint, "with-rsc-role", id);
  for (const auto follower : followers)
    for (const auto leader : leaders) colocate(constraint, follower, role, leader, with_role, score);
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

void Relations::read_order(const pugi::xml_node& constraint) {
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
    OrderSet first{named_by(constraint, "first"), first_task, false,
                   parse_bool(xml::attribute_or(constraint, "require-all")).value_or(true)};
    OrderSet then{named_by(constraint, "then"), order_task(xml::attribute_or(constraint, "then-action"), first_task),
                  false, true};
    order.sets = {std::move(first), std::move(then)};
  }
  for (const auto& members : sets_of(constraint))
    order.sets.push_back({members.resources, order_task(xml::attribute_or(members.set, "action"), AgentTask::start),
                          members.flag("sequential", true), members.flag("require-all", true)});
  if (std::any_of(order.sets.begin(), order.sets.end(), [](const OrderSet& s) { return s.members.empty(); })) return;
  if (!order.sets.empty()) facts_.orders.push_back(std::move(order));
}

// ---- tickets

/// Returns the index of a ticket. An unknown ticket is added as not granted.
std::uint32_t Relations::ticket(std::string_view id) {
  for (std::uint32_t i = 0; i < facts_.tickets.size(); ++i)
    if (facts_.tickets[i].id == id) return i;
  facts_.tickets.push_back({id, false, false, {}});
  return static_cast<std::uint32_t>(facts_.tickets.size() - 1);
}

void Relations::read_ticket(const pugi::xml_node& constraint) {
  const auto id = xml::attribute_or(constraint, "id");
  const auto add = [&](ResourceIndex resource, std::optional<Role> role) {
    TicketNeed need;
    need.id = id;
    need.ticket = ticket(xml::attribute_or(constraint, "ticket"));
    need.resource = resource;
    need.role = role == Role::promoted ? Role::promoted : Role::started;
    const auto policy = xml::attribute_or(constraint, "loss-policy");
    need.loss_given = !policy.empty();
    need.loss = policy == "demote"   ? LossPolicy::demote
                : policy == "fence"  ? LossPolicy::fence
                : policy == "freeze" ? LossPolicy::freeze
                                     : LossPolicy::stop;
    // The default policy for the promoted role is demote. Without fencing, loss-policy=fence becomes stop.
    if (!need.loss_given && need.role == Role::promoted) need.loss = LossPolicy::demote;
    if (need.loss == LossPolicy::fence && !facts_.options.fencing) need.loss = LossPolicy::stop;
    facts_.ticket_needs.add(need);
  };
  for (const auto resource : named_by(constraint, "rsc")) add(resource, role_of(constraint, "rsc-role", id));
  for (const auto& members : sets_of(constraint))
    for (const auto resource : members.resources) add(resource, role_of(members.set, "role", id));
}

void Relations::read_ticket_states() {
  for (auto state = in_.status.child("tickets").child("ticket_state"); state;
       state = state.next_sibling("ticket_state")) {
    auto& row = facts_.tickets[ticket(xml::attribute_or(state, "id"))];
    row.granted = parse_bool(xml::attribute_or(state, "granted")).value_or(false);
    row.standby = parse_bool(xml::attribute_or(state, "standby")).value_or(false);
    for (auto a = state.first_attribute(); a; a = a.next_attribute()) row.attributes.push_back({a.name(), a.value()});
  }
}

/// Applies loss-policy=fence: marks each node as unclean on which a managed resource has the role without the ticket.
void fence_for_tickets(Facts& facts) {
  for (const auto& need : facts.ticket_needs) {
    const auto& ticket = facts.tickets[need.ticket];
    if (ticket.granted || need.loss != LossPolicy::fence) continue;
    for (const auto p : primitives_of(facts, need.resource))
      for (const auto i : facts.resources[p].instances)
        for (const auto r : facts.instances[i].active) {
          const auto& record = facts.records[r];
          auto& node = facts.nodes[record.node];
          if (node.unclean || !facts.resources[p].options.managed ||
              (need.role == Role::promoted && record.role != Role::promoted))
            continue;
          accuse(node, FenceCause::ticket_lost, i);
        }
  }
}

void sort_by_id(auto& rows) {
  std::stable_sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
}

}  // namespace

/// Adds a mandatory colocation of each primitive with the resource that its meta attribute `container` names.
void add_containers(Reading& in) {
  auto& facts = in.facts;
  for (const auto r : facts.resources.indexes()) {
    const auto name = facts.resources[r].options.container;
    if (name.empty() || facts.resources[r].kind != ResourceKind::primitive) continue;
    const auto container = in.resources.find(name);
    if (container == in.resources.end() || container->second == r) continue;
    // If the container provides a guest node, only the connection runs on its host. Other resources run in the guest.
    const bool makes_node = !facts.resources[container->second].options.remote_node.empty();
    if (makes_node && facts.resources[r].part != Part::connection) continue;
    Colocation row;
    row.follower = r;
    row.leader = container->second;
    row.score = Score(Score::infinity);
    facts.colocations.add(row);
  }
}

void read_relations(Reading& in) {
  add_containers(in);
  Relations relations(in);
  relations.read();
  relations.read_ticket_states();
  fence_for_tickets(in.facts);
  sort_by_id(in.facts.colocations);
  sort_by_id(in.facts.locations);
  sort_by_id(in.facts.ticket_needs);
  sort_by_id(in.facts.orders);
}

}  // namespace relevo::scheduler

// Reads the configuration and the node states. See cluster.hpp.
//
// The checker does not evaluate rules. It skips attribute sets that have one.
#include "tests/plan_check/cluster.hpp"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::plan_check {
namespace {

constexpr std::int64_t infinity = 1'000'000;

std::string attribute(const pugi::xml_node& element, const char* name, const char* fallback = "") {
  return element.attribute(name).as_string(fallback);
}

bool flag_attribute(const pugi::xml_node& element, const char* name, bool fallback) {
  return parse_bool(attribute(element, name)).value_or(fallback);
}

std::string role_of(const pugi::xml_node& element, const char* name) {
  const std::string role = to_lower(attribute(element, name));
  if (role == "promoted" || role == "master") return "Promoted";
  if (role == "unpromoted" || role == "slave") return "Unpromoted";
  return role == "stopped" ? "Stopped" : "";
}

/// Accepts `true`, `online` and the timestamps that Pacemaker 2.1.7 and later write.
bool is_up(const std::string& text) { return text == "online" || text == "true" || number(text) > 0; }

class ConfigurationReader {
 public:
  explicit ConfigurationReader(const cib::Document& document) : root_(document.root()) {}

  Cluster read() {
    const pugi::xml_node configuration = root_.child("configuration");
    add_pairs(configuration.child("crm_config"), "cluster_property_set", cluster_.properties);
    cluster_.fencing = flag(cluster_.properties, "fencing-enabled", flag(cluster_.properties, "stonith-enabled", true));
    add_pairs(configuration.child("rsc_defaults"), "meta_attributes", resource_defaults_);
    add_pairs(configuration.child("op_defaults"), "meta_attributes", operation_defaults_);
    for (const pugi::xml_node node : configuration.child("nodes").children("node")) read_node(node);
    for (const pugi::xml_node resource : configuration.child("resources").children())
      read_resource(resource, Primitive{});
    for (const pugi::xml_node state : root_.child("status").children("node_state")) read_state(state);
    // Without clone-max, a clone may have one instance for each node.
    for (auto& [name, primitive] : cluster_.primitives)
      if (primitive.clone_max < 0) primitive.clone_max = static_cast<std::int64_t>(cluster_.nodes.size());
    for (const pugi::xml_node constraint : configuration.child("constraints").children()) read_constraint(constraint);
    read_history(root_.child("status"), cluster_);
    return std::move(cluster_);
  }

 private:
  [[nodiscard]] pugi::xml_node by_id(const std::string& id, std::string_view tag) const {
    return root_.find_node([&](const pugi::xml_node& e) { return tag == e.name() && id == e.attribute("id").value(); });
  }

  [[nodiscard]] pugi::xml_node resolve(const pugi::xml_node& element) const {
    return element.attribute("id-ref") ? by_id(attribute(element, "id-ref"), element.name()) : element;
  }

  /// Adds the pairs that `into` does not have yet. Of several sets, the higher score wins, then the later set.
  void add_pairs(const pugi::xml_node& owner, const char* tag, Pairs& into) const {
    std::vector<pugi::xml_node> sets;
    for (const pugi::xml_node set : owner.children(tag)) sets.insert(sets.begin(), resolve(set));
    const auto rank = [](const pugi::xml_node& set) {
      return attribute(set, "id") == "cib-bootstrap-options" ? infinity + 1 : number(attribute(set, "score"));
    };
    std::stable_sort(sets.begin(), sets.end(), [&](const auto& a, const auto& b) { return rank(a) > rank(b); });
    for (const pugi::xml_node& set : sets)
      if (!set.child("rule"))
        for (const pugi::xml_node pair : set.children("nvpair"))
          into.emplace(attribute(resolve(pair), "name"), attribute(resolve(pair), "value"));
  }

  void read_node(const pugi::xml_node& element) {
    ClusterNode& node = cluster_.nodes[attribute(element, "uname")];
    node.is_member = attribute(element, "type") != "remote" && attribute(element, "type") != "ping";
    add_pairs(element, "instance_attributes", node.attributes);
    add_pairs(element, "utilization", node.capacity);
  }

  void read_state(const pugi::xml_node& state) {
    const auto found = cluster_.nodes.find(node_name(state));
    if (found == cluster_.nodes.end()) return;
    ClusterNode& node = found->second;
    Pairs attributes, capacity;
    add_pairs(state.child("transient_attributes"), "instance_attributes", attributes);
    add_pairs(state.child("transient_attributes"), "utilization", capacity);
    for (const auto& [name, value] : attributes) node.attributes[name] = value;
    for (const auto& [name, value] : capacity) node.capacity[name] = value;
    if (!node.is_member) return;
    const bool connected = is_up(attribute(state, "in_ccm")) && is_up(attribute(state, "crmd"));
    const bool leaving = number(get(node.attributes, "shutdown")) != 0;
    const bool expected = attribute(state, "expected") == "member";
    node.online = connected && attribute(state, "join") == "member" && (expected || leaving || !cluster_.fencing);
    node.joining = connected && !node.online;
    node.lost = !connected && expected && !leaving;
  }

  /// `outer` holds what the enclosing resources contribute. Returns the primitives in `element`.
  std::vector<std::string> read_resource(const pugi::xml_node& element, Primitive outer) {
    const std::string tag = element.name(), id = attribute(element, "id");
    if (tag == "template") return {};
    const pugi::xml_node base =
        element.attribute("template") ? by_id(attribute(element, "template"), "template") : pugi::xml_node();
    Pairs meta;
    add_pairs(element, "meta_attributes", meta);
    add_pairs(base, "meta_attributes", meta);
    meta.merge(outer.meta);
    outer.meta = meta;
    meta.insert(resource_defaults_.begin(), resource_defaults_.end());
    if (tag == "primitive") {
      outer.meta = meta;
      read_primitive(element, base, std::move(outer));
      return cluster_.members[id] = {id};
    }
    if (tag == "clone" || tag == "master") read_clone(element, meta, outer);
    if (tag == "bundle") read_bundle(element, outer);
    std::vector<std::string> all;
    for (const pugi::xml_node child : element.children())
      if (std::string_view(child.name()) == "primitive" || std::string_view(child.name()) == "group")
        for (std::string& name : read_resource(child, outer)) all.push_back(std::move(name));
    if (tag == "group") add_group_constraints(id, all, meta, !outer.parent.empty());
    return cluster_.members[id] = all;
  }

  void read_clone(const pugi::xml_node& element, const Pairs& meta, Primitive& limits) const {
    limits.parent = attribute(element, "id");
    limits.clone_max = number(get(meta, "clone-max", "-1"));
    limits.clone_node_max = number(get(meta, "clone-node-max", "1"));
    const bool schema_4 = attribute(root_, "validate-with").starts_with("pacemaker-4");
    limits.unique = flag(meta, "globally-unique", schema_4 && limits.clone_node_max > 1);
    // Only agents with parameters can tell unique instances apart.
    limits.unique &= !element.select_node(".//primitive[@class and @class!='ocf' and @class!='stonith']");
    limits.promotable = std::string_view(element.name()) == "master" || flag(meta, "promotable", false);
    limits.promoted_max = number(get(meta, "promoted-max", get(meta, "master-max", "1")));
    limits.promoted_node_max = number(get(meta, "promoted-node-max", get(meta, "master-node-max", "1")));
  }

  void read_bundle(const pugi::xml_node& element, Primitive& limits) {
    const pugi::xml_node runtime = element.find_child([](const pugi::xml_node& e) { return e.attribute("image"); });
    limits.parent = attribute(element, "id");
    limits.in_bundle = true;
    limits.promoted_max = runtime.attribute("promoted-max").as_int(runtime.attribute("masters").as_int(0));
    if (limits.promoted_max == 0 && flag(limits.meta, "promotable", false)) limits.promoted_max = 1;
    limits.promotable = limits.promoted_max > 0;
    limits.clone_max = runtime.attribute("replicas").as_llong(std::max<std::int64_t>(limits.promoted_max, 1));
    for (std::int64_t replica = 0; replica < limits.clone_max; ++replica) {
      const std::string node = fmt::format("{}-{}", limits.parent, replica);
      const std::string container = fmt::format("{}-{}-{}", limits.parent, runtime.name(), replica);
      cluster_.nodes[node].container = container;
      cluster_.primitives[container].meta = cluster_.primitives[node].meta = limits.meta;
      // The container uses the host's capacity on behalf of the resource inside it.
      add_pairs(element.child("primitive"), "utilization", cluster_.primitives[container].utilization);
    }
  }

  void read_primitive(const pugi::xml_node& element, const pugi::xml_node& base, Primitive primitive) {
    const std::string id = attribute(element, "id");
    const pugi::xml_node agent = base ? base : element;
    const std::string standard = attribute(agent, "class");
    primitive.is_fence_device = standard == "stonith";
    primitive.is_connection = attribute(agent, "type") == "remote" && attribute(agent, "provider") == "pacemaker";
    for (const pugi::xml_node& owner : {element, base}) {
      if (!primitive.in_bundle) add_pairs(owner, "utilization", primitive.utilization);
      for (const pugi::xml_node op : resolve(owner.child("operations")).children("op")) {
        Pairs& pairs = primitive.operations.emplace_back();
        for (const pugi::xml_attribute each : op.attributes()) pairs.emplace(each.name(), each.value());
        add_pairs(op, "meta_attributes", pairs);
        pairs.insert(operation_defaults_.begin(), operation_defaults_.end());
      }
    }
    if (primitive.is_connection) cluster_.nodes[id].is_member = false;
    if (const std::string guest = get(primitive.meta, "remote-node");
        !guest.empty() && !cluster_.node(guest).is_member) {
      cluster_.nodes[guest].container = id;
      cluster_.primitives[guest].meta = primitive.meta;
    }
    cluster_.primitives[id] = std::move(primitive);
  }

  void add_group_constraints(const std::string& id, const std::vector<std::string>& members, const Pairs& meta,
                             bool cloned) {
    for (std::size_t i = 1; i < members.size(); ++i) {
      if (flag(meta, "ordered", true))
        cluster_.orders.push_back({id, members[i - 1], members[i], "start", "start", "", true, cloned});
      if (flag(meta, "collocated", true)) cluster_.colocations.push_back({id, members[i - 1], members[i], "", "", ""});
    }
  }

  /// Returns the resources that an id stands for: itself, the members of a tag, or the users of a template.
  [[nodiscard]] std::vector<std::string> expand(const std::string& id) const {
    if (cluster_.members.contains(id)) return {id};
    std::vector<std::string> all;
    if (id.empty()) return all;
    for (const pugi::xml_node reference : by_id(id, "tag").children("obj_ref"))
      if (cluster_.members.contains(attribute(reference, "id"))) all.push_back(attribute(reference, "id"));
    for (const pugi::xpath_node& found : root_.select_nodes("configuration/resources//primitive[@template]"))
      if (attribute(found.node(), "template") == id) all.push_back(attribute(found.node(), "id"));
    return all;
  }

  struct ResourceSet {
    pugi::xml_node element;
    std::vector<std::string> members;
    bool sequential = true;
  };

  [[nodiscard]] std::vector<ResourceSet> sets_of(const pugi::xml_node& constraint) const {
    std::vector<ResourceSet> sets;
    for (const pugi::xml_node child : constraint.children("resource_set")) {
      ResourceSet set{resolve(child), {}, flag_attribute(resolve(child), "sequential", true)};
      for (const pugi::xml_node reference : set.element.children("resource_ref"))
        for (std::string& id : expand(attribute(reference, "id"))) set.members.push_back(std::move(id));
      if (!set.members.empty()) sets.push_back(std::move(set));
    }
    return sets;
  }

  void read_constraint(const pugi::xml_node& element) {
    const std::string_view tag = element.name();
    if (tag == "rsc_location") cluster_.limits_discovery |= !element.attribute("resource-discovery").empty();
    if (element.child("lifetime")) return;
    if (tag == "rsc_order") read_order(element);
    if (tag == "rsc_colocation") read_colocation(element);
    if (tag != "rsc_ticket" || attribute(element, "loss-policy") != "freeze") return;
    std::vector<std::string> ids = expand(attribute(element, "rsc"));
    for (const ResourceSet& set : sets_of(element)) ids.insert(ids.end(), set.members.begin(), set.members.end());
    for (const std::string& id : ids) cluster_.frozen.insert(cluster_.members[id].begin(), cluster_.members[id].end());
  }

  void read_order(const pugi::xml_node& element) {
    const bool by_score = !element.attribute("score") || number(attribute(element, "score")) != 0;
    if (attribute(element, "kind", by_score ? "Mandatory" : "Optional") != "Mandatory") return;
    const auto add = [&](const std::string& first, const std::string& does, const std::string& then,
                         const std::string& follows) {
      cluster_.orders.push_back(
          {attribute(element, "id"), first, then, does, follows, "", flag_attribute(element, "symmetrical", true)});
    };
    const std::string first_action = attribute(element, "first-action", "start");
    if (flag_attribute(element, "require-all", true))
      for (const std::string& first : expand(attribute(element, "first")))
        for (const std::string& then : expand(attribute(element, "then")))
          add(first, first_action, then, attribute(element, "then-action", first_action.c_str()));
    const std::vector<ResourceSet> sets = sets_of(element);
    for (std::size_t s = 0; s < sets.size(); ++s) {
      const ResourceSet& set = sets[s];
      const std::string action = attribute(set.element, "action", "start");
      for (std::size_t i = 1; set.sequential && i < set.members.size(); ++i)
        add(set.members[i - 1], action, set.members[i], action);
      if (s + 1 == sets.size() || !flag_attribute(set.element, "require-all", true)) continue;
      const ResourceSet& next = sets[s + 1];
      for (std::size_t i = set.sequential ? set.members.size() - 1 : 0; i < set.members.size(); ++i)
        for (std::size_t k = 0; k < (next.sequential ? 1 : next.members.size()); ++k)
          add(set.members[i], action, next.members[k], attribute(next.element, "action", "start"));
    }
  }

  void read_colocation(const pugi::xml_node& element) {
    const auto add = [&](std::int64_t score, const std::string& primary, const std::string& primary_role,
                         const std::string& dependent, const std::string& dependent_role) {
      if (std::abs(score) < infinity || primary == dependent) return;
      if (primary_role == "Stopped" || dependent_role == "Stopped") return;
      (score > 0 ? cluster_.colocations : cluster_.anti_colocations)
          .push_back({attribute(element, "id"), primary, dependent, primary_role, dependent_role,
                      attribute(element, "node-attribute")});
    };
    const std::int64_t score = number(attribute(element, "score"));
    for (const std::string& primary : expand(attribute(element, "with-rsc")))
      for (const std::string& dependent : expand(attribute(element, "rsc")))
        add(score, primary, role_of(element, "with-rsc-role"), dependent, role_of(element, "rsc-role"));
    for (const ResourceSet& set : sets_of(element)) {
      const std::int64_t own = set.element.attribute("score") ? number(attribute(set.element, "score")) : score;
      const std::string role = role_of(set.element, "role");
      for (std::size_t i = 1; set.sequential && i < set.members.size(); ++i)
        for (std::size_t k = own < 0 ? 0 : i - 1; k < i; ++k) add(own, set.members[k], role, set.members[i], role);
    }
  }

  pugi::xml_node root_;
  Cluster cluster_;
  Pairs resource_defaults_, operation_defaults_;
};

}  // namespace

std::string get(const Pairs& pairs, std::string_view name, std::string_view fallback) {
  const auto found = pairs.find(name);
  return found == pairs.end() ? std::string(fallback) : found->second;
}

bool flag(const Pairs& pairs, std::string_view name, bool fallback) {
  return parse_bool(get(pairs, name)).value_or(fallback);
}

std::int64_t number(std::string_view text) {
  if (text.ends_with("INFINITY")) return text.starts_with('-') ? -infinity : infinity;
  if (text.starts_with('+')) text.remove_prefix(1);
  std::int64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

std::string without_instance(const std::string& name) { return name.substr(0, name.find(':')); }

std::string node_name(const pugi::xml_node& state) {
  const pugi::xml_node nodes = state.parent().parent().child("configuration").child("nodes");
  const pugi::xml_node configured = nodes.find_child_by_attribute("node", "id", state.attribute("id").value());
  return attribute(configured ? configured : state, "uname");
}

const Primitive& Cluster::primitive(const std::string& name) const {
  static const Primitive unknown;
  // An instance number on a resource that is not cloned marks an orphan.
  const auto found = primitives.find(without_instance(name));
  if (found == primitives.end() || (found->first != name && found->second.parent.empty())) return unknown;
  return found->second;
}

std::string Cluster::normalized(const std::string& name) const {
  const Primitive& found = primitive(name);
  return found.parent.empty() || found.unique ? name : without_instance(name);
}

const ClusterNode& Cluster::node(const std::string& name) const {
  static const ClusterNode unknown;
  const auto found = nodes.find(name);
  return found == nodes.end() ? unknown : found->second;
}

bool Cluster::is_managed(const std::string& name, const std::string& on_node) const {
  const auto allows = [](const Pairs& meta) {
    return flag(meta, "is-managed", true) && !flag(meta, "maintenance", false);
  };
  // A remote or guest node is in maintenance while its connection is unmanaged.
  return allows(primitive(name).meta) && (node(on_node).is_member || allows(primitive(on_node).meta)) &&
         !flag(properties, "maintenance-mode", false) && !flag(node(on_node).attributes, "maintenance", false) &&
         !frozen.contains(without_instance(name));
}

Cluster read_cluster(const cib::Document& document) { return ConfigurationReader(document).read(); }

}  // namespace relevo::plan_check

// Reads the `resources` section: the resource tree, meta attributes and operations. Also creates the implicit resources
// of bundles and guest nodes.
#include <algorithm>
#include <utility>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/scheduler.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/model/start_alone.hpp"
#include "resmgr/scheduler/input/read_context.hpp"

namespace relevo::scheduler {
namespace {

using Inherited = std::vector<Attribute>;  ///< The meta attributes that are set on a parent.

/// Returns `configured` (the meta attributes of the resource, its template and its parents) completed from
/// rsc_defaults.
std::vector<Attribute> with_rsc_defaults(ReadContext& in, const Resource& resource, const Inherited& configured) {
  auto all = configured;
  const auto defaults = in.configuration.child("rsc_defaults");
  if (in.defaults_vary) {
    in.sets.collect({defaults}, "meta_attributes", rule_context_for(resource), all);
  } else {
    for (const auto& a : in.resource_defaults)
      if (!value_of(configured, a.name)) all.push_back(a);
  }
  return all;
}

/// Counts the cluster nodes. It reads the XML because the node table is built after the resources.
std::size_t count_cluster_nodes(const ReadContext& in) {
  std::size_t count = 0;
  for (const auto node : in.configuration.child("nodes").children("node")) {
    const auto type = xml::attribute_or(node, "type");
    if (type != "remote" && type != "ping") ++count;
  }
  return count;
}

/// Returns the effective `requires`. The default is `fencing`. It is lowered to `quorum` for fence devices and when
/// fencing is disabled.
Requires read_requires(ReadContext& in, const Resource& resource, const std::vector<Attribute>& meta) {
  const bool fencing = in.cluster.options.fencing;
  const auto text = value_of(meta, "requires").value_or("");
  if (text == "nothing")
    return fencing && cib::is_service_member(resource.element) ? Requires::fencing : Requires::nothing;
  const bool starts_alone = parse_bool(value_of(meta, model::start_alone_attribute).value_or("")).value_or(false);
  if (text.empty() && starts_alone && model::start_alone_applies(count_cluster_nodes(in), fencing))
    return Requires::nothing;
  if (text == "quorum" || !fencing || resource.is_fence_device()) return Requires::quorum;
  if (text == "unfencing") return Requires::unfencing;
  if (!text.empty() && text != "fencing") in.warn(msg::scheduler::unknown_requires(resource.id, text));
  return Requires::fencing;
}

std::optional<MultipleActive> parse_multiple_active(std::string_view text) {
  if (text == "stop_start") return MultipleActive::stop_start;
  if (text == "stop_only") return MultipleActive::stop_only;
  if (text == "block") return MultipleActive::block;
  if (text == "stop_unexpected") return MultipleActive::stop_unexpected;
  return std::nullopt;
}

/// Parses the meta attributes that apply to all kinds of resources.
ResourceOptions read_options_of(ReadContext& in, const Resource& resource, const std::vector<Attribute>& meta) {
  const auto id = resource.id;
  ResourceOptions options = in.default_options;
  Score priority(options.priority);
  read_value(in, meta, "priority", priority, id);
  options.priority = priority.value;
  options.has_stickiness = value_of(meta, "resource-stickiness").has_value();
  read_value(in, meta, "resource-stickiness", options.stickiness, id);
  options.stickiness = std::max(Score(0), options.stickiness);
  if (const auto role = value_of(meta, "target-role")) {
    options.target_role = parse_role(*role);
    if (!options.target_role) in.warn(msg::scheduler::invalid_role(id, "target-role", *role));
  }
  read_value(in, meta, "maintenance", options.maintenance, id);
  options.maintenance |= in.cluster.options.maintenance;
  read_value(in, meta, "is-managed", options.managed, id);
  options.managed &= !options.maintenance;
  read_value(in, meta, "critical", options.critical, id);
  // allow-migrate defaults to true for connections, so that moving one does not restart the resources on its node.
  options.allow_migrate |= resource.is_connection();
  read_value(in, meta, "allow-migrate", options.allow_migrate, id);
  read_value(in, meta, "allow-unhealthy-nodes", options.allow_unhealthy, id);
  options.requires_ = read_requires(in, resource, meta);
  if (const auto text = value_of(meta, "multiple-active")) {
    const auto response = parse_multiple_active(*text);
    options.multiple_active = response.value_or(options.multiple_active);
    if (!response) in.warn(msg::scheduler::unknown_option_value(id, "multiple-active", *text));
  }
  read_value(in, meta, "migration-threshold", options.migration_threshold, id);
  if (options.migration_threshold < Score(0)) options.migration_threshold = Score(Score::infinity);
  read_value(in, meta, "failure-timeout", options.failure_timeout, id);
  options.container = value_of(meta, "container").value_or("");
  options.remote_node = value_of(meta, "remote-node").value_or("");
  return options;
}

/// Marks a clone-max that is not configured. apply_clone_defaults() replaces it with the number of nodes.
constexpr std::uint32_t clone_max_unset = ~0U;

/// Parses the meta attributes of a clone. A current name overrides its legacy `master-*` name.
CloneOptions read_clone_options(ReadContext& in, const Resource& clone, const std::vector<Attribute>& meta) {
  const auto id = clone.id;
  CloneOptions clone_options = in.default_clone_options;
  read_value(in, meta, "clone-node-max", clone_options.node_max, id);
  // Since Pacemaker 3, globally-unique defaults to true if clone-node-max is above 1.
  clone_options.unique = in.cluster.options.pacemaker_3 && clone_options.node_max > 1;
  read_value(in, meta, "globally-unique", clone_options.unique, id);
  if (!clone_options.unique) clone_options.node_max = 1;
  read_value(in, meta, "clone-max", clone_options.max, id);
  if (clone_options.unique && clone_options.max != clone_max_unset && clone_options.max > max_instances) {
    in.warn(msg::scheduler::clone_max_limited(id, max_instances));
    clone_options.max = max_instances;
  }
  read_value(in, meta, "promotable", clone_options.promotable, id);
  clone_options.promotable |= std::string_view(clone.element.name()) == "master";
  for (const auto* name : {"master-max", "promoted-max"}) read_value(in, meta, name, clone_options.promoted_max, id);
  for (const auto* name : {"master-node-max", "promoted-node-max"})
    read_value(in, meta, name, clone_options.promoted_node_max, id);
  read_value(in, meta, "clone-min", clone_options.min, id);
  read_value(in, meta, "interleave", clone_options.interleave, id);
  read_value(in, meta, "ordered", clone_options.ordered, id);
  read_value(in, meta, "notify", clone_options.notify, id);
  return clone_options;
}

/// Parses the built-in defaults of all meta attributes.
void read_builtin_defaults(ReadContext& in) {
  std::vector<Attribute> defaults;
  for (const auto& attribute : model::meta_attributes())
    if (!attribute.default_value.empty()) defaults.push_back({attribute.name, attribute.default_value});
  in.default_options = read_options_of(in, {}, defaults);
  in.default_options.target_role.reset();  // The default, Started, restricts nothing, so it is stored as unset.
  in.default_clone_options = read_clone_options(in, {}, defaults);
  in.default_clone_options.max = clone_max_unset;
}

// ---- operations

std::optional<OnFail> parse_on_fail(std::string_view text) {
  constexpr std::pair<std::string_view, OnFail> words[] = {
      {"restart", OnFail::restart}, {"ignore", OnFail::ignore}, {"nothing", OnFail::ignore},
      {"block", OnFail::block},     {"stop", OnFail::stop},     {"demote", OnFail::demote},
      {"standby", OnFail::standby}, {"fence", OnFail::fence},   {"restart-container", OnFail::restart_container}};
  for (const auto& [word, value] : words)
    if (text == word) return value;
  return std::nullopt;
}

}  // namespace

OnFail effective_on_fail(const ClusterState& cluster, const Resource& resource, const Operation& operation,
                         std::optional<OnFail> configured) {
  const bool fencing = cluster.options.fencing;
  if (configured == OnFail::fence && !fencing) return OnFail::stop;
  // After a failed stop, the resource may still be active. on-fail=stop, standby and demote cannot ensure that it has
  // stopped, so the default applies instead.
  if (operation.task == AgentTask::stop) {
    const bool is_allowed = configured == OnFail::restart || configured == OnFail::ignore ||
                            configured == OnFail::block || configured == OnFail::fence;
    if (is_allowed) return *configured;
    if (!resource.options.container.empty()) return OnFail::restart_container;
    // Without fencing, a connection is stopped again rather than blocked, because it leaves nothing running.
    return fencing ? OnFail::fence : resource.is_connection() ? OnFail::restart : OnFail::block;
  }
  // on-fail=demote applies only to a promote and to a monitor of the promoted role.
  const bool of_promoted = operation.task == AgentTask::promote ||
                           (operation.task == AgentTask::monitor && operation.role == Role::promoted);
  if (configured == OnFail::demote && !of_promoted) configured = std::nullopt;
  if (configured == OnFail::restart_container && resource.options.container.empty()) configured = std::nullopt;
  return configured.value_or(resource.options.container.empty() ? OnFail::restart : OnFail::restart_container);
}

Operation implicit_operation(const ClusterState& cluster, const Resource& resource, std::string_view name,
                             Milliseconds interval) {
  Operation op;
  op.name = name;
  op.task = task_of(name);
  op.interval = interval;
  const auto defaults = operation_settings(cluster, resource, op);
  if (const auto delay = value_of(defaults, "start-delay"))
    op.start_delay = parse_duration(*delay).value_or(op.start_delay);
  if (const auto timeout = value_of(defaults, "timeout")) op.timeout = parse_duration(*timeout).value_or(op.timeout);
  const auto on_fail = value_of(defaults, "on-fail");
  op.on_fail = effective_on_fail(cluster, resource, op, on_fail ? parse_on_fail(*on_fail) : std::nullopt);
  return op;
}

std::vector<Attribute> operation_settings(const ClusterState& cluster, const Resource& resource, const Operation& op) {
  std::vector<Attribute> all;
  for (auto a = op.element.first_attribute(); a; a = a.next_attribute()) all.push_back({a.name(), a.value()});
  auto context = rule_context_for(resource);
  context.operation = op.name;
  context.interval = op.interval;
  AttributeSets sets(cluster);
  sets.collect({op.element}, "meta_attributes", context, all);
  sets.collect({cluster.configuration.child("op_defaults")}, "meta_attributes", context, all);
  return all;
}

Operation default_operation(const ClusterState& cluster, ResourceIndex resource, std::string_view name) {
  return implicit_operation(cluster, cluster.resources[resource], name, Milliseconds(0));
}

namespace {

/// Parses one `op` element. The precedence is: its XML attributes, its meta attributes, op_defaults.
void read_operation(ReadContext& in, const Resource& resource, const pugi::xml_node& element,
                    std::vector<Operation>& into) {
  std::vector<Attribute> all;
  for (auto a = element.first_attribute(); a; a = a.next_attribute()) all.push_back({a.name(), a.value()});
  Operation op;
  op.element = element;
  op.id = value_of(all, "id").value_or("");
  op.name = value_of(all, "name").value_or("");
  op.task = task_of(op.name);
  read_value(in, all, "interval", op.interval, op.id);
  auto context = rule_context_for(resource);
  context.operation = op.name;
  context.interval = op.interval;
  in.sets.collect({element}, "meta_attributes", context, all);
  in.sets.collect({in.configuration.child("op_defaults")}, "meta_attributes", context, all);
  read_value(in, all, "timeout", op.timeout, op.id);
  read_value(in, all, "start-delay", op.start_delay, op.id);
  read_value(in, all, "enabled", op.enabled, op.id);
  if (const auto role = value_of(all, "role")) op.role = parse_role(*role);
  if (const auto origin = value_of(all, "interval-origin")) op.interval_origin = in.sets.date(*origin, op.id);
  const auto on_fail = value_of(all, "on-fail");
  const auto configured = on_fail ? parse_on_fail(*on_fail) : std::nullopt;
  if (on_fail && !configured) in.warn(msg::scheduler::unknown_option_value(op.id, "on-fail", *on_fail));
  op.on_fail = effective_on_fail(in.cluster, resource, op, configured);
  if (configured && *configured != op.on_fail && element.attribute("on-fail"))
    in.warn(msg::scheduler::on_fail_not_applicable(op.id, *on_fail));
  op.blocks = configured == OnFail::block;
  into.push_back(op);
}

/// Reads the operations of a primitive and its template. An operation of the primitive overrides those of the template
/// that have the same name and role.
void read_operations(ReadContext& in, Resource& resource) {
  std::vector<Operation> found;
  for (const auto& owner : {resource.element, resource.template_element}) {
    const auto own = found.size();
    for (auto list = owner.child("operations"); list; list = list.next_sibling("operations")) {
      const auto resolved = in.sets.resolve(list);
      for (auto op = resolved.child("op"); op; op = op.next_sibling("op")) {
        read_operation(in, resource, op, found);
        const auto& last = found.back();
        const bool overridden =
            std::any_of(found.begin(), found.begin() + static_cast<std::ptrdiff_t>(own),
                        [&](const Operation& o) { return o.name == last.name && o.role == last.role; });
        if (overridden) found.pop_back();
      }
    }
  }
  resource.operations = {in.cluster.operations.next().value, static_cast<std::uint32_t>(found.size())};
  for (auto& op : found) in.cluster.operations.add(op);
}

// ---- the resource tree

/// Adds a resource with its ID and agent. read_row() fills in the rest.
ResourceIndex add_row(ReadContext& in, const pugi::xml_node& element, ResourceKind kind,
                      std::optional<ResourceIndex> parent) {
  Resource row;
  row.id = xml::attribute_or(element, "id");
  row.kind = kind;
  row.parent = parent;
  row.element = element;
  if (const auto name = xml::attribute(element, "template")) {
    const auto found = in.templates.find(*name);
    if (found != in.templates.end())
      row.template_element = found->second;
    else
      in.warn(msg::scheduler::unknown_template(row.id, *name));
  }
  const auto& agent = row.template_element && !xml::attribute(element, "type") ? row.template_element : element;
  row.agent_class = xml::attribute_or(agent, "class");
  row.provider = xml::attribute_or(agent, "provider");
  row.type = xml::attribute_or(agent, "type");
  const auto at = in.cluster.resources.add(std::move(row));
  in.resources.emplace(in.cluster.resources[at].id, at);
  return at;
}

ResourceKind kind_of(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  if (name == "group") return ResourceKind::group;
  if (name == "clone" || name == "master") return ResourceKind::clone;
  return name == "bundle" ? ResourceKind::bundle : ResourceKind::primitive;
}

bool is_resource(std::string_view name) {
  return name == "primitive" || name == "group" || name == "clone" || name == "master" || name == "bundle";
}

void read_row(ReadContext& in, ResourceIndex at, const Inherited& from_parent);

/// Reads the children of a resource. All of them are added before any is read, so that their indexes are consecutive.
void read_children(ReadContext& in, ResourceIndex at, const Inherited& configured) {
  auto& table = in.cluster.resources;
  const auto first = table.next().value;
  for (auto child = xml::first_element(table[at].element); child; child = xml::next_element(child))
    if (is_resource(child.name())) add_row(in, child, kind_of(child), at);
  const Range<ResourceIndex> children{first, table.next().value - first};
  table[at].children = children;
  for (const auto child : children) {
    table[child].clone = table[at].clone;
    read_row(in, child, configured);
  }
}

// ---- bundles

}  // namespace

std::string address_after(std::string_view first, std::uint32_t offset) {
  auto address = parse_ip(first);
  if (!address) return std::string(first);
  // Add to the 4 bytes of an IPv4 address or the 16 bytes of an IPv6 address, starting with the last.
  std::uint64_t carry = offset;
  for (auto i = address->family == Address::Family::v4 ? 4U : 16U; i-- > 0 && carry > 0;) {
    carry += address->bytes[i];
    address->bytes[i] = static_cast<std::uint8_t>(carry & 0xff);
    carry >>= 8;
  }
  return ip_text(*address);
}

namespace {

pugi::xml_node container_of(const pugi::xml_node& bundle) {
  for (const auto* name : {"docker", "podman", "rkt"})
    if (const auto found = bundle.child(name)) return found;
  return {};
}

/// Adds the recurring monitor of an implicit resource: every 30 seconds for a connection, otherwise every 60 seconds.
void add_monitor(ReadContext& in, Resource& of) {
  const bool is_connection = of.part == BundlePart::connection;
  auto op = implicit_operation(in.cluster, of, "monitor", std::chrono::seconds(is_connection ? 30 : 60));
  if (is_connection) op.timeout = std::chrono::seconds(30);
  of.operations = {in.cluster.operations.add(op).value, 1};
}

/// Adds one implicit primitive to a bundle, and registers the names that its instances have in histories.
/// `type` is the container technology, such as `docker`.
void add_part(ReadContext& in, ResourceIndex bundle, BundlePart part, std::string_view type) {
  const auto parent = in.cluster.resources[bundle];  // Copied, because adding a row invalidates references.
  Resource row;
  const auto word = part == BundlePart::container ? std::string(type) : part == BundlePart::address ? "ip" : "remote";
  row.id = in.store_string(fmt::format("{}-{}", parent.id, word));
  row.part = part;
  row.parent = bundle;
  row.options = parent.options;
  row.options.container = {};
  row.options.remote_node = {};
  row.clone = parent.clone;
  row.clone.unique = true;
  row.agent_class = "ocf";
  row.provider = part == BundlePart::connection ? "pacemaker" : "heartbeat";
  row.type = part == BundlePart::connection ? "remote" : part == BundlePart::address ? "IPaddr2" : type;
  add_monitor(in, row);
  const auto at = in.cluster.resources.add(std::move(row));
  const auto first_address = xml::attribute_or(parent.element.child("network"), "ip-range-start");
  for (std::uint32_t number = 0; number < parent.clone.max; ++number) {
    auto name = part == BundlePart::container ? fmt::format("{}-{}-{}", parent.id, type, number)
                : part == BundlePart::address ? fmt::format("{}-ip-{}", parent.id, address_after(first_address, number))
                                              : fmt::format("{}-{}", parent.id, number);
    in.parts.emplace(in.store_string(std::move(name)), ResourceRef{at, number});
  }
}

/// Parses the replica settings of a bundle, which are XML attributes of its container element.
/// `replicas` defaults to promoted-max, or to 1.
CloneOptions read_replicas(ReadContext& in, const Resource& bundle) {
  const auto container = container_of(bundle.element);
  std::vector<Attribute> all;
  for (auto a = container.first_attribute(); a; a = a.next_attribute()) all.push_back({a.name(), a.value()});
  CloneOptions clone_options;
  for (const auto* name : {"masters", "promoted-max"}) read_value(in, all, name, clone_options.promoted_max, bundle.id);
  clone_options.promotable = clone_options.promoted_max > 0;
  clone_options.max = std::max(1U, clone_options.promoted_max);
  read_value(in, all, "replicas", clone_options.max, bundle.id);
  clone_options.max = std::min(max_instances, clone_options.max);
  read_value(in, all, "replicas-per-host", clone_options.node_max, bundle.id);
  clone_options.node_max = std::max(1U, clone_options.node_max);
  clone_options.unique = clone_options.node_max > 1;
  clone_options.ordered = true;
  clone_options.interleave = true;
  return clone_options;
}

/// Reads a bundle and adds its implicit primitives. It gets an address only with `ip-range-start`, and a connection
/// only if it contains a primitive.
void read_bundle(ReadContext& in, ResourceIndex at, const std::vector<Attribute>& meta, const Inherited& configured) {
  auto& table = in.cluster.resources;
  table[at].clone = read_replicas(in, table[at]);
  read_value(in, meta, "notify", table[at].clone.notify, table[at].id);
  // The meta attribute promotable=true stands for promoted-max=1 on the container element.
  if (CloneOptions& clone_options = table[at].clone; !clone_options.promotable) {
    read_value(in, meta, "promotable", clone_options.promotable, table[at].id);
    clone_options.promoted_max = clone_options.promotable ? 1 : 0;
  }
  read_children(in, at, configured);
  const auto content = table[at].children;
  for (const auto child : content) table[child].part = BundlePart::content;
  const auto element = table[at].element;
  if (xml::attribute(element.child("network"), "ip-range-start")) add_part(in, at, BundlePart::address, "");
  const auto container = container_of(element);
  if (container) {
    const ResourceIndex added = table.next();
    add_part(in, at, BundlePart::container, container.name());
    // The resource inside uses the capacity of the container's host. A bundle node has none of its own.
    if (!content.empty()) table[added].utilization = std::exchange(table[content[0]].utilization, {});
  } else {
    in.warn(msg::scheduler::bundle_without_container(table[at].id));
  }
  if (!content.empty()) add_part(in, at, BundlePart::connection, "");
  table[at].children.count = table.next().value - table[at].children.first;
}

/// Reads the meta attributes and the contents of a resource that add_row() has added.
void read_row(ReadContext& in, ResourceIndex at, const Inherited& from_parent) {
  auto& table = in.cluster.resources;
  Inherited configured;
  in.sets.collect({table[at].element, table[at].template_element}, "meta_attributes", rule_context_for(table[at]),
                  configured);
  for (const auto& a : from_parent)
    if (!value_of(configured, a.name)) configured.push_back(a);
  const auto meta = with_rsc_defaults(in, table[at], configured);
  table[at].options = read_options_of(in, table[at], meta);
  switch (table[at].kind) {
    case ResourceKind::primitive:
      read_operations(in, table[at]);
      table[at].utilization =
          read_utilization(in, {table[at].element, table[at].template_element}, rule_context_for(table[at]));
      break;
    case ResourceKind::group:
      read_value(in, meta, "ordered", table[at].ordered, table[at].id);
      read_value(in, meta, "collocated", table[at].collocated, table[at].id);
      read_children(in, at, configured);
      break;
    case ResourceKind::clone:
      table[at].clone = read_clone_options(in, table[at], meta);
      if (!table[at].clone.promotable) table[at].clone.promoted_max = 0;
      read_children(in, at, configured);
      break;
    case ResourceKind::bundle:
      read_bundle(in, at, meta, configured);
      break;
  }
}

/// Adds the implicit connection for each primitive that defines a guest node with `remote-node`.
/// The connection has the name of the guest node and inherits the meta attributes of the virtual machine.
void add_guest_connections(ReadContext& in) {
  auto& table = in.cluster.resources;
  for (std::uint32_t i = 0, end = table.next().value; i < end; ++i) {
    const auto& machine = table[ResourceIndex(i)];
    if (machine.kind != ResourceKind::primitive || machine.options.remote_node.empty() ||
        machine.part != BundlePart::none)
      continue;
    const auto name = machine.options.remote_node;
    const auto is_member = [&](const pugi::xml_node& node) {
      return xml::attribute_or(node, "uname") == name && xml::attribute_or(node, "type") != "remote";
    };
    if (in.resources.contains(name) || in.parts.contains(name) ||
        in.configuration.child("nodes").find_child(is_member)) {
      in.warn(msg::scheduler::guest_name_conflict(machine.id, name));
      continue;
    }
    Resource row;
    row.id = machine.options.remote_node;
    row.part = BundlePart::connection;
    row.agent_class = "ocf";
    row.provider = "pacemaker";
    row.type = "remote";
    row.options = machine.options;
    row.options.remote_node = {};
    row.options.container = machine.id;
    const auto meta = meta_attributes(in.cluster, ResourceIndex(i));
    row.options.allow_migrate = in.default_options.allow_migrate;
    read_value(in, meta, "remote-allow-migrate", row.options.allow_migrate, machine.id);
    add_monitor(in, row);
    const auto id = row.id;
    in.parts.emplace(id, ResourceRef{table.add(std::move(row)), std::nullopt});
  }
}

}  // namespace

void read_resources(ReadContext& in) {
  read_builtin_defaults(in);
  const auto section = in.configuration.child("resources");
  for (auto t = section.child("template"); t; t = t.next_sibling("template"))
    in.templates.emplace(xml::attribute_or(t, "id"), t);
  const auto defaults = in.configuration.child("rsc_defaults");
  for (auto set = defaults.first_child(); set; set = set.next_sibling()) in.defaults_vary |= !set.child("rule").empty();
  if (!in.defaults_vary) in.sets.collect({defaults}, "meta_attributes", {}, in.resource_defaults);
  for (auto child = xml::first_element(section); child; child = xml::next_element(child))
    if (is_resource(child.name())) read_row(in, add_row(in, child, kind_of(child), std::nullopt), {});
  add_guest_connections(in);
  const auto& table = in.cluster.resources;
  const auto& options = in.cluster.options;
  in.cluster.can_fence = options.fencing && (options.is_on("have-watchdog") ||
                                             std::any_of(table.begin(), table.end(),
                                                         [](const Resource& r) { return r.is_fence_device(); }));
}

void apply_clone_defaults(ReadContext& in) {
  // Agents of these classes take no parameters and cannot distinguish instances, so their clones must be anonymous.
  for (const auto r : in.cluster.resources.indexes()) {
    const auto& resource = in.cluster.resources[r];
    // A group or clone has no class, and nothing is known about an agent of an unknown class.
    const auto& agents = model::agent_class(resource.agent_class);
    const bool takes_no_parameters = agents.id != model::AgentClass::unknown && !agents.takes_parameters;
    const auto top = top_of(in.cluster, r);
    if (!takes_no_parameters || in.cluster.resources[top].kind != ResourceKind::clone ||
        !in.cluster.resources[top].clone.unique)
      continue;
    in.warn(msg::scheduler::globally_unique_ignored(in.cluster.resources[top].id, resource.id, resource.agent_class));
    for (std::optional at = r; at; at = in.cluster.resources[*at].parent)
      in.cluster.resources[*at].clone.unique = false;
    for (const auto p : primitives_of(in.cluster, top)) in.cluster.resources[p].clone.unique = false;
    in.cluster.resources[top].clone.node_max = 1;
  }
  // The default clone-max counts cluster, remote and guest nodes, whether or not they are online.
  std::uint32_t nodes = 0;
  for (const auto& node : in.cluster.nodes) nodes += node.kind != NodeKind::bundle;
  for (auto& resource : in.cluster.resources)
    if (resource.clone.max == clone_max_unset) resource.clone.max = nodes;
}

}  // namespace relevo::scheduler

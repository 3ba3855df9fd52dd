// Reads the `resources` section: the resource tree, meta attributes and operations. Also creates the implicit resources
// of bundles and guest nodes.
#include <algorithm>
#include <utility>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/model/start_alone.hpp"
#include "resmgr/scheduler/reading.hpp"

namespace relevo::scheduler {
namespace {

using Inherited = std::vector<Attribute>;  ///< The meta attributes that are set on a parent.

/// Returns `written` (the meta attributes of the resource, its template and its parents) completed from rsc_defaults.
std::vector<Attribute> effective(Reading& in, const Resource& resource, const Inherited& written) {
  auto all = written;
  const auto defaults = in.configuration.child("rsc_defaults");
  if (in.defaults_vary) {
    in.sets.collect({defaults}, "meta_attributes", about(resource), all);
  } else {
    for (const auto& a : in.resource_defaults)
      if (!value_of(written, a.name)) all.push_back(a);
  }
  return all;
}

/// Counts the cluster nodes. It reads the XML because the node table is built after the resources.
std::size_t count_members(const Reading& in) {
  std::size_t count = 0;
  for (const auto node : in.configuration.child("nodes").children("node")) {
    const auto type = xml::attribute_or(node, "type");
    if (type != "remote" && type != "ping") ++count;
  }
  return count;
}

/// Returns the effective `requires`. The default is `fencing`. It is lowered to `quorum` for fence devices and when
/// fencing is disabled.
Requires read_requires(Reading& in, const Resource& resource, const std::vector<Attribute>& meta) {
  const bool fencing = in.facts.options.fencing;
  const auto text = value_of(meta, "requires").value_or("");
  if (text == "nothing") return Requires::nothing;
  const bool starts_alone = parse_bool(value_of(meta, model::start_alone_attribute).value_or("")).value_or(false);
  if (text.empty() && starts_alone && model::start_alone_applies(count_members(in), fencing)) return Requires::nothing;
  if (text == "quorum" || !fencing || resource.is_fence_device()) return Requires::quorum;
  if (text == "unfencing") return Requires::unfencing;
  if (!text.empty() && text != "fencing")
    in.warn("{}: requires=\"{}\" is not known, fencing is taken", resource.id, text);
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
ResourceOptions read_options_of(Reading& in, const Resource& resource, const std::vector<Attribute>& meta) {
  const auto id = resource.id;
  ResourceOptions options = in.usual;
  Score priority(options.priority);
  read_value(in, meta, "priority", priority, id);
  options.priority = priority.value;
  options.stickiness_given = value_of(meta, "resource-stickiness").has_value();
  read_value(in, meta, "resource-stickiness", options.stickiness, id);
  options.stickiness = std::max(Score(0), options.stickiness);
  if (const auto role = value_of(meta, "target-role")) {
    options.target_role = parse_role(*role);
    if (!options.target_role) in.warn("{}: target-role=\"{}\" is no role, it is left out", id, *role);
  }
  read_value(in, meta, "maintenance", options.maintenance, id);
  options.maintenance |= in.facts.options.maintenance;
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
    if (!response) in.warn("{}: multiple-active=\"{}\" is not known, it is left out", id, *text);
  }
  read_value(in, meta, "migration-threshold", options.migration_threshold, id);
  if (options.migration_threshold < Score(0)) options.migration_threshold = Score(Score::infinity);
  read_value(in, meta, "failure-timeout", options.failure_timeout, id);
  options.container = value_of(meta, "container").value_or("");
  options.remote_node = value_of(meta, "remote-node").value_or("");
  return options;
}

/// Marks a clone-max that is not configured. complete_copies() replaces it with the number of nodes.
constexpr std::uint32_t by_nodes = ~0U;

/// Parses the meta attributes of a clone. A current name overrides its legacy `master-*` name.
CopyOptions read_copies(Reading& in, const Resource& clone, const std::vector<Attribute>& meta) {
  const auto id = clone.id;
  CopyOptions copies = in.usual_copies;
  read_value(in, meta, "clone-node-max", copies.node_max, id);
  // Since Pacemaker 3, globally-unique defaults to true if clone-node-max is above 1.
  copies.unique = in.facts.options.pacemaker_3 && copies.node_max > 1;
  read_value(in, meta, "globally-unique", copies.unique, id);
  if (!copies.unique) copies.node_max = 1;
  read_value(in, meta, "clone-max", copies.max, id);
  if (copies.unique && copies.max != by_nodes && copies.max > most_instances) {
    in.warn("{}: clone-max is above the limit of {} instances, so the limit applies", id, most_instances);
    copies.max = most_instances;
  }
  read_value(in, meta, "promotable", copies.promotable, id);
  copies.promotable |= std::string_view(clone.element.name()) == "master";
  for (const auto* name : {"master-max", "promoted-max"}) read_value(in, meta, name, copies.promoted_max, id);
  for (const auto* name : {"master-node-max", "promoted-node-max"})
    read_value(in, meta, name, copies.promoted_node_max, id);
  read_value(in, meta, "clone-min", copies.min, id);
  read_value(in, meta, "interleave", copies.interleave, id);
  read_value(in, meta, "ordered", copies.ordered, id);
  read_value(in, meta, "notify", copies.notify, id);
  return copies;
}

/// Parses the built-in defaults of all meta attributes.
void read_usual(Reading& in) {
  std::vector<Attribute> defaults;
  for (const auto& attribute : model::meta_attributes())
    if (!attribute.fallback.empty()) defaults.push_back({attribute.name, attribute.fallback});
  in.usual = read_options_of(in, {}, defaults);
  in.usual.target_role.reset();  // The default, Started, restricts nothing, so it is stored as unset.
  in.usual_copies = read_copies(in, {}, defaults);
  in.usual_copies.max = by_nodes;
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

OnFail effective_on_fail(const Facts& facts, const Resource& resource, const Operation& operation,
                         std::optional<OnFail> written) {
  const bool fencing = facts.options.fencing;
  if (written == OnFail::fence && !fencing) return OnFail::stop;
  // After a failed stop, the resource may still be active. on-fail=stop, standby and demote cannot ensure that it has
  // stopped, so the default applies instead.
  if (operation.task == AgentTask::stop) {
    const bool as_written =
        written == OnFail::restart || written == OnFail::ignore || written == OnFail::block || written == OnFail::fence;
    if (as_written) return *written;
    if (!resource.options.container.empty()) return OnFail::restart_container;
    // Without fencing, a connection is stopped again rather than blocked, because it leaves nothing running.
    return fencing ? OnFail::fence : resource.is_connection() ? OnFail::restart : OnFail::block;
  }
  // on-fail=demote applies only to a promote and to a monitor of the promoted role.
  const bool of_promoted = operation.task == AgentTask::promote ||
                           (operation.task == AgentTask::monitor && operation.role == Role::promoted);
  if (written == OnFail::demote && !of_promoted) written = std::nullopt;
  if (written == OnFail::restart_container && resource.options.container.empty()) written = std::nullopt;
  return written.value_or(resource.options.container.empty() ? OnFail::restart : OnFail::restart_container);
}

Operation unwritten_operation(const Facts& facts, const Resource& resource, std::string_view name,
                              Milliseconds interval) {
  Operation op;
  op.name = name;
  op.task = task_of(name);
  op.interval = interval;
  auto subject = about(resource);
  subject.operation = name;
  subject.interval = interval;
  std::vector<Attribute> defaults;
  AttributeSets(facts).collect({facts.configuration.child("op_defaults")}, "meta_attributes", subject, defaults);
  if (const auto timeout = value_of(defaults, "timeout")) op.timeout = parse_duration(*timeout).value_or(op.timeout);
  const auto on_fail = value_of(defaults, "on-fail");
  op.on_fail = effective_on_fail(facts, resource, op, on_fail ? parse_on_fail(*on_fail) : std::nullopt);
  return op;
}

Operation default_operation(const Facts& facts, ResourceIndex resource, std::string_view name) {
  return unwritten_operation(facts, facts.resources[resource], name, Milliseconds(0));
}

namespace {

/// Parses one `op` element. The precedence is: its XML attributes, its meta attributes, op_defaults.
void read_operation(Reading& in, const Resource& resource, const pugi::xml_node& element,
                    std::vector<Operation>& into) {
  std::vector<Attribute> all;
  for (auto a = element.first_attribute(); a; a = a.next_attribute()) all.push_back({a.name(), a.value()});
  Operation op;
  op.element = element;
  op.id = value_of(all, "id").value_or("");
  op.name = value_of(all, "name").value_or("");
  op.task = task_of(op.name);
  read_value(in, all, "interval", op.interval, op.id);
  auto subject = about(resource);
  subject.operation = op.name;
  subject.interval = op.interval;
  in.sets.collect({element}, "meta_attributes", subject, all);
  in.sets.collect({in.configuration.child("op_defaults")}, "meta_attributes", subject, all);
  read_value(in, all, "timeout", op.timeout, op.id);
  read_value(in, all, "start-delay", op.start_delay, op.id);
  read_value(in, all, "enabled", op.enabled, op.id);
  if (const auto role = value_of(all, "role")) op.role = parse_role(*role);
  if (const auto origin = value_of(all, "interval-origin")) op.interval_origin = in.sets.date(*origin, op.id);
  const auto on_fail = value_of(all, "on-fail");
  const auto written = on_fail ? parse_on_fail(*on_fail) : std::nullopt;
  if (on_fail && !written) in.warn("{}: on-fail=\"{}\" is not known, it is left out", op.id, *on_fail);
  op.on_fail = effective_on_fail(in.facts, resource, op, written);
  op.blocks = written == OnFail::block;
  into.push_back(op);
}

/// Reads the operations of a primitive and its template. An operation of the primitive overrides those of the template
/// that have the same name and role.
void read_operations(Reading& in, Resource& resource) {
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
  resource.operations = {in.facts.operations.next().value, static_cast<std::uint32_t>(found.size())};
  for (auto& op : found) in.facts.operations.add(op);
}

// ---- the resource tree

/// Adds a resource with its ID and agent. read_row() fills in the rest.
ResourceIndex add_row(Reading& in, const pugi::xml_node& element, ResourceKind kind,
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
      in.warn("{}: there is no template '{}'", row.id, *name);
  }
  const auto& agent = row.template_element && !xml::attribute(element, "type") ? row.template_element : element;
  row.agent_class = xml::attribute_or(agent, "class");
  row.provider = xml::attribute_or(agent, "provider");
  row.type = xml::attribute_or(agent, "type");
  const auto at = in.facts.resources.add(std::move(row));
  in.resources.emplace(in.facts.resources[at].id, at);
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

void read_row(Reading& in, ResourceIndex at, const Inherited& from_parent);

/// Reads the children of a resource. All of them are added before any is read, so that their indexes are consecutive.
void read_children(Reading& in, ResourceIndex at, const Inherited& written) {
  auto& table = in.facts.resources;
  const auto first = table.next().value;
  for (auto child = xml::first_element(table[at].element); child; child = xml::next_element(child))
    if (is_resource(child.name())) add_row(in, child, kind_of(child), at);
  const Range<ResourceIndex> children{first, table.next().value - first};
  table[at].children = children;
  for (const auto child : children) {
    table[child].copies = table[at].copies;
    read_row(in, child, written);
  }
}

// ---- bundles

}  // namespace

std::string address_after(std::string_view first, std::uint32_t steps) {
  auto address = parse_ip(first);
  if (!address) return std::string(first);
  // Add to the 4 bytes of an IPv4 address or the 16 bytes of an IPv6 address, starting with the last.
  std::uint64_t carry = steps;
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
void add_monitor(Reading& in, Resource& of) {
  const bool is_connection = of.part == Part::connection;
  auto op = unwritten_operation(in.facts, of, "monitor", std::chrono::seconds(is_connection ? 30 : 60));
  if (is_connection) op.timeout = std::chrono::seconds(30);
  of.operations = {in.facts.operations.add(op).value, 1};
}

/// Adds one implicit primitive to a bundle, and registers the names that its instances have in histories.
/// `type` is the container technology, such as `docker`.
void add_part(Reading& in, ResourceIndex bundle, Part part, std::string_view type) {
  const auto whole = in.facts.resources[bundle];  // Copied, because adding a row invalidates references.
  Resource row;
  const auto word = part == Part::container ? std::string(type) : part == Part::address ? "ip" : "remote";
  row.id = in.keep(fmt::format("{}-{}", whole.id, word));
  row.part = part;
  row.parent = bundle;
  row.options = whole.options;
  row.options.container = {};
  row.options.remote_node = {};
  row.copies = whole.copies;
  row.copies.unique = true;
  row.agent_class = "ocf";
  row.provider = part == Part::connection ? "pacemaker" : "heartbeat";
  row.type = part == Part::connection ? "remote" : part == Part::address ? "IPaddr2" : type;
  add_monitor(in, row);
  const auto at = in.facts.resources.add(std::move(row));
  const auto first_address = xml::attribute_or(whole.element.child("network"), "ip-range-start");
  for (std::uint32_t copy = 0; copy < whole.copies.max; ++copy) {
    auto name = part == Part::container ? fmt::format("{}-{}-{}", whole.id, type, copy)
                : part == Part::address ? fmt::format("{}-ip-{}", whole.id, address_after(first_address, copy))
                                        : fmt::format("{}-{}", whole.id, copy);
    in.parts.emplace(in.keep(std::move(name)), Named{at, copy});
  }
}

/// Parses the replica settings of a bundle, which are XML attributes of its container element.
/// `replicas` defaults to promoted-max, or to 1.
CopyOptions read_replicas(Reading& in, const Resource& bundle) {
  const auto container = container_of(bundle.element);
  std::vector<Attribute> all;
  for (auto a = container.first_attribute(); a; a = a.next_attribute()) all.push_back({a.name(), a.value()});
  CopyOptions copies;
  for (const auto* name : {"masters", "promoted-max"}) read_value(in, all, name, copies.promoted_max, bundle.id);
  copies.promotable = copies.promoted_max > 0;
  copies.max = std::max(1U, copies.promoted_max);
  read_value(in, all, "replicas", copies.max, bundle.id);
  copies.max = std::min(most_instances, copies.max);
  read_value(in, all, "replicas-per-host", copies.node_max, bundle.id);
  copies.node_max = std::max(1U, copies.node_max);
  copies.unique = copies.node_max > 1;
  copies.ordered = true;
  copies.interleave = true;
  return copies;
}

/// Reads a bundle and adds its implicit primitives. It gets an address only with `ip-range-start`, and a connection
/// only if it contains a primitive.
void read_bundle(Reading& in, ResourceIndex at, const std::vector<Attribute>& meta, const Inherited& written) {
  auto& table = in.facts.resources;
  table[at].copies = read_replicas(in, table[at]);
  read_value(in, meta, "notify", table[at].copies.notify, table[at].id);
  // The meta attribute promotable=true stands for promoted-max=1 on the container element.
  if (CopyOptions& copies = table[at].copies; !copies.promotable) {
    read_value(in, meta, "promotable", copies.promotable, table[at].id);
    copies.promoted_max = copies.promotable ? 1 : 0;
  }
  read_children(in, at, written);
  const auto content = table[at].children;
  for (const auto child : content) table[child].part = Part::content;
  const auto element = table[at].element;
  if (xml::attribute(element.child("network"), "ip-range-start")) add_part(in, at, Part::address, "");
  const auto container = container_of(element);
  if (container) {
    const ResourceIndex added = table.next();
    add_part(in, at, Part::container, container.name());
    // The resource inside uses the capacity of the container's host. A bundle node has none of its own.
    if (!content.empty()) table[added].utilization = std::exchange(table[content[0]].utilization, {});
  } else {
    in.warn("{}: a bundle without docker or podman cannot run", table[at].id);
  }
  if (!content.empty()) add_part(in, at, Part::connection, "");
  table[at].children.count = table.next().value - table[at].children.first;
}

/// Reads the meta attributes and the contents of a resource that add_row() has added.
void read_row(Reading& in, ResourceIndex at, const Inherited& from_parent) {
  auto& table = in.facts.resources;
  Inherited written;
  in.sets.collect({table[at].element, table[at].template_element}, "meta_attributes", about(table[at]), written);
  for (const auto& a : from_parent)
    if (!value_of(written, a.name)) written.push_back(a);
  const auto meta = effective(in, table[at], written);
  table[at].options = read_options_of(in, table[at], meta);
  switch (table[at].kind) {
    case ResourceKind::primitive:
      read_operations(in, table[at]);
      table[at].utilization = read_utilization(in, {table[at].element, table[at].template_element}, about(table[at]));
      break;
    case ResourceKind::group:
      read_value(in, meta, "ordered", table[at].ordered, table[at].id);
      read_value(in, meta, "collocated", table[at].collocated, table[at].id);
      read_children(in, at, written);
      break;
    case ResourceKind::clone:
      table[at].copies = read_copies(in, table[at], meta);
      if (!table[at].copies.promotable) table[at].copies.promoted_max = 0;
      read_children(in, at, written);
      break;
    case ResourceKind::bundle:
      read_bundle(in, at, meta, written);
      break;
  }
}

/// Adds the implicit connection for each primitive that defines a guest node with `remote-node`.
/// The connection has the name of the guest node and inherits the meta attributes of the virtual machine.
void add_guest_connections(Reading& in) {
  auto& table = in.facts.resources;
  for (std::uint32_t i = 0, end = table.next().value; i < end; ++i) {
    const auto& machine = table[ResourceIndex(i)];
    if (machine.kind != ResourceKind::primitive || machine.options.remote_node.empty() || machine.part != Part::none)
      continue;
    const auto name = machine.options.remote_node;
    const auto is_member = [&](const pugi::xml_node& node) {
      return xml::attribute_or(node, "uname") == name && xml::attribute_or(node, "type") != "remote";
    };
    if (in.resources.contains(name) || in.parts.contains(name) ||
        in.configuration.child("nodes").find_child(is_member)) {
      in.warn("{}: remote-node=\"{}\" is the name of a resource or cluster node too, so it makes no node", machine.id,
              name);
      continue;
    }
    Resource row;
    row.id = machine.options.remote_node;
    row.part = Part::connection;
    row.agent_class = "ocf";
    row.provider = "pacemaker";
    row.type = "remote";
    row.options = machine.options;
    row.options.remote_node = {};
    row.options.container = machine.id;
    const auto meta = meta_attributes(in.facts, ResourceIndex(i));
    row.options.allow_migrate = in.usual.allow_migrate;
    read_value(in, meta, "remote-allow-migrate", row.options.allow_migrate, machine.id);
    add_monitor(in, row);
    const auto id = row.id;
    in.parts.emplace(id, Named{table.add(std::move(row)), std::nullopt});
  }
}

}  // namespace

void read_resources(Reading& in) {
  read_usual(in);
  const auto section = in.configuration.child("resources");
  for (auto t = section.child("template"); t; t = t.next_sibling("template"))
    in.templates.emplace(xml::attribute_or(t, "id"), t);
  const auto defaults = in.configuration.child("rsc_defaults");
  for (auto set = defaults.first_child(); set; set = set.next_sibling()) in.defaults_vary |= !set.child("rule").empty();
  if (!in.defaults_vary) in.sets.collect({defaults}, "meta_attributes", {}, in.resource_defaults);
  for (auto child = xml::first_element(section); child; child = xml::next_element(child))
    if (is_resource(child.name())) read_row(in, add_row(in, child, kind_of(child), std::nullopt), {});
  add_guest_connections(in);
  const auto& table = in.facts.resources;
  const auto& options = in.facts.options;
  in.facts.can_fence = options.fencing &&
                       (options.is_on("have-watchdog") ||
                        std::any_of(table.begin(), table.end(), [](const Resource& r) { return r.is_fence_device(); }));
}

void complete_copies(Reading& in) {
  // Agents of these classes take no parameters and cannot distinguish instances, so their clones must be anonymous.
  for (const auto r : in.facts.resources.indexes()) {
    const auto& resource = in.facts.resources[r];
    const bool plain = resource.agent_class == "lsb" || resource.agent_class == "systemd" ||
                       resource.agent_class == "service" || resource.agent_class == "upstart";
    const auto top = top_of(in.facts, r);
    if (!plain || in.facts.resources[top].kind != ResourceKind::clone || !in.facts.resources[top].copies.unique)
      continue;
    in.warn("{}: copies of {} cannot differ, since {} is of class {}; globally-unique is left out",
            in.facts.resources[top].id, resource.id, resource.id, resource.agent_class);
    for (std::optional at = r; at; at = in.facts.resources[*at].parent) in.facts.resources[*at].copies.unique = false;
    for (const auto p : primitives_of(in.facts, top)) in.facts.resources[p].copies.unique = false;
    in.facts.resources[top].copies.node_max = 1;
  }
  // The default clone-max counts cluster, remote and guest nodes, whether or not they are online.
  std::uint32_t nodes = 0;
  for (const auto& node : in.facts.nodes) nodes += node.kind != NodeKind::inside;
  for (auto& resource : in.facts.resources)
    if (resource.copies.max == by_nodes) resource.copies.max = nodes;
}

}  // namespace relevo::scheduler

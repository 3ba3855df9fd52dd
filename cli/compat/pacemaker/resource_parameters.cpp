// The crm_resource commands that get, set and delete instance attributes, meta attributes and utilization.
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/compat/pacemaker/exit.hpp"
#include "cli/compat/pacemaker/transient.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

/// Returns the resource's attribute sets that --meta, --utilization and --set-name select.
cib::edit::PairOwner owner_of(const Call& call, std::string_view resource) {
  const auto* block = call.arguments.has("meta")          ? "meta_attributes"
                      : call.arguments.has("utilization") ? "utilization"
                                                          : "instance_attributes";
  auto owner = cib::edit::resource_pairs(call.session.document(), resource, block);
  owner.set = call.arguments.value("set-name");
  return owner;
}

/// Returns the resources whose attribute has to change for the command to take effect.
///
/// A cloned primitive keeps its meta attributes in the clone, and a member's own value overrides that of its group or
/// clone. With --force or --set-name, only the named resource changes.
std::vector<cib::edit::PairOwner> owners_to_change(const Call& call, const std::string& name) {
  const auto named = owner_of(call, call.id);
  if (!call.arguments.has("meta") || call.arguments.has("force") || call.arguments.has("set-name")) return {named};
  const std::string_view parent = named.node.parent().name();
  const auto top = parent == "clone" || parent == "master" ? named.node.parent() : named.node;
  std::vector owners{owner_of(call, xml::attribute_or(top, "id"))};
  for (const auto& member : top.select_nodes(".//primitive | .//group")) {
    auto owner = owner_of(call, xml::attribute_or(member.node(), "id"));
    if (cib::edit::pair_value(owner, name)) owners.push_back(std::move(owner));
  }
  return owners;
}

/// Returns the value that the scheduler uses, which may come from a template, a group, a clone, a rule or the defaults.
std::optional<std::string> effective_value(const Call& call, const std::string& name) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(call.session.document(), now.at, now.utc_offset);
  const auto at = scheduler::find_resource(cluster, call.id);
  if (!at) return std::nullopt;
  const auto& resource = cluster.resources[*at];
  std::vector<scheduler::Attribute> values;
  if (call.arguments.has("meta")) {
    values = scheduler::meta_attributes(cluster, *at);
  } else if (call.arguments.has("utilization")) {
    if (auto own = cib::edit::pair_value(owner_of(call, call.id), name)) return own;
    for (const auto& [key, amount] : resource.utilization)
      if (key == name) return std::to_string(amount);
  } else if (!resource.instances.empty() && cluster.nodes.size() > 0) {
    // Rules can give each node another value. The caller is usually the agent, so the local node is the default.
    const auto node = scheduler::find_node(cluster, node_name(call.session, call.arguments.value("node")));
    values = scheduler::parameters(cluster, resource.instances[0], node.value_or(scheduler::NodeIndex(0)));
  }
  for (const auto& [key, value] : values)
    if (key == name) return std::string(value);
  return std::nullopt;
}

struct PairIds {
  std::string pair, set;
};

/// Returns the IDs of the nvpair `name` and of its set. If the pair does not exist, returns the IDs that it will get.
PairIds ids_of(const cib::edit::PairOwner& owner, const std::string& name) {
  const auto first = owner.node.child(owner.block.c_str());
  const std::string set(first ? xml::attribute_or(first, "id") : std::string_view(owner.new_block_id));
  for (const auto& block : owner.node.children(owner.block.c_str()))
    for (const auto& pair : block.children("nvpair"))
      if (xml::attribute_or(pair, "name") == name)
        return {std::string(xml::attribute_or(pair, "id")), std::string(xml::attribute_or(block, "id"))};
  return {set + "-" + name, set};
}

/// The operations of a command, and the lines that report them.
struct ParameterChange {
  std::vector<cib::Operation> operations;
  std::vector<std::string> lines;
};

ParameterChange build_set(const Call& call) {
  const auto name = call.arguments.value("set-parameter"), value = call.arguments.value("parameter-value");
  ParameterChange change;
  for (const auto& owner : owners_to_change(call, name)) {
    const auto ids = ids_of(owner, name);
    for (auto& operation : cib::edit::set_pair(call.session.document(), owner, name, value))
      change.operations.push_back(std::move(operation));
    change.lines.push_back(
        fmt::format("Set '{}' option: id={} set={} name={} value={}", owner.id, ids.pair, ids.set, name, value));
  }
  return change;
}

ParameterChange build_delete(const Call& call) {
  const auto name = call.arguments.value("delete-parameter");
  ParameterChange change;
  for (const auto& owner : owners_to_change(call, name))
    for (auto& operation : cib::edit::unset_pair(owner, name)) {
      change.operations.push_back(std::move(operation));
      change.lines.push_back(
          fmt::format("Deleted '{}' option: id={} name={}", owner.id, ids_of(owner, name).pair, name));
    }
  return change;
}

/// Applies the change that `build` returns, and prints its lines unless --quiet is given. Returns the exit code.
int apply_and_print(Call& call, ParameterChange (*build)(const Call&)) {
  std::vector<std::string> lines;
  const int code = update_configuration(call, [&] {
    auto change = build(call);
    lines = std::move(change.lines);
    return std::move(change.operations);
  });
  if (code == exit_ok && !call.arguments.has("quiet"))
    for (const auto& line : lines) fmt::print("{}\n", line);
  return code;
}

}  // namespace

int get_parameter(Call& call) {
  const auto name = call.arguments.value("get-parameter");
  auto value = call.arguments.has("set-name") ? std::nullopt : effective_value(call, name);
  if (!value) value = cib::edit::pair_value(owner_of(call, call.id), name);
  if (value)
    fmt::print("{}\n", *value);
  else
    fmt::print(stderr, "Attribute '{}' not found for '{}'\n", name, call.id);
  return exit_ok;
}

int set_parameter(Call& call) { return apply_and_print(call, build_set); }

int delete_parameter(Call& call) { return apply_and_print(call, build_delete); }

}  // namespace relevo::cli::pacemaker::resource

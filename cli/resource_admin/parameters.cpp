// Finds the attribute sets in which a value takes effect, and reads or changes them.
#include "cli/resource_admin/parameters.hpp"

#include <vector>

#include "cli/cib_admin/node_lookup.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::resource_admin {
namespace {

/// Returns the ID of the resource without an instance number.
std::string configured_id(const ParameterRequest& request) {
  return request.target.resource.substr(0, request.target.resource.find(':'));
}

/// Returns the resource's attribute sets that the request selects.
cib::edit::PairOwner owner_of(const session::Session& session, const ParameterRequest& request,
                              std::string_view resource) {
  const auto* block = request.kind == ParameterKind::meta          ? "meta_attributes"
                      : request.kind == ParameterKind::utilization ? "utilization"
                                                                   : "instance_attributes";
  auto owner = cib::edit::resource_pairs(session.document(), resource, block);
  owner.set = request.set.value_or("");
  return owner;
}

/// Returns the resources whose attribute has to change for the command to take effect.
///
/// A cloned primitive keeps its meta attributes in the clone, and a member's own value overrides that of its group or
/// clone. With `force` or a set ID, only the named resource changes.
std::vector<cib::edit::PairOwner> owners_to_change(const session::Session& session, const ParameterRequest& request) {
  const auto& name = request.name;
  const auto named = owner_of(session, request, configured_id(request));
  if (request.kind != ParameterKind::meta || request.force || request.set) return {named};
  const std::string_view parent = named.node.parent().name();
  const auto top = parent == "clone" || parent == "master" ? named.node.parent() : named.node;
  std::vector owners{owner_of(session, request, xml::attribute_or(top, "id"))};
  for (const auto& member : top.select_nodes(".//primitive | .//group")) {
    auto owner = owner_of(session, request, xml::attribute_or(member.node(), "id"));
    if (cib::edit::pair_value(owner, name)) owners.push_back(std::move(owner));
  }
  return owners;
}

/// Returns the value that the scheduler uses, which may come from a template, a group, a clone, a rule or the defaults.
std::optional<std::string> effective_value(const session::Session& session, const ParameterRequest& request) {
  const auto& name = request.name;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  const auto at = scheduler::find_resource(cluster, configured_id(request));
  if (!at) return std::nullopt;
  const auto& resource = cluster.resources[*at];
  std::vector<scheduler::Attribute> values;
  if (request.kind == ParameterKind::meta) {
    values = scheduler::meta_attributes(cluster, *at);
  } else if (request.kind == ParameterKind::utilization) {
    if (auto own = cib::edit::pair_value(owner_of(session, request, configured_id(request)), name)) return own;
    for (const auto& [key, amount] : resource.utilization)
      if (key == name) return std::to_string(amount);
  } else if (!resource.instances.empty() && cluster.nodes.size() > 0) {
    // Rules can give each node another value. The caller is usually the agent, so the local node is the default.
    const auto node = scheduler::find_node(cluster, cib_admin::node_name(session, request.node));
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

ParameterChange build_set(const session::Session& session, const ParameterRequest& request, const std::string& value) {
  const auto& name = request.name;
  ParameterChange change;
  for (const auto& owner : owners_to_change(session, request)) {
    const auto ids = ids_of(owner, name);
    for (auto& operation : cib::edit::set_pair(session.document(), owner, name, value))
      change.operations.push_back(std::move(operation));
    change.lines.push_back(
        fmt::format("Set '{}' option: id={} set={} name={} value={}", owner.id, ids.pair, ids.set, name, value));
  }
  return change;
}

ParameterChange build_delete(const session::Session& session, const ParameterRequest& request) {
  const auto& name = request.name;
  ParameterChange change;
  for (const auto& owner : owners_to_change(session, request))
    for (auto& operation : cib::edit::unset_pair(owner, name)) {
      change.operations.push_back(std::move(operation));
      change.lines.push_back(
          fmt::format("Deleted '{}' option: id={} name={}", owner.id, ids_of(owner, name).pair, name));
    }
  return change;
}

/// Sets the attribute, or deletes it if there is no `value`. Returns the exit code.
int change_parameter(const ParameterRequest& request, const std::optional<std::string>& value) {
  const auto id = configured_id(request);
  auto session = open_cib({id, request.target.root}, Needs::resource);
  if (!session) return session.error();
  std::vector<std::string> lines;
  const int code = update_configuration(*session, id, [&] {
    auto change = value ? build_set(*session, request, *value) : build_delete(*session, request);
    lines = std::move(change.lines);
    return std::move(change.operations);
  });
  if (code == pacemaker::exit_ok && !request.quiet)
    for (const auto& line : lines) fmt::print("{}\n", line);
  return code;
}

}  // namespace

int show_parameter(const ParameterRequest& request) {
  const auto id = configured_id(request);
  const auto session = open_cib({id, request.target.root}, Needs::resource);
  if (!session) return session.error();
  auto value = request.set ? std::nullopt : effective_value(*session, request);
  if (!value) value = cib::edit::pair_value(owner_of(*session, request, id), request.name);
  if (value)
    fmt::print("{}\n", *value);
  else
    fmt::print(stderr, "Attribute '{}' not found for '{}'\n", request.name, id);
  return pacemaker::exit_ok;
}

int set_parameter(const ParameterRequest& request, const std::string& value) {
  return change_parameter(request, value);
}

int delete_parameter(const ParameterRequest& request) { return change_parameter(request, std::nullopt); }

}  // namespace relevo::cli::resource_admin

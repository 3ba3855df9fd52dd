// Finds the attribute sets in which a value takes effect, and reads or changes them.
#include "cli/admin/resource/parameters.hpp"

#include <algorithm>
#include <vector>

#include "cli/admin/cib/agent_values.hpp"
#include "cli/admin/cib/node_lookup.hpp"
#include "cli/admin/cib/nvpairs.hpp"
#include "cli/admin/resource/lookup.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/stored_secret.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::resource_admin {
namespace {

/// Returns the ID of the resource without an instance number.
std::string configured_id(const ParameterRequest& request) {
  return model::primitive_id_string(request.target.resource);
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

bool is_clone_element(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  return name == "clone" || name == "master";
}

/// Returns the resources whose attribute has to change for the command to take effect on `resource`.
///
/// A cloned resource keeps its meta attributes in the clone, unless it has its own value. A member's own value
/// overrides that of its group. With `force` or an explicit ID, only the named resource changes.
std::vector<cib::edit::PairOwner> owners_to_change(const session::Session& session, const ParameterRequest& request,
                                                   const std::string& resource) {
  const auto named = owner_of(session, request, resource);
  if (request.kind != ParameterKind::meta || request.force || request.set || !request.id.empty()) return {named};
  const auto sets_of = [&](const pugi::xml_node& element) {
    return owner_of(session, request, xml::attribute_or(element, "id"));
  };
  const auto has_value = [&](const pugi::xml_node& element) {
    return element && cib::edit::pair_value(sets_of(element), request.name);
  };
  if (const auto parent = named.node.parent(); is_clone_element(parent))
    return {has_value(named.node) ? named : sets_of(parent)};
  if (const auto child = named.node.child("primitive"); is_clone_element(named.node))
    return {has_value(child) ? sets_of(child) : named};
  std::vector owners{named};
  for (const auto& member : named.node.children("primitive"))
    if (has_value(member)) owners.push_back(sets_of(member));
  return owners;
}

/// Returns the named resource. With `recursive`, adds all resources that depend on it through positive colocations.
std::vector<std::string> resources_to_change(const session::Session& session, const ParameterRequest& request) {
  std::vector<std::string> ids{configured_id(request)};
  if (!request.recursive || request.kind != ParameterKind::meta) return ids;
  const auto cluster = cluster_state_of(session);
  for (std::size_t i = 0; i < ids.size(); ++i)
    for (const auto& colocation : cluster.colocations) {
      const auto& dependent = cluster.resources[colocation.dependent];
      if (cluster.resources[colocation.primary].id == ids[i] && colocation.score.value > 0 && dependent.element &&
          std::find(ids.begin(), ids.end(), dependent.id) == ids.end())
        ids.emplace_back(dependent.id);
    }
  return ids;
}

/// Returns the value that the scheduler uses, which may come from a template, a group, a clone, a rule or the defaults.
std::optional<std::string> effective_value(const session::Session& session, const ParameterRequest& request) {
  const auto& name = request.name;
  const auto cluster = cluster_state_of(session);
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
    if (key == name) return std::string(model::needs_decryption(value) ? model::secret_placeholder : value);
  return std::nullopt;
}

std::optional<std::string> value_to_show(const session::Session& session, const ParameterRequest& request) {
  const auto owner = owner_of(session, request, configured_id(request));
  if (request.kind == ParameterKind::element)
    return std::optional<std::string>(xml::attribute(owner.node, request.name));
  auto value = request.set ? std::nullopt : effective_value(session, request);
  if (!value) value = cib::edit::pair_value(owner, request.name);
  // The scheduler evaluates parameters for a node, so it has no inherited values for a CIB without nodes.
  if (request.kind == ParameterKind::instance && !request.set && !session.document().section("nodes").first_child())
    for (auto parent = edit::parent_resource(owner.node); parent && !value; parent = edit::parent_resource(parent))
      value = cib::edit::pair_value(owner_of(session, request, xml::attribute_or(parent, "id")), request.name);
  return value;
}

/// The operations of a command, and the lines that report them.
struct ParameterChange {
  std::vector<cib::Operation> operations;
  std::vector<std::string> lines;
};

/// Adds the change of one resource. Without a `value`, the attribute is deleted.
Status add_nvpair_change(ParameterChange& change, const cib::Document& document, const cib::edit::PairOwner& owner,
                         const cib_admin::NvpairKey& key, const std::optional<std::string>& value) {
  const auto existing = cib_admin::find_one_nvpair(owner, key);
  if (!existing) return pass(existing.error());
  if (value) {
    auto update = cib_admin::set_nvpair(document, owner, *existing, key, *value);
    if (!update) return pass(update.error());
    change.operations.push_back(std::move(update->operation));
    change.lines.push_back(fmt::format("Set '{}' option: id={}{} name={} value={}", owner.id, update->id,
                                       *existing && owner.set.empty() ? "" : " set=" + update->set_id, key.name,
                                       *value));
  } else if (*existing) {
    change.operations.push_back(cib_admin::remove_nvpair(owner, *existing));
    change.lines.push_back(
        fmt::format("Deleted '{}' option: id={} name={}", owner.id, xml::attribute_or(*existing, "id"), key.name));
  }
  return {};
}

ParameterChange element_change(const pugi::xml_node& resource, const std::string& name,
                               const std::optional<std::string>& value) {
  pugi::xml_document copy;
  auto element = copy.append_copy(resource);
  if (value)
    xml::set_attribute(element, name, *value);
  else
    element.remove_attribute(name.c_str());
  return {{{cib::Verb::replace, xml::path_of(resource), xml::print(element, xml::Style::compact)}},
          {value ? fmt::format("Set attribute: name={} value={}", name, *value) : "Deleted attribute: " + name}};
}

Result<ParameterChange> build_change(const session::Session& session, const ParameterRequest& request,
                                     const std::optional<std::string>& value) {
  if (request.kind == ParameterKind::element)
    return element_change(owner_of(session, request, configured_id(request)).node, request.name, value);
  ParameterChange change;
  for (const auto& resource : resources_to_change(session, request))
    for (const auto& owner : owners_to_change(session, request, resource)) {
      if (auto added = add_nvpair_change(change, session.document(), owner, {request.name, request.id}, value); !added)
        return pass(added.error());
      if (change.operations.empty()) continue;
      for (auto& operation : cib_admin::record_if_agent(session, owner, request.name))
        change.operations.push_back(std::move(operation));
    }
  return change;
}

/// Sets the attribute, or deletes it if there is no `value`. Returns the exit code.
int change_parameter(const ParameterRequest& request, const std::optional<std::string>& value) {
  if (request.name.empty() || (request.kind == ParameterKind::element && !xml::is_ncname(request.name)))
    return pacemaker::report_usage_error("crm_resource", msg::tool_option::invalid_attribute_name(request.name));
  const auto id = configured_id(request);
  auto session = open_cib({id, request.target.root}, Needs::resource);
  if (!session) return session.error();
  Result<ParameterChange> change;
  const int code = update_configuration(*session, id, [&] {
    change = build_change(*session, request, value);
    return change ? change->operations : std::vector<cib::Operation>();
  });
  if (!change) return pacemaker::report("crm_resource", change.error());
  if (code == pacemaker::exit_ok && !request.quiet)
    for (const auto& line : change->lines) pacemaker::write_line("{}", line);
  return code;
}

}  // namespace

int show_parameter(const ParameterRequest& request) {
  const auto id = configured_id(request);
  const auto session = open_cib({id, request.target.root}, Needs::resource);
  if (!session) return session.error();
  const auto value = value_to_show(*session, request);
  if (!value) {
    pacemaker::write_error(fmt::format("Attribute '{}' not found for '{}'", request.name, id));
    return pacemaker::exit_ok;
  }
  pacemaker::write_line("{}", *value);
  const auto list = pacemaker::add_element(pacemaker::xml_result(), "list", {{"name", "attributes"}, {"count", "1"}});
  pacemaker::add_optional_attribute(pacemaker::add_text_element(list, "item", *value), "name", request.name);
  return pacemaker::exit_ok;
}

int set_parameter(const ParameterRequest& request, const std::string& value) {
  return change_parameter(request, value);
}

int delete_parameter(const ParameterRequest& request) { return change_parameter(request, std::nullopt); }

}  // namespace relevo::cli::resource_admin

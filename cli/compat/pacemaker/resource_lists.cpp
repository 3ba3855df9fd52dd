// The crm_resource commands that print the names of resources, their XML, and whether they are running.
#include <algorithm>
#include <vector>

#include "cli/admin/resource/location.hpp"
#include "cli/admin/resource/lookup.hpp"
#include "cli/admin/resource/resources_xml.hpp"
#include "cli/admin/resource/target.hpp"
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

using resource_admin::cluster_state_of;

/// Returns the XML of a resource with the agent, the attribute sets and the operations of its template.
std::string expanded_xml(const scheduler::Resource& resource) {
  pugi::xml_document copy;
  auto element = copy.append_copy(resource.element);
  element.remove_attribute("template");
  for (const auto& attribute : resource.template_element.attributes())
    if (!element.attribute(attribute.name())) element.append_copy(attribute);
  auto operations = element.child("operations");
  for (const auto& child : resource.template_element.children()) {
    if (!operations || std::string_view(child.name()) != "operations") {
      element.append_copy(child);
      continue;
    }
    for (const auto& op : child.children())
      if (!resource.element.child("operations").find_child_by_attribute("name", op.attribute("name").value()))
        operations.append_copy(op);
  }
  return xml::print(element);
}

/// Returns whether node health keeps the resource off `only_node`, or off all nodes if that is empty.
bool lacks_healthy_node(const scheduler::ClusterState& cluster, const scheduler::Resource& resource,
                        const std::string& only_node) {
  for (const auto& node : cluster.nodes)
    if ((only_node.empty() || node.name == only_node) && !node.health.is_minus_infinity()) return false;
  return !cluster.nodes.empty() && !resource.options.allow_unhealthy;
}

/// Writes the settings that keep the cluster from running a resource.
void write_obstacles(pugi::xml_node parent, const scheduler::ClusterState& cluster, scheduler::ResourceIndex index,
                     const std::string& node) {
  const auto& resource = cluster.resources[index];
  const auto id = cluster.resources[scheduler::top_of(cluster, index)].id;
  const auto check = add_element(parent, "check", {{"id", id}});
  if (resource.options.target_role == scheduler::Role::stopped) {
    write_line("Configuration specifies '{}' should remain stopped", id);
    add_optional_attribute(check, "remain_stopped", "true");
  } else if (resource.options.target_role == scheduler::Role::unpromoted && resource.clone.promotable) {
    write_line("Configuration specifies '{}' should not be promoted", id);
    add_optional_attribute(check, "promotable", "false");
  }
  if (!resource.options.managed) {
    write_line("Configuration prevents cluster from stopping or starting unmanaged '{}'", id);
    add_optional_attribute(check, "unmanaged", "true");
  }
  if (const auto lock = resource.instances.empty() ? std::nullopt : cluster.instances[resource.instances[0]].lock) {
    write_line("'{}' is locked to node {} by shutdown-lock", id, cluster.nodes[*lock].name);
    add_optional_attribute(check, "locked-to", cluster.nodes[*lock].name);
  }
  if (lacks_healthy_node(cluster, resource, node)) {
    write_line("'{}' cannot run on unhealthy nodes", id);
    add_optional_attribute(check, "unhealthy", "true");
  }
}

/// Writes whether one resource is running, and why not.
void write_reason(pugi::xml_node element, const Call& call, const scheduler::ClusterState& cluster,
                  const std::string& name) {
  const auto& node = call.node;
  const auto locations = resource_admin::active_nodes(call.session, name);
  const bool runs = std::any_of(locations.begin(), locations.end(),
                                [&](const resource_admin::ActiveAt& at) { return node.empty() || at.node == node; });
  write_line("Resource {} is {}running{}", name, runs ? "" : "not ", node.empty() ? "" : " on host " + node);
  add_optional_attribute(element, "running", runs ? "true" : "false");
  if (runs) add_optional_attribute(element, call.id.empty() ? "host" : "running_on", node);
  if (const auto index = resource_admin::find_named_resource(cluster, name))
    write_obstacles(element, cluster, *index, node);
  if (!runs) write_line("  * {}", msg::pacemaker_tool::explain_hint(name));
}

}  // namespace

int list_raw(Call& call) {
  const auto cluster = cluster_state_of(call.session);
  const auto list = add_element(xml_result(), "list", {{"name", "resource names"}});
  std::size_t count = 0;
  for (const auto& instance : cluster.instances) {
    if (cluster.resources[instance.resource].orphan) continue;
    write_line("{}", instance.name);
    add_optional_attribute(add_text_element(list, "item", instance.name), "name", "resource");
    ++count;
  }
  add_optional_attribute(list, "count", std::to_string(count));
  return exit_ok;
}

int show_xml(Call& call) {
  const auto cluster = cluster_state_of(call.session);
  const auto at = resource_admin::find_named_resource(cluster, call.id);
  if (!at || !cluster.resources[*at].element) return resource_admin::report_not_found("Resource", call.id);
  auto lines = status::pacemaker::resource_lines(cluster, *at, false);
  if (lines.empty()) lines = status::pacemaker::resource_lines(cluster, *at, true);
  if (lines.size() > 1) lines.erase(lines.begin());  // the heading of a group, clone or bundle
  for (const auto& line : lines) write_line("{}", line.substr(std::min(line.find_first_not_of(" *"), line.size())));
  const auto& resource = cluster.resources[*at];
  const auto text = call.arguments.has("query-xml") ? expanded_xml(resource) : xml::print(resource.element);
  write_text("Resource XML:\n" + text);
  const auto result = xml_result().append_child("resource_config");
  resource_admin::add_resource_status(result, cluster, at);
  add_text_element(result, "xml", text);
  return exit_ok;
}

int why(Call& call) {
  const auto cluster = cluster_state_of(call.session);
  auto reason = xml_result().append_child("reason");
  if (!call.id.empty()) {
    write_reason(reason, call, cluster, call.id);
    return exit_ok;
  }
  const auto list = reason.append_child("resources");
  for (const auto& resource : cluster.resources)
    if (!resource.parent && resource.element)
      write_reason(add_element(list, "resource", {{"id", resource.id}}), call, cluster, std::string(resource.id));
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker::resource

// Looks up names in the CIB and in the scheduler's tables.
#include "cli/resource_admin/lookup.hpp"

#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::cli::resource_admin {

scheduler::ClusterState cluster_state_of(const session::Session& session) {
  const auto now = io::local_now();
  return scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
}

std::optional<scheduler::ResourceIndex> find_named_resource(const scheduler::ClusterState& cluster,
                                                            std::string_view name) {
  if (const auto resource = scheduler::find_resource(cluster, name)) return resource;
  for (const auto& instance : cluster.instances)
    if (instance.name == name) return instance.resource;
  // The table has no rows for the instances of a cloned group.
  const auto [id, number] = model::parse_instance_name(name);
  const auto group = scheduler::find_resource(cluster, id);
  const bool is_instance = group && cluster.resources[*group].kind == scheduler::ResourceKind::group &&
                           scheduler::enclosing_clone(cluster, *group) && number;
  return is_instance ? group : std::nullopt;
}

std::optional<std::string> full_node_name(const session::Session& session, const std::string& name) {
  if (name.empty()) return name;
  if (const auto found = edit::find_node(session.document(), name))
    return std::string(xml::attribute_or(*found, "uname"));
  return scheduler::find_node(cluster_state_of(session), name) ? std::optional(name) : std::nullopt;
}

}  // namespace relevo::cli::resource_admin

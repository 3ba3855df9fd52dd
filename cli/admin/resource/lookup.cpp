// Looks up names in the CIB and in the scheduler's tables.
#include "cli/admin/resource/lookup.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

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

bool has_history(const cib::Document& document, std::string_view id) {
  const auto matches = [id](std::string_view recorded) {
    return !recorded.empty() && (recorded == id || model::primitive_id(recorded) == id);
  };
  for (const auto& state : document.section("status").children("node_state")) {
    for (const auto resource : op_history::NodeHistory(state).resources())
      if (matches(resource.id())) return true;
    const auto erased =
        attributes::transient(document, xml::attribute_or(state, "id"), model::erased_history_attribute);
    if (std::ranges::any_of(words(erased.value_or("")), matches)) return true;
  }
  return false;
}

std::optional<std::string> full_node_name(const session::Session& session, const std::string& name) {
  if (name.empty()) return name;
  if (const auto found = edit::find_node(session.document(), name))
    return std::string(xml::attribute_or(*found, "uname"));
  return scheduler::find_node(cluster_state_of(session), name) ? std::optional(name) : std::nullopt;
}

}  // namespace relevo::cli::resource_admin

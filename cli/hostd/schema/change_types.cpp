// The table of change requests.
#include "cli/hostd/schema/change_types.hpp"

#include <algorithm>

namespace relevo::cli::hostd::api {

std::span<const ChangeType> change_types() {
  // clang-format off
  static const std::vector<ChangeType> all{
      {"standby", Role::operating, {"node"}, {}, "pcs node standby {node}"},
      {"unstandby", Role::operating, {"node"}, {}, "pcs node unstandby {node}"},
      {"maintenance", Role::operating, {"node"}, {}, "pcs node maintenance {node}"},
      {"unmaintenance", Role::operating, {"node"}, {}, "pcs node unmaintenance {node}"},
      {"move", Role::operating, {"resource", "node"}, {}, "pcs resource move {resource} {node}"},
      {"ban", Role::operating, {"resource", "node"}, {}, "pcs resource ban {resource} {node}"},
      {"clear", Role::operating, {"resource"}, {}, "pcs resource clear {resource}"},
      {"cleanup", Role::operating, {}, {"resource"}, "pcs resource cleanup {resource}"},
      {"enable", Role::operating, {"resource"}, {}, "pcs resource enable {resource}"},
      {"disable", Role::operating, {"resource"}, {}, "pcs resource disable {resource}"},
      {"create", Role::admin, {"id", "agent"}, {"parameters", "group"},
       "pcs resource create {id} {agent} {parameters}"},
      {"update", Role::admin, {"resource"}, {"parameters"}, "pcs resource update {resource} {parameters}"},
      {"meta", Role::admin, {"resource"}, {"parameters"}, "pcs resource meta {resource} {parameters}"},
      {"operation", Role::admin, {"resource", "name"}, {"parameters"},
       "pcs resource update {resource} op {name} {parameters}"},
      {"delete", Role::admin, {"resource"}, {}, "pcs resource delete {resource}"},
      {"prefer", Role::admin, {"resource", "node"}, {"score"},
       "pcs constraint location {resource} prefers {node}={score}"},
      {"together", Role::admin, {"resource", "other"}, {"score"},
       "pcs constraint colocation add {resource} with {other} {score}"},
      {"apart", Role::admin, {"resource", "other"}, {"score"},
       "pcs constraint colocation add {resource} with {other} {score}"},
      {"after", Role::admin, {"resource", "other"}, {"kind"}, "pcs constraint order {other} then {resource}"},
      {"bring", Role::admin, {"resource", "node"}, {}, ""},
      {"constraint", Role::admin, {"id"}, {"node", "score", "kind"}, "cibadmin --modify --xml-text"},
      {"constraint_delete", Role::admin, {"id"}, {}, "pcs constraint delete {id}"},
      {"property", Role::admin, {"name"}, {"value"}, "pcs property set {name}={value}"},
      {"undo", Role::admin, {}, {}, "relevo undo"},
      {"fence", Role::admin, {"node"}, {}, "pcs stonith fence {node}"},
      {"fence_confirm", Role::admin, {"node"}, {}, "pcs stonith confirm {node}"},
      {"restart", Role::operating, {"resource"}, {}, "pcs resource restart {resource}"},
      {"cluster_maintenance", Role::operating, {}, {}, "pcs property set maintenance-mode=true"},
      {"cluster_unmaintenance", Role::operating, {}, {}, "pcs property set maintenance-mode=false"},
      {"properties", Role::admin, {"parameters"}, {}, "pcs property set {parameters}"},
      {"clone", Role::admin, {"resource"}, {"id", "parameters"},
       "pcs resource clone {resource} {id} [meta {parameters}]"},
      {"unclone", Role::admin, {"resource"}, {}, "pcs resource unclone {resource}"},
      {"level_add", Role::admin, {"level", "target", "devices"}, {},
       "pcs stonith level add {level} {target} {devices}"},
      {"level_delete", Role::admin, {"id"}, {}, "pcs stonith level delete {level} target {target} stonith {devices}"},
      {"alert_create", Role::admin, {"path"}, {"id", "description", "parameters"},
       "pcs alert create path={path} [id={id}] [description={description}] [options {parameters}]"},
      {"alert_update", Role::admin, {"id"}, {"path", "description", "parameters"},
       "pcs alert update {id} [path={path}] [description={description}] [options {parameters}]"},
      {"alert_delete", Role::admin, {"id"}, {}, "pcs alert delete {id}"},
      {"recipient_add", Role::admin, {"alert", "value"}, {"id", "description"},
       "pcs alert recipient add {alert} value={value} [id={id}] [description={description}]"},
      {"recipient_delete", Role::admin, {"id"}, {}, "pcs alert recipient delete {id}"},
  };
  // clang-format on
  return all;
}

const ChangeType* find_change_type(std::string_view name) {
  const auto all = change_types();
  const auto found = std::ranges::find(all, name, &ChangeType::name);
  return found == all.end() ? nullptr : &*found;
}

}  // namespace relevo::cli::hostd::api

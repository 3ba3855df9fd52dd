// The table of change requests.
#include "cli/hostd/schema/change_types.hpp"

#include <algorithm>

namespace relevo::cli::hostd::api {

std::span<const ChangeType> change_types() {
  // clang-format off
  static const std::vector<ChangeType> all{
      {"standby", Role::operating, {"node"}, {}, "relevo node standby {node}"},
      {"unstandby", Role::operating, {"node"}, {}, "relevo node unstandby {node}"},
      {"maintenance", Role::operating, {"node"}, {}, "relevo node maintenance {node}"},
      {"unmaintenance", Role::operating, {"node"}, {}, "relevo node unmaintenance {node}"},
      {"move", Role::operating, {"resource", "node"}, {}, "relevo resource move {resource} {node}"},
      {"switchover", Role::operating, {"resource", "node"}, {}, "relevo resource move {resource} {node} --promoted"},
      {"ban", Role::operating, {"resource", "node"}, {}, "relevo resource ban {resource} {node}"},
      {"clear", Role::operating, {"resource"}, {}, "relevo resource clear {resource}"},
      {"cleanup", Role::operating, {}, {"resource"}, "relevo resource cleanup {resource}"},
      {"enable", Role::operating, {"resource"}, {}, "relevo resource enable {resource}"},
      {"disable", Role::operating, {"resource"}, {}, "relevo resource disable {resource}"},
      {"create", Role::admin, {"id", "agent"}, {"parameters", "group"},
       "relevo resource create {id} {agent} {parameters}"},
      {"update", Role::admin, {"resource"}, {"parameters"}, "relevo resource update {resource} {parameters}"},
      {"meta", Role::admin, {"resource"}, {"parameters"}, "relevo resource meta {resource} {parameters}"},
      {"operation", Role::admin, {"resource", "name"}, {"parameters"},
       "relevo resource update {resource} op {name} {parameters}"},
      {"delete", Role::admin, {"resource"}, {}, "relevo resource delete {resource}"},
      {"prefer", Role::admin, {"resource", "node"}, {"score", "role"},
       "relevo constraint location {resource} prefers {node}={score}"},
      {"together", Role::admin, {"resource", "other"}, {"score", "role", "other_role"},
       "relevo constraint colocation add {role} {resource} with {other_role} {other} {score}"},
      {"apart", Role::admin, {"resource", "other"}, {"score", "role", "other_role"},
       "relevo constraint colocation add {role} {resource} with {other_role} {other} {score}"},
      {"after", Role::admin, {"resource", "other"}, {"kind", "action", "other_action"},
       "relevo constraint order {other_action} {other} then {action} {resource} [kind={kind}]"},
      {"bring", Role::admin, {"resource", "node"}, {}, ""},
      {"constraint", Role::admin, {"id"}, {"node", "score", "kind", "role", "other_role", "action", "other_action"},
       "relevo cibadmin --modify --xml-text"},
      {"constraint_delete", Role::admin, {"id"}, {}, "relevo constraint delete {id}"},
      {"property", Role::admin, {"name"}, {"value"}, "relevo property set {name}={value}"},
      {"undo", Role::admin, {}, {}, "relevo undo"},
      {"fence", Role::admin, {"node"}, {}, "relevo stonith fence {node}"},
      {"fence_confirm", Role::admin, {"node"}, {}, "relevo stonith confirm {node}"},
      {"restart", Role::operating, {"resource"}, {}, "relevo resource restart {resource}"},
      {"cluster_maintenance", Role::operating, {}, {}, "relevo property set maintenance-mode=true"},
      {"cluster_unmaintenance", Role::operating, {}, {}, "relevo property set maintenance-mode=false"},
      {"properties", Role::admin, {"parameters"}, {}, "relevo property set {parameters}"},
      {"clone", Role::admin, {"resource"}, {"id", "parameters"},
       "relevo resource clone {resource} {id} [meta {parameters}]"},
      {"unclone", Role::admin, {"resource"}, {}, "relevo resource unclone {resource}"},
      {"level_add", Role::admin, {"level", "target", "devices"}, {},
       "relevo stonith level add {level} {target} {devices}"},
      {"level_delete", Role::admin, {"id"}, {},
       "relevo stonith level delete {level} target {target} stonith {devices}"},
      {"alert_create", Role::admin, {"path"}, {"id", "description", "parameters"},
       "relevo alert create path={path} [id={id}] [description={description}] [options {parameters}]"},
      {"alert_update", Role::admin, {"id"}, {"path", "description", "parameters"},
       "relevo alert update {id} [path={path}] [description={description}] [options {parameters}]"},
      {"alert_delete", Role::admin, {"id"}, {}, "relevo alert delete {id}"},
      {"recipient_add", Role::admin, {"alert", "value"}, {"id", "description"},
       "relevo alert recipient add {alert} value={value} [id={id}] [description={description}]"},
      {"recipient_delete", Role::admin, {"id"}, {}, "relevo alert recipient delete {id}"},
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

// Dispatch of `resource ...` and its short verbs; see resource.hpp.
#include "cli/compat/pcs/resource.hpp"

#include <functional>
#include <map>

#include "cli/compat/pcs/defaults.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_agents.hpp"
#include "cli/compat/pcs/resource_bundle.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_create.hpp"
#include "cli/compat/pcs/resource_delete.hpp"
#include "cli/compat/pcs/resource_disable.hpp"
#include "cli/compat/pcs/resource_group_clone.hpp"
#include "cli/compat/pcs/resource_move.hpp"
#include "cli/compat/pcs/resource_relations.hpp"
#include "cli/compat/pcs/resource_relocate.hpp"
#include "cli/compat/pcs/resource_state.hpp"
#include "cli/compat/pcs/resource_update.hpp"
#include "cli/compat/pcs/run_edit.hpp"
#include "cli/compat/pcs/status.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/enable_manage.hpp"

namespace relevo::cli::pcs {
namespace {

Status need_names(const Arguments& arguments) {
  return arguments.empty() ? fail(ErrorKind::invalid, msg::pcs::resources_required()) : Status{};
}

Status enable(const Arguments& arguments) {
  if (auto ok = need_names(arguments); !ok) return ok;
  return run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::enable(asked, arguments.words); }, arguments.words,
      true);
}

Status manage(const Arguments& arguments, bool managed) {
  if (auto ok = need_names(arguments); !ok) return ok;
  const bool monitors = arguments.has("--monitor");
  return run_edit(arguments, [&](const edit::EditContext& asked) {
    return managed ? edit::manage(asked, arguments.words, monitors)
                   : edit::unmanage(asked, arguments.words, monitors);
  });
}

using Command = std::function<Status(Arguments)>;

const std::map<std::string, Command>& commands() {
  static const std::map<std::string, Command> table{
      {"agents", [](Arguments a) { return resource_names(std::move(a), "agents"); }},
      {"ban", resource_ban},
      {"bundle", resource_bundle},
      {"cleanup", [](Arguments a) { return resource_cleanup(std::move(a), false); }},
      {"clear", resource_clear},
      {"clone", [](Arguments a) { return resource_clone(std::move(a), false); }},
      {"config", resource_config},
      {"create", resource_create},
      {"defaults", [](Arguments a) { return defaults_command(std::move(a), edit::DefaultsKind::resources); }},
      {"delete", resource_delete},
      {"describe", resource_describe},
      {"disable", [](const Arguments& a) { return resource_disable(a, false); }},
      {"enable", enable},
      {"failcount", resource_failcount},
      {"group", resource_group},
      {"list", resource_list},
      {"manage", [](const Arguments& a) { return manage(a, true); }},
      {"meta", resource_meta},
      {"move", [](Arguments a) { return resource_move(std::move(a), false); }},
      {"move-with-constraint", [](Arguments a) { return resource_move(std::move(a), true); }},
      {"op", resource_op},
      {"promotable", [](Arguments a) { return resource_clone(std::move(a), true); }},
      {"providers", [](Arguments a) { return resource_names(std::move(a), "providers"); }},
      {"refresh", [](Arguments a) { return resource_cleanup(std::move(a), true); }},
      {"relations", resource_relations},
      {"relocate", resource_relocate},
      {"remove", resource_delete},
      {"restart", resource_restart},
      {"safe-disable", [](const Arguments& a) { return resource_disable(a, true); }},
      {"show", resource_config},
      {"standards", [](Arguments a) { return resource_names(std::move(a), "standards"); }},
      {"status", [](const Arguments& a) { return status_resources(a); }},
      {"unclone", resource_unclone},
      {"ungroup", resource_ungroup},
      {"unmanage", [](const Arguments& a) { return manage(a, false); }},
      {"update", resource_update},
      {"utilization", resource_utilization},
  };
  return table;
}

}  // namespace

Status resource_command(Arguments arguments) {
  if (arguments.empty()) return status_resources(arguments);
  const auto verb = arguments.take();
  if (const auto found = commands().find(verb); found != commands().end()) return found->second(std::move(arguments));
  return unknown_subcommand("resource", verb);
}

}  // namespace relevo::cli::pcs

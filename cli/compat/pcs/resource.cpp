// Dispatch of `resource ...` and its short verbs; see resource.hpp.
#include "cli/compat/pcs/resource.hpp"

#include <functional>
#include <map>

#include <fmt/format.h>

#include "cli/compat/pcs/cib_element.hpp"
#include "cli/compat/pcs/defaults.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_agents.hpp"
#include "cli/compat/pcs/resource_bundle.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_create.hpp"
#include "cli/compat/pcs/resource_delete.hpp"
#include "cli/compat/pcs/resource_group_clone.hpp"
#include "cli/compat/pcs/resource_move.hpp"
#include "cli/compat/pcs/resource_relations.hpp"
#include "cli/compat/pcs/resource_relocate.hpp"
#include "cli/compat/pcs/resource_state.hpp"
#include "cli/compat/pcs/resource_update.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/resource_admin/enable_manage.hpp"
#include "cli/session/move_simulation.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/resource_settings.hpp"

namespace relevo::cli::pcs {
namespace {

Status resource_enable(const Arguments& arguments) {
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  return resource_admin::enable(arguments, edit::with_tags_expanded(session->document(), arguments.words));
}

/// Lists the other resources that disabling `ids` would affect.
Status print_affected_resources(const cib::Document& document, const std::vector<std::string>& ids, bool only_stops) {
  const auto change = edit::disable({document}, ids);
  if (!change.errors.empty()) return fail(ErrorKind::invalid, join_messages(change.errors, "\nError: "));
  const auto others = session::others_affected(document, change.operations, ids, only_stops);
  if (!others) return pass(others.error());
  for (const auto& id : *others) fmt::print("{}\n", id);
  return {};
}

/// Runs `resource disable`, or with `safe` `resource safe-disable`.
Status resource_disable(const Arguments& arguments, bool safe) {
  using resource_admin::DisableCheck;
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  // The checks of --safe and --wait need the members of a tag.
  const auto ids = edit::with_tags_expanded(session->document(), arguments.words);
  const auto check = arguments.has("--no-strict")      ? DisableCheck::stops
                     : safe || arguments.has("--safe") ? DisableCheck::any_effect
                                                       : DisableCheck::none;
  if (arguments.has("--brief") && !ids.empty()) {
    if (arguments.plan) return print_affected_resources(session->document(), ids, check == DisableCheck::stops);
    if (check == DisableCheck::none) print_warning(msg::resource_edit::brief_has_no_effect());
  }
  return resource_admin::disable(arguments, ids, arguments.has("--simulate") ? DisableCheck::none : check);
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
      {"description", resource_description},
      {"disable", [](const Arguments& a) { return resource_disable(a, false); }},
      {"enable", resource_enable},
      {"failcount", resource_failcount},
      {"group", resource_group},
      {"list", resource_list},
      {"manage", [](const Arguments& a) { return resource_admin::manage(a, a.words, a.has("--monitor")); }},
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
      {"unmanage", [](const Arguments& a) { return resource_admin::unmanage(a, a.words, a.has("--monitor")); }},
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

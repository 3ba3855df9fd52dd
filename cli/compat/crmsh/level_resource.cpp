// The commands of the `resource` and `maintenance` levels.
#include <fmt/format.h>

#include <algorithm>

#include "cli/admin/cib/attributes.hpp"
#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/resource/enable_manage.hpp"
#include "cli/admin/resource/fail_count.hpp"
#include "cli/admin/resource/lists.hpp"
#include "cli/admin/resource/location.hpp"
#include "cli/admin/resource/parameters.hpp"
#include "cli/admin/resource/recovery.hpp"
#include "cli/compat/crmsh/language/modify.hpp"
#include "cli/compat/crmsh/language/resource_state.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/diagnosis/simulation/simulation.hpp"
#include "cli/session/cib_source.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::cli::crmsh {
namespace {

using resource_admin::ParameterKind;

bool overrides_member(const UserMessage& question) {
  const auto policy = preference("manage_children");
  return policy == "always" || (policy == "ask" && confirm(question));
}

cib_admin::EditFunction state_edit(const Words& resources, const char* name, const char* value) {
  return [request = StateRequest{resources, name, value, overrides_member, confirm}](const edit::EditContext& context) {
    edit::Draft draft(context.document);
    edit::EditResult result;
    set_resource_state(draft, request, result);
    result.add(draft.operations());
    if (request.value == "Stopped") result.add(temporary::keep_stopped(context.document, request.resources));
    return result;
  };
}

Status start_resources(const Arguments& arguments) {
  return cib_admin::run_edit(arguments, state_edit(arguments.words, "target-role", "Started"), arguments.words, true);
}

Status stop_resources(const Arguments& arguments) {
  using resource_admin::DisableCheck;
  if (arguments.has("--safe"))
    return resource_admin::disable(arguments, arguments.words,
                                   arguments.has("--no-strict") ? DisableCheck::stops : DisableCheck::any_effect);
  if (arguments.has("--no-strict")) report_warning(msg::crm::option_without_effect("--no-strict"));
  return cib_admin::run_edit(arguments, state_edit(arguments.words, "target-role", "Stopped"), arguments.words, false);
}

Command manage_command(const char* names, bool managed) {
  const auto run = [managed](const Arguments& arguments) {
    if (arguments.has("--monitor"))
      return (managed ? resource_admin::manage : resource_admin::unmanage)(arguments, arguments.words, true);
    return cib_admin::run_edit(arguments, state_edit(arguments.words, "is-managed", managed ? "true" : "false"));
  };
  return edit_command(names, "RESOURCE...", run, "--monitor");
}

Status set_maintenance(const Arguments& arguments) {
  const auto& words = arguments.words;
  const bool on = words.size() == 1 || parse_bool(words[1]).value_or(true);
  return cib_admin::run_edit(arguments, state_edit({words[0]}, "maintenance", on ? "true" : "false"));
}

/// Restarts the resources one after the other. The last operand may be a node, for the instances of a clone.
Status restart_resources(const Arguments& arguments) {
  const auto session = session::Session::open(arguments);
  if (!session) return pass(session.error());
  auto ids = arguments.words;
  std::string node;
  if (ids.size() > 1 && !find_resources(session->document(), {ids.back()}) &&
      edit::find_node(session->document(), ids.back())) {
    node = ids.back();
    ids.pop_back();
  }
  const auto resources = find_resources(session->document(), ids);
  if (!resources) return pass(resources.error());
  for (const auto resource : *resources)
    if (auto done = resource_admin::restart(arguments, name_of(resource), node); !done) return done;
  return {};
}

int set_meta_attribute(const std::string& resource, const char* name, const char* value) {
  return resource_admin::set_parameter({.target = {resource}, .kind = ParameterKind::meta, .name = name}, value);
}

Command role_command(const char* names, const char* role) {
  return tool_command(names, "RESOURCE", [role](const Words& words) {
    const auto session = resource_admin::open_cib({words[0]}, resource_admin::Needs::resource);
    if (!session) return session.error();
    if (!is_promotable(edit::find_resource(session->document(), words[0]).value_or(Element())))
      return report_error(msg::crm::not_promotable(words[0]));
    return set_meta_attribute(words[0], "target-role", role);
  });
}

Command parameter_command(const char* names, ParameterKind kind) {
  return value_command(names, "RESOURCE", [kind](const ValueOperands& operands) {
    const resource_admin::ParameterRequest request{.target = {operands.owner}, .kind = kind, .name = operands.name};
    if (operands.verb == "set") return resource_admin::set_parameter(request, operands.value);
    return operands.verb == "show" ? resource_admin::show_parameter(request)
                                   : resource_admin::delete_parameter(request);
  });
}

/// Adds the leading P of ISO 8601 to a duration such as `3D`, which the manual of crmsh uses.
std::string iso_lifetime(const std::string& word) {
  const auto unit = word.find_first_not_of("0123456789");
  return unit > 0 && unit < word.size() && is_one_of(word.substr(unit), {"Y", "W", "D"}) ? "P" + word : word;
}

bool is_lifetime(const std::string& word) {
  if (!iso_lifetime(word).starts_with('P') || word.find_first_not_of("PYMWDTHS0123456789") != std::string::npos)
    return false;
  const auto session = session::Session::open({session::selected_file(), ""});
  return session && !edit::find_node(session->document(), word);
}

Command move_command(const char* names, int (*run)(const resource_admin::LocationRequest&)) {
  return tool_command(names, "RESOURCE [NODE] [LIFETIME] [force]", [run](const Words& words) {
    auto rest = words_from(words, 1);
    resource_admin::LocationRequest request{.target = {words[0]},
                                            .force = std::erase(rest, "force") > 0 || is_enabled("force")};
    if (rest.size() > 2) return report_error(msg::crm::unexpected_word(rest[2]));
    if (rest.size() == 2 || (rest.size() == 1 && is_lifetime(rest[0]))) {
      request.lifetime = iso_lifetime(rest.back());
      rest.pop_back();
    }
    if (!rest.empty()) request.node = rest[0];
    return run(request);
  });
}

Command cleanup_command(const char* names, bool refresh) {
  const auto run = [refresh](const Arguments& arguments) -> Status {
    resource_admin::CleanupRequest request{.node = arguments.node, .refresh = refresh};
    for (const auto& word : arguments.words) {
      const bool names_node = word.starts_with("node=");
      auto& field = names_node || !request.resource.empty() ? request.node : request.resource;
      if (word == "force") continue;  // selects only the named resource, which cleanup() always does
      // An empty `node=` must not select all nodes.
      if (!field.empty() || word == "node=" || (!names_node && pair_of(word)))
        return fail(ErrorKind::invalid, msg::crm::unexpected_word(word));
      field = word.substr(names_node ? 5 : 0);
    }
    if (refresh && request.resource.empty() && !arguments.file.empty()) {
      report_warning(msg::crm::refresh_skipped());
      return {};
    }
    return resource_admin::cleanup(arguments, request);
  };
  return {names, "[RESOURCE] [NODE] [force]", "--node --root --wait", run};
}

int resource_status(const Words& words) {
  int code = words.empty() ? resource_admin::list_resources("") : 0;
  for (const auto& id : words) code = std::max(code, resource_admin::locate({id}));
  return code;
}

int list_operations(const Words& words) {
  return resource_admin::list_operations(
      {.target = {words.empty() ? "" : words[0]}, .node = words.size() > 1 ? words[1] : ""});
}

/// Runs `RESOURCE set NODE COUNT [ACTION [INTERVAL]]`. The operands must select exactly one existing fail count.
int set_fail_count(const Words& words) {
  if (words[3].starts_with('-') || !model::parse_score(words[3]))
    return report_error(msg::crm::wrong_word("COUNT", words[3]));
  const auto interval = parse_duration(words.size() > 5 ? words[5] : "0");
  if (!interval) return report_error(msg::crm::wrong_word("INTERVAL", words[5]));
  const auto session = resource_admin::open_cib({words[0]}, resource_admin::Needs::resource);
  if (!session) return session.error();
  const auto prefix = fmt::format("fail-count-{}#{}", words[0], words.size() > 4 ? words[4] + "_" : "");
  const auto state = session->document().section("status").find_child_by_attribute("uname", words[2].c_str());
  Words names;
  for (const auto pair : descendants_of(state, "nvpair"))
    if (const auto name = attr(pair, "name");
        words.size() > 5 ? name == prefix + std::to_string(interval->count()) : name.starts_with(prefix))
      names.push_back(name);
  if (names.size() != 1) return report_error(msg::crm::fail_count_not_unique(words[0], words[2], names.size()));
  return cib_admin::set_attribute({.section = "status", .node = words[2], .name = names[0]}, words[3]);
}

int failcount(const Words& words) {
  const resource_admin::FailCountRequest request{.resource = words[0], .node = words[2]};
  if (words[1] != "set" && words.size() > 3) return report_error(msg::crm::unexpected_word(words[3]));
  if (words[1] == "show") return resource_admin::show_fail_count(request);
  if (words[1] == "delete" || words_from(words, 3) == Words{"0"}) return resource_admin::clear_fail_count(request);
  return words.size() > 3 ? set_fail_count(words) : report_error(msg::crm::statement_incomplete("COUNT"));
}

Command trace_command(const char* names, const char* usage, Status (*change)(edit::Draft&, const TraceRequest&)) {
  return edit_command(names, usage, [change](const Arguments& arguments) -> Status {
    TraceRequest request{.resource = arguments.words[0]};
    for (const auto& word : words_from(arguments.words, 1)) {
      auto& field = word.starts_with('/') && change == start_tracing ? request.directory
                    : request.action.empty()                         ? request.action
                                                                     : request.interval;
      if (!field.empty()) return fail(ErrorKind::invalid, msg::crm::unexpected_word(word));
      field = word == "probe" ? "monitor" : word;
      if (word == "probe") request.interval = "0";
    }
    return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) -> Result<edit::EditResult> {
      edit::Draft draft(context.document);
      if (auto done = change(draft, request); !done) return pass(done.error());
      edit::EditResult result;
      result.add(draft.operations());
      return result;
    });
  });
}

Command maintenance_mode_command(const char* names, const char* value) {
  return tool_command(names, "[RESOURCE]", [value](const Words& words) {
    if (!words.empty()) return set_meta_attribute(words[0], "maintenance", value);
    return cib_admin::set_attribute({.section = "crm_config", .name = "maintenance-mode"}, value);
  });
}

}  // namespace

CommandTable resource_commands() {
  const auto clear = [](const Words& w) {
    return resource_admin::clear({.target = {w[0]}, .node = w.size() > 1 && w[1] != "force" ? w[1] : ""});
  };
  return {edit_command("start", "RESOURCE...", start_resources),
          edit_command("stop", "RESOURCE...", stop_resources, "--safe --no-strict --force"),
          {"restart", "RESOURCE... [NODE]", "--root --wait", restart_resources},
          manage_command("manage", true),
          manage_command("unmanage", false),
          edit_command("maintenance", "RESOURCE [on|off|true|false]", set_maintenance),
          role_command("promote", "Promoted"),
          role_command("demote", "Unpromoted"),
          move_command("move,migrate", resource_admin::move),
          move_command("ban", resource_admin::ban),
          tool_command("clear,unmigrate,unmove,unban", "RESOURCE [NODE]", clear),
          cleanup_command("cleanup", false),
          cleanup_command("refresh,reprobe", true),
          tool_command("status,show,list", "[RESOURCE...]", resource_status),
          tool_command("locate", "RESOURCE...", resource_status),
          tool_command("constraints", "RESOURCE",
                       [](const Words& w) { return resource_admin::show_constraints({.target = {w[0]}}); }),
          tool_command("operations", "[RESOURCE] [NODE]", list_operations),
          parameter_command("meta", ParameterKind::meta),
          parameter_command("param", ParameterKind::instance),
          parameter_command("utilization", ParameterKind::utilization),
          tool_command("failcount", "RESOURCE show|delete|set NODE [COUNT] [ACTION] [INTERVAL]", failcount),
          {"scores", "", "",
           [](const Words&) { return simulation::simulate({.live = true, .run = true, .scores = true}); }},
          trace_command("trace", "RESOURCE [ACTION] [INTERVAL] [DIRECTORY]", start_tracing),
          trace_command("untrace", "RESOURCE [ACTION] [INTERVAL]", stop_tracing)};
}

CommandTable maintenance_commands() {
  return {maintenance_mode_command("on", "true"), maintenance_mode_command("off", "false")};
}

}  // namespace relevo::cli::crmsh

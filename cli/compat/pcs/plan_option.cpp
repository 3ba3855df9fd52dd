// Lists the pcs commands that refuse --plan.
//
// Session::commit() previews a CIB change. A command with any other effect must be listed here, unless it prints its
// own preview, as `config restore` does.
#include "cli/compat/pcs/plan_option.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/pcs_cluster.hpp"

namespace relevo::cli::pcs {
namespace {

/// Commands that have the same effect and cannot be previewed.
struct WithoutPreview {
  std::vector<std::string_view> commands;
  MessageCode<0> effect;           ///< completes the sentence "The command ..."
  std::string_view alternative{};  ///< a command that shows the effect on resources, or empty
  bool only_with_file = false;     ///< without a file name, the command only prints to standard output
};

const std::vector<WithoutPreview>& commands_without_preview() {
  static const std::vector<WithoutPreview> table{
      {{"stonith fence"}, msg::pcs::effect_fence, "relevo simulate --kill NODE"},
      {{"stonith confirm"}, msg::pcs::effect_confirm_fencing, "relevo simulate --kill NODE"},
      {{"stonith history cleanup"}, msg::pcs::effect_clear_fencing_failures},
      {{"resource restart"}, msg::pcs::effect_restart, "pcs resource disable RESOURCE --plan"},
      {{"resource cleanup", "resource refresh", "resource failcount reset", "resource failcount delete",
        "stonith cleanup", "stonith refresh", "stonith failcount reset", "stonith failcount delete"},
       msg::pcs::effect_cleanup,
       "relevo simulate --cleanup RESOURCE"},
      {{"resource debug-start", "resource debug-stop", "resource debug-monitor", "resource debug-promote",
        "resource debug-demote"},
       msg::pcs::effect_run_resource_agent},
      {{"alert test"}, msg::pcs::effect_run_alert_agent},
      {{"cluster config update", "cluster config uuid", "cluster rename", "cluster node rename-corosync",
        "cluster uidgid add", "cluster uidgid delete", "cluster uidgid remove"},
       msg::pcs::effect_write_file},
      {{"cluster node clear"}, msg::pcs_cluster::effect_clear_node},
      {{"cluster reload", "cluster sync"}, msg::pcs::effect_reload},
      {{"cluster cib", "cluster report", "config backup"}, msg::pcs::effect_write_file, "", true},
  };
  return table;
}

bool is_invocation_of(const std::vector<std::string>& typed, std::string_view command, bool only_with_file) {
  const auto name = words(command);
  if (typed.size() < name.size() || !std::equal(name.begin(), name.end(), typed.begin())) return false;
  const auto is_file = [&](const std::string& word) { return command != "cluster cib" || !word.starts_with("scope="); };
  return !only_with_file || std::any_of(typed.begin() + static_cast<std::ptrdiff_t>(name.size()), typed.end(), is_file);
}

}  // namespace

bool acts_outside_cib(const std::vector<std::string>& typed) {
  if (is_invocation_of(typed, "stonith sbd", false)) return true;  // these commands refuse --plan themselves
  for (const auto& entry : commands_without_preview())
    for (const auto command : entry.commands)
      if (is_invocation_of(typed, command, false)) return true;
  return false;
}

Status check_plan_option(const Arguments& arguments) {
  if (!arguments.plan) return {};
  const std::string_view option = arguments.has("--simulate") ? "--simulate" : "--plan";
  for (const auto& entry : commands_without_preview())
    for (const auto command : entry.commands) {
      if (!is_invocation_of(arguments.words, command, entry.only_with_file)) continue;
      const auto advice = entry.alternative.empty() ? msg::pcs::plan_advice_omit(option)
                                                    : msg::pcs::plan_advice_alternative(entry.alternative);
      return fail(ErrorKind::invalid, msg::pcs::plan_unsupported(command, option, entry.effect(), advice));
    }
  return {};
}

}  // namespace relevo::cli::pcs

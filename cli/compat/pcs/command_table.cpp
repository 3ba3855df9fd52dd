// Joins the parts of the command table, and routes a command line through it.
#include "cli/compat/pcs/command_table.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/compat/pcs/manual.hpp"
#include "cli/support/usage_match.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"

namespace relevo::cli::pcs {
namespace {

using Words = std::vector<std::string>;
using Rows = std::vector<const Command*>;

/// Returns the commands of pcs that Relevo does not implement.
CommandTable unimplemented_table() {
  const auto row = [](std::string_view name, const MessageCode<0>& alternative) {
    return Command(name, "", "", {}, "", {.alternative = &alternative});
  };
  return {row("stonith update-scsi-devices", msg::pcs::alternative_stonith_update_scsi_devices),
          row("config export", msg::pcs::alternative_config_export),
          row("status qdevice", msg::pcs::alternative_status_qdevice),
          row("status booth", msg::pcs::alternative_status_booth),
          row("status groups", msg::pcs::alternative_status_groups),
          row("cluster authkey", msg::pcs::alternative_cluster_authkey),
          row("cluster kill", msg::pcs::alternative_cluster_kill),
          row("cluster quorum", msg::pcs::alternative_cluster_quorum),
          row("client", msg::pcs::alternative_client),
          row("booth", msg::pcs::alternative_booth),
          row("dr", msg::pcs::alternative_dr)};
}

/// Returns the listed rows whose name starts with the words of `group`.
Rows rows_in_group(const Words& group) {
  Rows rows;
  for (const auto& row : command_table())
    if (const auto name = words(row.name); !row.summary.empty() && name.size() >= group.size() &&
                                           std::equal(group.begin(), group.end(), name.begin(), is_choice))
      rows.push_back(&row);
  return rows;
}

/// Returns how many words select the row, or 0 if they do not select it.
std::size_t selecting_words(const Command& row, const Words& typed) {
  const auto length = row.matched_words(typed);
  const bool has_subcommand = length < typed.size() && length == words(row.name).size();
  return row.traits.is_default && has_subcommand ? 0 : length;
}

/// Returns the forms of a command whose declared arguments accept the most operands.
Rows best_forms(Rows forms, const Words& operands) {
  if (forms.size() < 2) return forms;
  Words syntaxes;
  for (const auto* form : forms) syntaxes.push_back(form->arguments);
  const auto best = best_usages(syntaxes, operands);
  std::erase_if(forms, [&best](const auto* form) { return std::ranges::count(best, form->arguments) == 0; });
  return forms;
}

}  // namespace

Command usage_fallback(std::string_view names, std::string_view topic) {
  return {names, "", "", [topic](const Arguments&) -> Status { return usage_error(topic); }};
}

int report_failure(const Error& error) {
  fmt::print(stderr, "Error: {}\n", error.message);
  return 1;
}

const CommandTable& command_table() {
  static const auto table = [] {
    CommandTable all;
    for (const auto part : {resource_table,      cib_element_table, defaults_table,
                            constraint_table,    property_table,    node_table,
                            tag_table,           alert_table,       acl_table,
                            config_table,        checkpoint_table,  stonith_table,
                            fencing_table,       sbd_table,         fence_device_table,
                            fencing_level_table, cluster_cib_table, cluster_config_table,
                            cluster_node_table,  uidgid_table,      cluster_service_table,
                            qdevice_table,       status_table,      unimplemented_table})
      for (auto& row : part()) all.push_back(std::move(row));
    return all;
  }();
  return table;
}

Route find_route(const Words& typed) {
  Route route;
  const auto at = [&typed](std::size_t index) { return typed.begin() + static_cast<std::ptrdiff_t>(index); };
  for (const auto& row : command_table()) {
    const auto length = selecting_words(row, typed);
    if (length == 0 || length < route.length) continue;
    if (length > route.length) route = {length, nullptr, {}};
    if (!row.summary.empty())
      route.forms.push_back(&row);
    else
      route.command = &row;
  }
  route.forms = best_forms(std::move(route.forms), {at(route.length), typed.end()});
  // A hidden row of the same name applies only if no listed row has a handler.
  if (!route.forms.empty() && route.forms.front()->run.index() != 0) route.command = route.forms.front();
  if (route.command == nullptr && route.forms.empty())
    while (route.length < typed.size() && !rows_in_group({typed.begin(), at(route.length + 1)}).empty()) ++route.length;
  // The rows of a whole family, such as `resource`, say nothing about an unknown subcommand.
  if (route.forms.empty() && !typed.empty() && route.length >= std::min<std::size_t>(typed.size(), 2))
    route.forms = rows_in_group({typed.begin(), at(route.length)});
  return route;
}

Words subcommands_of(const Words& group) {
  Words found;
  for (const auto* row : rows_in_group(group))
    if (const auto name = words(row->name); name.size() > group.size())
      for (const auto& choice : split(name[group.size()], '|'))
        if (std::ranges::count(found, choice) == 0) found.push_back(choice);
  return found;
}

}  // namespace relevo::cli::pcs

// Translates the commands of the resource, node, ra, cluster and corosync levels to pcs commands and other tools.
#include "cli/compat/crmsh/levels.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "cli/commands/cluster/cluster.hpp"
#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/crmsh/configure.hpp"
#include "cli/compat/crmsh/shadow.hpp"
#include "cli/compat/pacemaker/crm_mon/mon.hpp"
#include "cli/compat/pacemaker/crm_simulate/simulate.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pcs/pcs.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Runs a pcs command. If CIB_file is set, passes it with -f.
int pcs_command(Words words, const Words& more = {}) {
  words.insert(words.end(), more.begin(), more.end());
  if (const auto file = session::selected_file(); !file.empty()) words.insert(words.end(), {"-f", file});
  return pcs::run(words);
}

UserMessage value_usage_error(const std::string& verb) {
  return verb == "set" ? msg::crm::set_arguments_missing() : msg::crm::invalid_value_subcommand(verb);
}

/// Runs `RESOURCE set NAME VALUE`, `RESOURCE show NAME` or `RESOURCE delete NAME` through crm_resource.
/// `kind` is --meta, --utilization, or empty for instance attributes.
int resource_value(const Words& words, const char* kind) {
  const auto& verb = words[1];
  Words call{"--resource", words[0]};
  if (*kind != '\0') call.emplace_back(kind);
  if (verb == "set" && words.size() == 4)
    call.insert(call.end(), {"--set-parameter", words[2], "--parameter-value", words[3]});
  else if (verb == "show")
    call.insert(call.end(), {"--get-parameter", words[2]});
  else if (verb == "delete")
    call.insert(call.end(), {"--delete-parameter", words[2]});
  else
    return report_error(value_usage_error(verb));
  return tool("crm_resource", call);
}

/// Runs `NODE set|show|delete NAME [VALUE]` through crm_attribute. `kind` holds the options that select the set.
int node_value(const Words& words, const Words& kind) {
  Words call{"--node", words[0], "--name", words[2]};
  call.insert(call.end(), kind.begin(), kind.end());
  if (words[1] == "set" && words.size() == 4)
    call.insert(call.end(), {"--update", words[3]});
  else if (words[1] == "show")
    call.emplace_back("--query");
  else if (words[1] == "delete")
    call.emplace_back("--delete");
  else
    return report_error(value_usage_error(words[1]));
  return tool("crm_attribute", call);
}

/// Runs crm_resource with `action`, which is --move, --ban or --clear. Arguments: RESOURCE [NODE] [LIFETIME] [force].
int move_resource(const std::string& action, const Words& words) {
  Words call{action, "--resource", words[0]};
  if (words.size() > 1 && words[1] != "force") call.insert(call.end(), {"--node", words[1]});
  if (words.size() > 2 && words[2] != "force") call.insert(call.end(), {"--lifetime", words[2]});
  if (words.back() == "force") call.emplace_back("--force");
  return tool("crm_resource", call);
}

int failcount(const Words& words) {
  return tool("crm_failcount", {words[1] == "delete" ? "--delete" : "--query", "-r", words[0], "-N", words[2]});
}

int list_classes() {
  for (const auto& standard : metadata::standards()) {
    const auto providers = standard == "ocf" ? metadata::providers() : Words();
    fmt::print("{}{}\n", standard, providers.empty() ? "" : " / " + join(providers, " "));
  }
  return 0;
}

int list_agents(const Words& words) {
  for (const auto& type : metadata::types(words[0], words.size() > 1 ? words[1] : "")) fmt::print("{}\n", type);
  return 0;
}

int list_nodes() {
  Configure configure;
  const auto* const document = configure.document();
  if (document == nullptr) return report_error(msg::crm::cluster_not_running());
  fmt::print("{}\n", join(edit::node_names(*document), "\n"));
  return 0;
}

int fence(const Words& words) {
  const auto question = msg::crm::fence_prompt(words[0]);
  const bool is_forced = words.size() > 1 && words[1] == "force";
  if (!is_forced && ::isatty(STDIN_FILENO) == 0) return report_error(msg::crm::fence_needs_terminal(words[0]));
  if (!is_forced && !says_yes(question.text())) return 1;
  return tool("stonith_admin", {"--reboot", words[0], "--tag", "crm"});
}

/// Returns a command that appends its arguments to the pcs command `words`.
Command pcs_alias(std::string usage, Words words) {
  return {std::move(usage), [words = std::move(words)](const Words& more) { return pcs_command(words, more); }};
}
/// Returns a move, ban or clear command.
Command move_command(std::string action) {
  return {"RESOURCE [NODE] [LIFETIME] [force]",
          [action = std::move(action)](const Words& more) { return move_resource(action, more); }};
}
/// Returns a command that runs a tool with `words`. If `usage` is not empty, the first argument is appended.
Command tool_alias(std::string usage, std::string name, Words words) {
  const bool takes_argument = !usage.empty();
  return {std::move(usage), [name = std::move(name), words = std::move(words), takes_argument](const Words& more) {
            auto call = words;
            if (takes_argument) call.push_back(more[0]);
            return tool(name, call);
          }};
}
/// Returns the cleanup or refresh command. It applies to all resources, to one resource, or to one on one node.
Command cleanup_command(const char* action) {
  return {"[RESOURCE] [NODE]", [action](const Words& words) {
            Words call{"resource", action};
            if (!words.empty()) call.push_back(words[0]);
            if (words.size() > 1 && words[1] != "force") call.push_back("node=" + words[1]);
            return pcs_command(std::move(call));
          }};
}
/// Returns a command that sets target-role.
Command role_command(const char* role) {
  return {"RESOURCE", [role](const Words& w) { return resource_value({w[0], "set", "target-role", role}, "--meta"); }};
}
Command value_command(const char* placeholder, std::function<int(const Words&)> run) {
  return {fmt::format("{} set|show|delete NAME [VALUE]", placeholder), std::move(run)};
}

CommandTable resource_commands() {
  return {{"start", pcs_alias("RESOURCE...", {"resource", "enable"})},
          {"stop", pcs_alias("RESOURCE...", {"resource", "disable"})},
          {"restart", pcs_alias("RESOURCE", {"resource", "restart"})},
          {"manage", pcs_alias("RESOURCE...", {"resource", "manage"})},
          {"unmanage", pcs_alias("RESOURCE...", {"resource", "unmanage"})},
          {"move", move_command("--move")},
          {"migrate", move_command("--move")},
          {"ban", move_command("--ban")},
          {"clear", move_command("--clear")},
          {"unmigrate", move_command("--clear")},
          {"unmove", move_command("--clear")},
          {"cleanup", cleanup_command("cleanup")},
          {"refresh", cleanup_command("refresh")},
          {"status",
           {"[RESOURCE]",
            [](const Words& w) {
              return w.empty() ? tool("crm_resource", {"--list"})
                               : tool("crm_resource", {"--locate", "--resource", w[0]});
            }}},
          {"list", tool_alias("", "crm_resource", {"--list"})},
          {"locate", tool_alias("RESOURCE", "crm_resource", {"--locate", "--resource"})},
          {"constraints", tool_alias("RESOURCE", "crm_resource", {"-a", "-r"})},
          {"operations", tool_alias("", "crm_resource", {"-O"})},
          {"meta", value_command("RESOURCE", [](const Words& w) { return resource_value(w, "--meta"); })},
          {"param", value_command("RESOURCE", [](const Words& w) { return resource_value(w, ""); })},
          {"utilization", value_command("RESOURCE", [](const Words& w) { return resource_value(w, "--utilization"); })},
          {"failcount", {"RESOURCE show|delete NODE", failcount}},
          {"promote", role_command("Promoted")},
          {"demote", role_command("Unpromoted")},
          {"scores", {"", [](const Words&) { return crm_simulate::crm_simulate({"-sL"}); }}},
          {"maintenance", {"RESOURCE [on|off]", [](const Words& w) {
                             const bool on = w.size() < 2 || w[1] != "off";
                             return resource_value({w[0], "set", "maintenance", on ? "true" : "false"}, "--meta");
                           }}}};
}

CommandTable node_commands() {
  return {
      {"standby", pcs_alias("[NODE]", {"node", "standby"})},
      {"online", pcs_alias("[NODE]", {"node", "unstandby"})},
      {"maintenance", pcs_alias("[NODE]", {"node", "maintenance"})},
      {"ready", pcs_alias("[NODE]", {"node", "unmaintenance"})},
      {"list", tool_alias("", "crm_node", {"-l"})},
      {"show", tool_alias("", "crm_node", {"-l"})},
      {"server", {"", [](const Words&) { return list_nodes(); }}},
      {"status", pcs_alias("", {"status", "nodes"})},
      {"fence", {"NODE [force]", fence}},
      {"delete", tool_alias("NODE", "crm_node", {"--force", "-R"})},
      {"attribute", value_command("NODE", [](const Words& w) { return node_value(w, {"--lifetime", "forever"}); })},
      {"status-attr", value_command("NODE", [](const Words& w) { return node_value(w, {"--lifetime", "reboot"}); })},
      {"utilization", value_command("NODE", [](const Words& w) { return node_value(w, {"--utilization"}); })}};
}

}  // namespace

int tool(const std::string& name, const Words& words) {
  const auto program = name.starts_with("corosync") ? corosync::find(name) : pacemaker::find(name);
  return program == nullptr ? report_error(msg::crm::tool_missing(name)) : program(words) == 0 ? 0 : 1;
}

const std::map<std::string, CommandTable>& levels() {
  static const std::map<std::string, CommandTable> table{
      {"resource", resource_commands()},
      {"node", node_commands()},
      {"ra",
       {{"classes", {"", [](const Words&) { return list_classes(); }}},
        {"list", {"CLASS [PROVIDER]", list_agents}},
        {"providers",
         {"TYPE", [](const Words& w) { return fmt::print("{}\n", join(metadata::providers(w[0]), " ")), 0; }}},
        {"info", pcs_alias("AGENT", {"resource", "describe"})},
        {"meta", pcs_alias("AGENT", {"resource", "describe"})}}},
      {"cluster",
       {{"status", {"", [](const Words&) { return cluster::run({"status"}); }}},
        {"start",
         {"[NODE]", [](const Words& w) { return cluster::run(w.empty() ? Words{"start"} : Words{"start", w[0]}); }}},
        {"stop",
         {"[NODE]", [](const Words& w) { return cluster::run(w.empty() ? Words{"stop"} : Words{"stop", w[0]}); }}},
        {"health", {"", [](const Words&) { return crm_mon::run({"-s"}); }}}}},
      {"cib", cib_commands()},
      {"corosync",
       {{"show", pcs_alias("", {"cluster", "corosync"})},
        {"status", tool_alias("", "corosync-cfgtool", {"-s"})},
        {"reload", tool_alias("", "corosync-cfgtool", {"-R"})},
        {"get", tool_alias("KEY", "corosync-cmapctl", {"-g"})}}},
  };
  return table;
}

int run_command(const std::string& level, const std::string& verb, const Words& words) {
  const auto& [usage, run] = levels().at(level).at(verb);
  const auto wanted = relevo::words(usage);
  const auto needed = std::count_if(wanted.begin(), wanted.end(), [](const auto& word) { return word[0] != '['; });
  if (std::ssize(words) < needed) return report_error(msg::crm::usage(fmt::format("{} {} {}", level, verb, usage)));
  return run(words);
}

}  // namespace relevo::cli::crmsh

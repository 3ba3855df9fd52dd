// Translates the commands of the resource, node, ra, cluster and corosync levels to pcs commands and other tools.
#include "cli/crm/levels.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "cli/catalogue/catalogue.hpp"
#include "cli/cluster/cluster.hpp"
#include "cli/crm/configure.hpp"
#include "cli/crm/copies.hpp"
#include "cli/lowlevel/lowlevel.hpp"
#include "cli/mon/mon.hpp"
#include "cli/pacemaker/simulate.hpp"
#include "cli/pcs/pcs.hpp"
#include "cli/support/output.hpp"
#include "cli/verbs/lookup.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::crm {
namespace {

/// Runs a pcs command. If CIB_file is set, passes it with -f.
int pcs_command(Words words, const Words& more = {}) {
  words.insert(words.end(), more.begin(), more.end());
  if (const char* file = std::getenv("CIB_file")) words.insert(words.end(), {"-f", file});
  return pcs::run(words);
}

std::string needs_value(const std::string& verb) {
  return verb == "set" ? "'set' needs a name and a value" : fmt::format("'{}' is none of set, show, delete", verb);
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
    return complain(needs_value(verb));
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
    return complain(needs_value(words[1]));
  return tool("crm_attribute", call);
}

/// Runs crm_resource with `how`, which is --move, --ban or --clear. Arguments: RESOURCE [NODE] [LIFETIME] [force].
int place(const std::string& how, const Words& words) {
  Words call{how, "--resource", words[0]};
  if (words.size() > 1 && words[1] != "force") call.insert(call.end(), {"--node", words[1]});
  if (words.size() > 2 && words[2] != "force") call.insert(call.end(), {"--lifetime", words[2]});
  if (words.back() == "force") call.emplace_back("--force");
  return tool("crm_resource", call);
}

int failcount(const Words& words) {
  return tool("crm_failcount", {words[1] == "delete" ? "--delete" : "--query", "-r", words[0], "-N", words[2]});
}

int list_classes() {
  for (const auto& standard : catalogue::standards()) {
    const auto providers = standard == "ocf" ? catalogue::providers() : Words();
    fmt::print("{}{}\n", standard, providers.empty() ? "" : " / " + join(providers, " "));
  }
  return 0;
}

int list_agents(const Words& words) {
  for (const auto& type : catalogue::types(words[0], words.size() > 1 ? words[1] : "")) fmt::print("{}\n", type);
  return 0;
}

int list_nodes() {
  Configure configure;
  const auto* const document = configure.document();
  if (document == nullptr) return complain("the cluster does not run on this node: 'relevo cluster start'");
  fmt::print("{}\n", join(verbs::node_names(*document), "\n"));
  return 0;
}

int fence(const Words& words) {
  const auto question = fmt::format("{} loses power at once, whatever runs there. Fence it? [y/N] ", words[0]);
  const bool is_forced = words.size() > 1 && words[1] == "force";
  if (!is_forced && ::isatty(STDIN_FILENO) == 0)
    return complain(fmt::format("nobody can be asked: 'crm -F node fence {}' does it", words[0]));
  if (!is_forced && !says_yes(question)) return 1;
  return tool("stonith_admin", {"--reboot", words[0], "--tag", "crm"});
}

/// Returns a command that appends its arguments to the pcs command `words`.
Verb pcs_verb(std::string takes, Words words) {
  return {std::move(takes), [words = std::move(words)](const Words& more) { return pcs_command(words, more); }};
}
/// Returns a move, ban or clear command.
Verb placing(std::string how) {
  return {"RESOURCE [NODE] [LIFETIME] [force]", [how = std::move(how)](const Words& more) { return place(how, more); }};
}
/// Returns a command that runs a tool with `words`. If `takes` is not empty, the first argument is appended.
Verb tool_verb(std::string takes, std::string name, Words words) {
  const bool takes_word = !takes.empty();
  return {std::move(takes), [name = std::move(name), words = std::move(words), takes_word](const Words& more) {
            auto call = words;
            if (takes_word) call.push_back(more[0]);
            return tool(name, call);
          }};
}
/// Returns the cleanup or refresh command. It applies to all resources, to one resource, or to one on one node.
Verb forgetting(const char* how) {
  return {"[RESOURCE] [NODE]", [how](const Words& words) {
            Words call{"resource", how};
            if (!words.empty()) call.push_back(words[0]);
            if (words.size() > 1 && words[1] != "force") call.push_back("node=" + words[1]);
            return pcs_command(std::move(call));
          }};
}
/// Returns a command that sets target-role.
Verb role_verb(const char* role) {
  return {"RESOURCE", [role](const Words& w) { return resource_value({w[0], "set", "target-role", role}, "--meta"); }};
}
Verb value_verb(const char* of_what, std::function<int(const Words&)> run) {
  return {fmt::format("{} set|show|delete NAME [VALUE]", of_what), std::move(run)};
}

Verbs resource_verbs() {
  return {{"start", pcs_verb("RESOURCE...", {"resource", "enable"})},
          {"stop", pcs_verb("RESOURCE...", {"resource", "disable"})},
          {"restart", pcs_verb("RESOURCE", {"resource", "restart"})},
          {"manage", pcs_verb("RESOURCE...", {"resource", "manage"})},
          {"unmanage", pcs_verb("RESOURCE...", {"resource", "unmanage"})},
          {"move", placing("--move")},
          {"migrate", placing("--move")},
          {"ban", placing("--ban")},
          {"clear", placing("--clear")},
          {"unmigrate", placing("--clear")},
          {"unmove", placing("--clear")},
          {"cleanup", forgetting("cleanup")},
          {"refresh", forgetting("refresh")},
          {"status",
           {"[RESOURCE]",
            [](const Words& w) {
              return w.empty() ? tool("crm_resource", {"--list"})
                               : tool("crm_resource", {"--locate", "--resource", w[0]});
            }}},
          {"list", tool_verb("", "crm_resource", {"--list"})},
          {"locate", tool_verb("RESOURCE", "crm_resource", {"--locate", "--resource"})},
          {"constraints", tool_verb("RESOURCE", "crm_resource", {"-a", "-r"})},
          {"operations", tool_verb("", "crm_resource", {"-O"})},
          {"meta", value_verb("RESOURCE", [](const Words& w) { return resource_value(w, "--meta"); })},
          {"param", value_verb("RESOURCE", [](const Words& w) { return resource_value(w, ""); })},
          {"utilization", value_verb("RESOURCE", [](const Words& w) { return resource_value(w, "--utilization"); })},
          {"failcount", {"RESOURCE show|delete NODE", failcount}},
          {"promote", role_verb("Promoted")},
          {"demote", role_verb("Unpromoted")},
          {"scores", {"", [](const Words&) { return pacemaker::crm_simulate({"-sL"}); }}},
          {"maintenance", {"RESOURCE [on|off]", [](const Words& w) {
                             const bool on = w.size() < 2 || w[1] != "off";
                             return resource_value({w[0], "set", "maintenance", on ? "true" : "false"}, "--meta");
                           }}}};
}

Verbs node_verbs() {
  return {{"standby", pcs_verb("[NODE]", {"node", "standby"})},
          {"online", pcs_verb("[NODE]", {"node", "unstandby"})},
          {"maintenance", pcs_verb("[NODE]", {"node", "maintenance"})},
          {"ready", pcs_verb("[NODE]", {"node", "unmaintenance"})},
          {"list", tool_verb("", "crm_node", {"-l"})},
          {"show", tool_verb("", "crm_node", {"-l"})},
          {"server", {"", [](const Words&) { return list_nodes(); }}},
          {"status", pcs_verb("", {"status", "nodes"})},
          {"fence", {"NODE [force]", fence}},
          {"delete", tool_verb("NODE", "crm_node", {"--force", "-R"})},
          {"attribute", value_verb("NODE", [](const Words& w) { return node_value(w, {"--lifetime", "forever"}); })},
          {"status-attr", value_verb("NODE", [](const Words& w) { return node_value(w, {"--lifetime", "reboot"}); })},
          {"utilization", value_verb("NODE", [](const Words& w) { return node_value(w, {"--utilization"}); })}};
}

}  // namespace

int tool(const std::string& name, const Words& words) {
  const auto program = lowlevel::find(name);
  return program == nullptr ? complain(name + " is missing") : program(words) == 0 ? 0 : 1;
}

const std::map<std::string, Verbs>& levels() {
  static const std::map<std::string, Verbs> table{
      {"resource", resource_verbs()},
      {"node", node_verbs()},
      {"ra",
       {{"classes", {"", [](const Words&) { return list_classes(); }}},
        {"list", {"CLASS [PROVIDER]", list_agents}},
        {"providers",
         {"TYPE", [](const Words& w) { return fmt::print("{}\n", join(catalogue::providers(w[0]), " ")), 0; }}},
        {"info", pcs_verb("AGENT", {"resource", "describe"})},
        {"meta", pcs_verb("AGENT", {"resource", "describe"})}}},
      {"cluster",
       {{"status", {"", [](const Words&) { return cluster::run({"status"}); }}},
        {"start",
         {"[NODE]", [](const Words& w) { return cluster::run(w.empty() ? Words{"start"} : Words{"start", w[0]}); }}},
        {"stop",
         {"[NODE]", [](const Words& w) { return cluster::run(w.empty() ? Words{"stop"} : Words{"stop", w[0]}); }}},
        {"health", {"", [](const Words&) { return mon::run({"-s"}); }}}}},
      {"cib", cib_verbs()},
      {"corosync",
       {{"show", pcs_verb("", {"cluster", "corosync"})},
        {"status", tool_verb("", "corosync-cfgtool", {"-s"})},
        {"reload", tool_verb("", "corosync-cfgtool", {"-R"})},
        {"get", tool_verb("KEY", "corosync-cmapctl", {"-g"})}}},
  };
  return table;
}

int run_verb(const std::string& level, const std::string& verb, const Words& words) {
  const auto& [takes, run] = levels().at(level).at(verb);
  const auto wanted = relevo::words(takes);
  const auto needed = std::count_if(wanted.begin(), wanted.end(), [](const auto& word) { return word[0] != '['; });
  if (std::ssize(words) < needed) return complain(fmt::format("usage: {} {} {}", level, verb, takes));
  return run(words);
}

}  // namespace relevo::cli::crm

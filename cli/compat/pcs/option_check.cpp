// Finds the usage lines of a command, and classifies each option on its command line.
#include "cli/compat/pcs/option_check.hpp"

#include <algorithm>
#include <cstdint>

#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/plan_option.hpp"
#include "cli/support/options.hpp"
#include "cli/support/usage_match.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs_options.hpp"

namespace relevo::cli::pcs {
namespace {

using Words = std::vector<std::string>;

enum class OptionUse : std::uint8_t { effective, harmless, unsupported };

Words usages_starting_with(const std::string& prefix) {
  auto usages = all_usages();
  std::erase_if(usages, [&prefix](const auto& usage) { return !usage.starts_with(prefix); });
  return usages;
}

/// Returns whether a usage line has `word` as a keyword after the words `before`.
bool is_keyword_after(const Words& before, const std::string& word) {
  return std::ranges::count(next_words(usages_starting_with(before.front()), before), word) != 0;
}

/// Replaces the command names that have no usage line of their own.
Words without_aliases(Words typed) {
  if (typed.size() > 1 && typed[0] == "stonith") {
    if (typed[1] == "show") typed[1] = "status";
    // Many `resource` commands also work on fence devices.
    const bool is_op_defaults = typed.size() > 2 && typed[1] == "op" && typed[2] == "defaults";
    if (is_op_defaults || (!is_keyword_after({"stonith"}, typed[1]) && is_keyword_after({"resource"}, typed[1])))
      typed[0] = "resource";
  }
  for (auto word = typed.begin() + 1; word != typed.end(); ++word) {
    if (*word != "show" && *word != "list") continue;
    const Words before(typed.begin(), word);
    if (!is_keyword_after(before, *word) && is_keyword_after(before, "config")) *word = "config";
    break;
  }
  return typed;
}

/// Returns the usage lines of a command, or none for an unknown command.
Words usages_of(const Words& typed) {
  if (typed.empty()) return {};
  const auto command = without_aliases(typed);
  const auto match = best_usages(usages_starting_with(command.front()), command);
  return match.matched_words >= std::min<std::size_t>(typed.size(), 2) ? match.usages : Words();
}

bool is_independent_of_cib(const Words& typed) {
  static const Words commands{
      "resource list",  "resource describe", "resource standards", "resource providers", "resource agents",
      "stonith list",   "stonith describe",

      "cluster config", "cluster corosync",  "cluster uidgid",     "cluster rename",     "cluster node rename-corosync",
      "qdevice"};
  const auto line = join(typed, " ") + " ";
  return std::ranges::any_of(commands, [&line](const auto& command) { return line.starts_with(command + " "); });
}

bool lists_option(const Words& usages, const std::string& name) {
  return std::ranges::any_of(options_in_usages(usages),
                             [&name](const auto& listed) { return listed == name || listed == name + "="; });
}

/// Returns whether the result is still what the user asked for if the command ignores the option.
bool is_harmless(const std::string& name, const Arguments& arguments, bool is_read_only) {
  static const Words always{
      "--agent-validation", "--autodelete", "--brief",           "--debug",        "--force", "--full",
      "--no-expire-check",  "--nodesc",     "--request-timeout", "--skip-offline", "--wait"};
  static const Words when_reading{"-f", "--all", "--hide-inactive"};
  if (name == "--output-format") return is_read_only && arguments.option(name) == "text";
  // With a CIB file, the running cluster cannot be changed by mistake.
  if (name == "--corosync_conf") return !arguments.file.empty() && !is_independent_of_cib(arguments.words);
  if (name == "--json") return !is_read_only;
  return std::ranges::count(always, name) != 0 || (is_read_only && std::ranges::count(when_reading, name) != 0);
}

OptionUse classify_option(const std::string& name, const Arguments& arguments, const Words& usages) {
  // run_edit() and Session::commit() implement these options for every change to the CIB.
  static const Words commit_options{"--json", "--wait"};
  // check_plan_option() refuses these options for every command that would still change something.
  if (name == "--plan" || name == "--simulate") return OptionUse::effective;
  const bool is_read_only = std::ranges::all_of(usages, is_read_only_usage);
  const bool changes_cib = !is_read_only && !acts_outside_cib(arguments.words);
  if (name == "--root" || lists_option(usages, name) || (name == "-f" && !is_independent_of_cib(arguments.words)) ||
      (name == "--json" && lists_option(usages, "--output-format")) ||
      (changes_cib && std::ranges::count(commit_options, name) != 0))
    return OptionUse::effective;
  return is_harmless(name, arguments, is_read_only) ? OptionUse::harmless : OptionUse::unsupported;
}

}  // namespace

Status check_options(const Arguments& arguments) {
  const auto usages = arguments.given.empty() ? Words() : usages_of(arguments.words);
  if (usages.empty()) return {};
  Words unsupported;
  for (const auto& name : arguments.given) {
    const auto use = classify_option(name, arguments, usages);
    if (use == OptionUse::unsupported) unsupported.push_back(name);
    if (use == OptionUse::harmless) warn_no_effect(name);
  }
  if (unsupported.empty()) return {};
  const auto message = unsupported.size() == 1 ? msg::pcs_options::unsupported : msg::pcs_options::several_unsupported;
  return fail(ErrorKind::invalid, message(join(unsupported, "', '"), join(usages, "\n  ")));
}

bool reads_cib(const Arguments& arguments) {
  return !is_independent_of_cib(arguments.words) && !usages_of(arguments.words).empty();
}

}  // namespace relevo::cli::pcs

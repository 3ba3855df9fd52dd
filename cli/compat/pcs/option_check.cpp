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

/// Returns the usage lines of a command, or none for an unknown command.
Words usages_of(Words typed) {
  if (typed.empty()) return {};
  auto usages = all_usages();
  std::erase_if(usages, [&typed](const auto& usage) { return !usage.starts_with(typed.front()); });
  // `show` and `list` are the old names of `config`.
  if (const auto old = std::ranges::find_if(typed, [](const auto& word) { return word == "show" || word == "list"; });
      old != typed.end()) {
    const auto expected = next_words(usages, {typed.begin(), old});
    if (std::ranges::count(expected, *old) == 0 && std::ranges::count(expected, "config") != 0) *old = "config";
  }
  const auto match = best_usages(usages, typed);
  if (match.matched_words >= std::min<std::size_t>(typed.size(), 2)) return match.usages;
  if (typed.front() != "stonith") return {};
  typed.front() = "resource";  // many `resource` commands also work on fence devices
  return usages_of(std::move(typed));
}

bool is_independent_of_cib(const Words& typed) {
  static const Words commands{"resource list",
                              "resource describe",
                              "resource standards",
                              "resource providers",
                              "resource agents",
                              "stonith list",
                              "stonith describe",
                              "property describe",
                              "property defaults",
                              "cluster config",
                              "cluster corosync",
                              "cluster uidgid",
                              "cluster rename",
                              "cluster node rename-corosync",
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
  static const Words when_reading{"-f", "--all", "--hide-inactive", "--plan", "--simulate"};
  if (name == "--output-format") return is_read_only && arguments.option(name) == "text";
  // With a CIB file, the running cluster cannot be changed by mistake.
  if (name == "--corosync_conf") return !arguments.file.empty() && !is_independent_of_cib(arguments.words);
  if (name == "--json") return !is_read_only;
  return std::ranges::count(always, name) != 0 || (is_read_only && std::ranges::count(when_reading, name) != 0);
}

OptionUse classify_option(const std::string& name, const Arguments& arguments, const Words& usages) {
  // run_edit() and Session::commit() implement these options for every change to the CIB.
  static const Words commit_options{"--json", "--plan", "--simulate", "--wait"};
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
  for (const auto& name : arguments.given) {
    const auto use = classify_option(name, arguments, usages);
    if (use == OptionUse::unsupported)
      return fail(ErrorKind::invalid, msg::pcs_options::unsupported(name, join(usages, "\n  ")));
    if (use == OptionUse::harmless) warn_no_effect(name);
  }
  return {};
}

bool reads_cib(const Arguments& arguments) {
  return !is_independent_of_cib(arguments.words) && !usages_of(arguments.words).empty();
}

}  // namespace relevo::cli::pcs

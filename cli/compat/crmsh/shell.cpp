// Resolves the words of a command to a level and a verb, and prints the help.
#include "cli/compat/crmsh/shell.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <optional>

#include "cli/compat/crmsh/completion.hpp"
#include "cli/compat/crmsh/configure.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/compat/crmsh/shadow.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

std::string normalized_name(const std::string& word) {
  auto name = to_lower(word);
  std::replace(name.begin(), name.end(), '_', '-');
  return name;
}

bool is_subsequence(const std::string& letters, const std::string& name) {
  std::size_t matched = 0;
  for (const char c : name)
    if (matched < letters.size() && c == letters[matched]) ++matched;
  return matched == letters.size();
}

bool is_level(const std::string& name) { return name == "configure" || (!name.empty() && levels().contains(name)); }

std::string qualified(const std::string& level, const std::string& verb) {
  return level.empty() ? verb : level + " " + verb;
}

std::map<std::string, std::string> usages_in(const std::string& level) {
  return level == "configure" ? configure_usages() : usages_by_name(levels().at(level));
}

/// Returns the commands of a level. For the top level, also returns the other levels.
Words supported_names(const std::string& level) {
  Words names;
  for (const auto& [name, usage] : usages_in(level)) names.push_back(name);
  if (!level.empty()) return names;
  names.emplace_back("configure");
  for (const auto& [name, table] : levels())
    if (!name.empty()) names.push_back(name);
  return names;
}

Words all_names_in(const std::string& level) {
  auto names = supported_names(level);
  for (const auto& [name, alternative] : unsupported_commands())
    if (const auto verb = split(name, ' ').back(); qualified(level, verb) == name) names.push_back(verb);
  return names;
}

int unknown_command(const std::string& level, const std::string& word) {
  return report_error(msg::crm::unknown_command(word, edit::suggestion_suffix(word, supported_names(level))));
}

int print_overview() {
  fmt::print("{}",
             with_typed_names("Usage: crm [-F|-n] [-w] [-c SHADOW] [-f FILE] [-o NAME=VALUE] [LEVEL] COMMAND ...\n"
                              "Run crm without arguments to open an interactive prompt.\n"
                              "Run 'crm help LEVEL' to list the arguments of each command.\n\n"));
  for (const auto& name : supported_names(""))
    fmt::print("  {} {}\n", name, is_level(name) ? join(supported_names(name), "|") : usages_in("").at(name));
  return 0;
}

int print_help(const std::string& level, const Words& topic) {
  if (level.empty() && (topic.empty() || is_one_of(topic[0], {"overview", "topics"}))) return print_overview();
  const auto wanted = topic.empty() ? std::nullopt : resolve_name(topic[0], supported_names(level));
  if (!topic.empty() && !wanted && is_level(topic[0])) return print_help("", topic);
  if (!topic.empty() && !wanted) return unknown_command(level, topic[0]);
  if (level.empty() && is_level(*wanted)) return print_help(*wanted, words_from(topic, 1));
  for (const auto& [name, usage] : usages_in(level))
    if (!wanted || name == *wanted) fmt::print("{}\n", msg::crm::usage(trim(qualified(level, name) + " " + usage)));
  return 0;
}

}  // namespace

std::optional<std::string> resolve_name(const std::string& word, const Words& names) {
  const auto typed = normalized_name(word);
  if (typed.empty()) return std::nullopt;
  Words by_prefix, by_letters;
  for (const auto& name : names) {
    const auto full = normalized_name(name);
    if (full == typed) return name;
    if (full.starts_with(typed)) by_prefix.push_back(name);
    if (full[0] == typed[0] && is_subsequence(typed, full)) by_letters.push_back(name);
  }
  const auto& matches = by_prefix.empty() ? by_letters : by_prefix;
  return matches.size() == 1 ? std::optional(matches[0]) : std::nullopt;
}

int Shell::run(const Words& words) {
  if (words.empty()) return 0;
  const auto& word = words.front();
  if (word == "cd") return change_level(words_from(words, 1));
  const bool quits = is_one_of(word, {"quit", "exit", "bye"});
  if (!quits && !is_one_of(word, {"up", "end", "back", ".."})) return dispatch(level(), words);
  if (words.size() > 1) return report_error(msg::crm::unexpected_word(words[1]));
  ended_ = quits;
  return quits ? 0 : leave();
}

int Shell::dispatch(const std::string& level, const Words& words) {
  const auto& word = words.front();
  const auto rest = words_from(words, 1);
  if (is_one_of(word, {"help", "?", "-h", "--help"})) return print_help(level, rest);
  if (words == Words{"ls"}) {
    fmt::print("{}\n", join(supported_names(level), "\n"));
    return 0;
  }
  const auto names = all_names_in(level);
  const bool reaches_top = level == this->level() || level == "configure";
  if (reaches_top && !has_word(names, word) && has_word(all_names_in(""), word)) return dispatch("", words);
  const auto verb = resolve_name(word, names);
  if (!verb) return unknown_command(level, word);
  if (const auto found = unsupported_commands().find(qualified(level, *verb)); found != unsupported_commands().end())
    return report_error(msg::crm::command_unsupported(found->first, found->second));
  if (!level.empty() || !is_level(*verb)) return run_in(level, *verb, rest);
  if (!rest.empty()) return dispatch(*verb, rest);
  // Only `configure` stays open while another level is used.
  entered_ = has_word(entered_, "configure") && *verb != "configure" ? Words{"configure", *verb} : Words{*verb};
  return 0;
}

int Shell::run_in(const std::string& level, const std::string& verb, const Words& words) {
  if (level == "configure") {
    auto done = run_configure(pending_, verb, words);
    if (has_word(entered_, level)) return report_status(done);
    if (done) done = pending_.commit();
    pending_.discard();
    return report_status(done);
  }
  const auto& command = *find_command(levels().at(level), verb);
  if (const int code = run_command(qualified(level, verb), command, words); code != 0) return code;
  const bool used_cluster =
      level == "cib" ? verb == "commit" && live_is_cluster()
                     : is_one_of(level, {"resource", "node", "maintenance"}) && session::selected_file().empty();
  return used_cluster && is_enabled("wait") ? report_status(wait_for_idle_cluster()) : 0;
}

int Shell::change_level(const Words& words) {
  if (words.size() > 1) return report_error(msg::crm::unexpected_word(words[1]));
  const auto path = words.empty() ? "/" : words[0];
  int code = 0;
  while (code == 0 && path.starts_with('/') && !entered_.empty()) code = leave();
  for (const auto& part : split(path, '/')) {
    if (code != 0 || part.empty()) continue;
    code = part == ".." ? leave() : is_level(part) ? dispatch("", {part}) : unknown_command("", part);
  }
  return code;
}

int Shell::leave() {
  const int code = level() == "configure" ? finish() : 0;
  // On a terminal, the user can correct the changes that could not be committed.
  if (code != 0 && ::isatty(STDIN_FILENO) == 1) return code;
  if (code != 0) pending_.discard();
  if (!entered_.empty()) entered_.pop_back();
  return code;
}

int Shell::finish() {
  if (!pending_.has_changes()) return 0;
  if (::isatty(STDIN_FILENO) == 0 || confirm(msg::crm::commit_prompt())) return report_status(pending_.commit());
  pending_.discard();
  return 0;
}

Words Shell::complete(const std::string& prefix) {
  return candidates(prefix, level(), pending_.open() ? &pending_.document() : nullptr);
}

}  // namespace relevo::cli::crmsh

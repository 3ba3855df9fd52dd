// Runs a command in the context of a service, and searches its output.
#include "resmgr/doctor/service_host.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace relevo::doctor {
namespace {

bool is_name_character(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

std::string single_quoted(std::string_view word) {
  std::string text = "'";
  for (const char c : word) text += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return text + "'";
}

}  // namespace

std::optional<ProgramResult> run_like(const ServiceHost& host, const Launch& launch,
                                      const std::vector<std::string>& command) {
  constexpr int cannot_execute = 126, not_found = 127;
  // A shell sets the variables after the change of account. They can come from a file that the account may write,
  // so they must not reach a program that runs as root. Its standard input keeps them out of the process list.
  auto script = fmt::format("cd {} || exit {}\n", single_quoted(launch.directory.empty() ? "/" : launch.directory),
                            cannot_execute);
  for (const auto& [name, value] : launch.environment)
    if (!name.empty() && name.front() > '9' && std::ranges::all_of(name, is_name_character))
      script += fmt::format("export {}={}\n", name, single_quoted(value));
  script += "exec </dev/null";
  for (const auto& word : command) script += " " + single_quoted(word);
  std::vector<std::string> shell;
  if (!launch.identity.empty()) {
    shell = launch.identity;
    shell.insert(shell.begin(), "setpriv");
  }
  shell.emplace_back("sh");
  auto result = host.run(shell, script + "\n");
  if (!result || result->exit_code == cannot_execute || result->exit_code == not_found ||
      result->output.starts_with("setpriv:"))
    return std::nullopt;
  return result;
}

bool mentions_any(std::string_view text, const std::vector<std::string>& names) {
  for (const auto& name : names)
    for (auto at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
      const auto end = at + name.size();
      if ((at == 0 || !is_name_character(text[at - 1])) &&
          (end == text.size() || (!is_name_character(text[end]) && text[end] != '-')))
        return true;
    }
  return false;
}

}  // namespace relevo::doctor

// Extracts the commands from a script that is not a shell script. The function is declared in shell_syntax.hpp.
#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/script_scan/shell_syntax.hpp"

namespace relevo::script_scan {
namespace {

constexpr std::string_view process_functions =
    "system popen Popen run call check_call check_output getoutput getstatusoutput exec shell_exec spawn";
constexpr std::string_view file_functions = "open exists isfile Path";

/// Removes the string literal at the start of `text`. Returns its content for use between double quotes in a shell.
std::string take_string(std::string_view& text) {
  const auto quote = text.substr(0, text.starts_with(std::string(3, text[0])) ? 3 : 1);
  std::string out;
  for (text.remove_prefix(quote.size()); !text.empty() && !text.starts_with(quote); text.remove_prefix(1)) {
    if (text[0] == '\n' && quote.size() == 1) return out;
    if (text[0] == '\\' && text.size() > 1) text.remove_prefix(1);
    const auto after_name = text.substr(1 + name_length(text.substr(1)));
    if (text[0] == '{' && after_name.starts_with('}') && text[1] != '}') out += '$';  // a field of a format string
    if (std::string_view("\"`\\").find(text[0]) != std::string_view::npos) out += '\\';
    if (text[0] != '$' || name_length(text.substr(1)) > 0) out += text[0] == '\n' ? ';' : text[0];
  }
  text.remove_prefix(std::min(quote.size(), text.size()));
  return out;
}

/// Removes one statement from `text`, and returns it as a shell command. `variables` are those that hold strings.
std::string take_statement(std::string_view& text, std::set<std::string>& variables) {
  std::string strings, program, name, assigned;
  const auto add = [&strings](const std::string& more) { strings += (strings.empty() ? "" : " ") + more; };
  for (int brackets = 0; !text.empty() && (text[0] != '\n' || brackets > 0);) {
    const char c = text[0];
    if (c == '"' || c == '\'' || c == '`') {
      if (c == '`') program = "eval";
      add(take_string(text));
    } else if (c == '#') {
      text.remove_prefix(std::min(text.find('\n'), text.size()));
    } else if (const auto length = name_length(text); length > 0) {
      name = text.substr(0, length);
      text.remove_prefix(length);
      if (variables.contains(name)) add("${" + name + "}");
      if (!program.empty()) continue;
      // The script's own wrappers have names such as run_cmd() or shell().
      const bool is_wrapper =
          text.starts_with('(') && std::ranges::any_of(split(to_lower(name), '_'), [](const auto& part) {
            return is_listed(part, "run runcmd exec execute cmd command sh shell");
          });
      if (is_wrapper || is_listed(name, process_functions)) program = "eval";
      if (is_listed(name, file_functions)) program = "eval cat";
      if (!program.empty()) strings.clear();
      if (name == "name" && text.starts_with("()")) program = "pidof";  // the name of a process in psutil
    } else {
      if (c == '(' || c == '[') ++brackets;
      if (c == ')' || c == ']') --brackets;
      if (c == '=' && brackets == 0 && assigned.empty()) {
        assigned = name;
        if (program.empty()) strings.clear();
      }
      text.remove_prefix(text.starts_with("==") || text.starts_with("!=") ? 2 : 1);
    }
  }
  if (!program.empty()) return program + " \"" + strings + "\"";
  if (assigned.empty() || strings.empty()) return {};
  variables.insert(assigned);
  return assigned + "=\"" + strings + "\"";
}

}  // namespace

std::string embedded_shell_commands(std::string_view text) {
  std::string out;
  std::set<std::string> variables;
  while (!text.empty()) {
    const auto start = text;
    out += take_statement(text, variables);
    if (!text.empty()) text.remove_prefix(1);
    out.append(static_cast<std::size_t>(std::ranges::count(start.substr(0, start.size() - text.size()), '\n')), '\n');
  }
  return out;
}

}  // namespace relevo::script_scan

// Parses the options of crm, and reads commands from the arguments, a script or the prompt.
#include "cli/compat/crmsh/crm.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>

#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/prompt.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/compat/crmsh/shadow.hpp"
#include "cli/compat/crmsh/shell.hpp"
#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

/// The release of crmsh whose behavior crm follows where the releases differ.
constexpr std::string_view reported_crmsh_version = "4.4.1";

/// Reads the lines of standard input. A line ends with LF, CR LF or CR.
class InputLines {
 public:
  /// Returns the next line without its ending. Stops reading once the line exceeds the size of a statement.
  std::optional<std::string> next() {
    int c = std::getchar();
    if (after_cr_ && c == '\n') c = std::getchar();
    if (c == EOF) return std::nullopt;
    std::string line;
    for (; c != EOF && c != '\n' && c != '\r' && line.size() <= max_statement_bytes; c = std::getchar())
      line += static_cast<char>(c);
    after_cr_ = c == '\r';
    return line;
  }

 private:
  bool after_cr_ = false;
};

/// Runs the statements in a text, and adds their number to `count`. Returns the last nonzero exit code.
int run_text(Shell& shell, const std::string& text, std::size_t& count) {
  const auto statements = read_statements(text);
  count += statements ? statements->size() : 1;
  if (!statements) return report_error(statements.error().reason);
  int failure = 0;
  for (const auto& statement : *statements)
    if (const int code = shell.run(statement); code != 0) failure = code;
  return failure;
}

/// Runs commands from standard input. As in crmsh, a script continues after a failed command.
/// A failed command in a script makes the exit code nonzero.
int read_commands(Shell& shell) {
  const bool is_interactive = ::isatty(STDIN_FILENO) == 1;
  const char* const terminal = std::getenv("TERM");
  const bool has_editor =
      is_interactive && ::isatty(STDOUT_FILENO) == 1 && terminal != nullptr && terminal != std::string_view("dumb");
  Prompt editor([&](const std::string& prefix) { return shell.complete(prefix); });
  InputLines input;
  std::string pending;
  std::size_t bytes = 0, statements = 0;
  int failure = 0;
  for (bool at_end = false; !at_end && !shell.ended();) {
    const auto prompt =
        is_interactive && pending.empty() ? fmt::format("crm({}){}# ", active_shadow(), shell.level()) : "> ";
    if (is_interactive && !has_editor) fmt::print("{}", prompt), std::fflush(stdout);
    const auto read = has_editor ? editor.read(prompt) : input.next();
    at_end = !read;
    const auto line = read.value_or("");
    pending += line + '\n';
    bytes += line.size() + 1;
    if (pending.size() > max_statement_bytes) return report_error(msg::crm::statement_too_long());
    if (bytes > max_script_bytes || statements > max_statements)
      return report_error(msg::crm::script_too_large(max_script_bytes >> 20, max_statements));
    if (trim(line).ends_with('\\')) continue;
    if (const int code = run_text(shell, std::exchange(pending, {}), statements); code != 0) failure = code;
  }
  if (std::ferror(stdin) != 0) return report_error(msg::crm::script_unreadable("-"));
  const int code = shell.finish();
  return code == 0 && !is_interactive ? failure : code;
}

/// Returns the options that precede the level or command.
const args::Table& global_options() {
  constexpr auto value = args::Value::required;
  static const args::Table table{{.names = {"-F", "--force"}},
                                 {.names = {"-n", "--no"}},
                                 {.names = {"-w", "--wait"}},
                                 {.names = {"-d", "--debug"}},
                                 {.names = {"-R", "--regression-tests"}},
                                 {.names = {"-h", "--help"}},
                                 {.names = {"--version"}},
                                 {.names = {"-f", "--file"}, .value = value},
                                 {.names = {"-c", "--cib"}, .value = value},
                                 {.names = {"-D", "--display"}, .value = value},
                                 {.names = {"-o", "--opt"}, .value = value},
                                 {.names = {"-H", "--history"}, .value = value},
                                 {.names = {"--scriptdir"}, .value = value},
                                 {.names = {"-X"}, .value = value}};
  return table;
}

/// Applies an option other than --help and --version. Returns the exit code.
int apply_global_option(const std::string& name, const std::string& value) {
  static const std::map<std::string, std::string> flags{{"-F", "force"}, {"-n", "answer_no"}, {"-w", "wait"}};
  if (flags.contains(name)) return report_status(set_preference(flags.at(name), "yes"));
  if (name == "-c") return use_shadow(value);
  if (name == "-f")
    return value == "-" ||
                   (!std::filesystem::is_directory(value) && std::freopen(value.c_str(), "re", stdin) != nullptr)
               ? 0
               : report_error(msg::crm::script_unreadable(value));
  if (name == "-o") {
    const auto pair = pair_of(value);
    return pair ? report_status(set_preference(pair->first, pair->second))
                : report_error(msg::crm::wrong_word("NAME=VALUE", value));
  }
  if (!is_one_of(name, {"-D", "-d", "-R"})) return report_error(msg::crm::option_refused(name));
  if (name != "-D" || !is_one_of(value, {"", "plain"})) report_warning(msg::crm::option_without_effect(name));
  return 0;
}

/// Removes the quotes from an argument such as `name="a b"`. crmsh parses its arguments again, so scripts add them.
std::string without_inner_quotes(const std::string& argument) {
  const auto pair = pair_of(argument);
  const auto value = pair && !argument.starts_with('"') ? pair->second : argument;
  if (value.size() < 2 || !value.starts_with('"') || !value.ends_with('"')) return argument;
  const auto parsed = read_statements(argument);
  return parsed && parsed->size() == 1 && parsed->front().size() == 1 ? parsed->front().front() : argument;
}

/// Runs the command on the command line.
int run_arguments(Shell& shell, Words words) {
  std::size_t count = 0;
  // A whole command may be a single argument, as in `crm configure "primitive web Dummy"`.
  if (!is_enabled("add_quotes") || (words.size() <= 2 && words.back().find(' ') != std::string::npos))
    return run_text(shell, join(words, " "), count);
  if (!has_word(words, "xml"))
    for (auto& word : words) word = without_inner_quotes(word);
  return shell.run(words);
}

}  // namespace

int run(const Words& arguments) {
  auto parsed = args::parse(arguments, global_options(),
                            {.short_options = args::ShortOptions::bundled, .stop_after_operands = 1});
  if (parsed.error && parsed.error->kind != args::ParseError::Kind::missing_value)
    return report_error(msg::cli::unknown_option(
        parsed.error->name, edit::suggestion_suffix(parsed.error->name, args::all_names(global_options()))));
  // A missing value at the end of the command line counts as empty.
  if (parsed.error) parsed.options.push_back({.option = parsed.error->option, .name = parsed.error->name});
  load_preferences();
  Shell shell;
  bool has_script = false;
  for (const auto& match : parsed.options) {
    const auto& name = global_options()[match.option].names.front();
    if (name == "-h") return shell.run({"help"});
    if (name == "--version") return fmt::print("crm {}\n", reported_crmsh_version), 0;
    if (apply_global_option(name, match.value.value_or("")) != 0) return 1;
    has_script = has_script || name == "-f";
  }
  int code = parsed.operands.empty() ? 0 : run_arguments(shell, parsed.operands);
  // A level without a command, as in `crm configure < FILE`, reads its commands from standard input.
  const bool reads_input = parsed.operands.empty() || !shell.level().empty();
  if (has_script && !reads_input) report_warning(msg::crm::option_without_effect("-f"));
  if (code == 0) code = reads_input ? read_commands(shell) : report_status(save_preferences());
  delete_temporary_shadow();
  return code;
}

}  // namespace relevo::cli::crmsh

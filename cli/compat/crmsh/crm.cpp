// Parses the options of crm, reads commands from the arguments, a script or the prompt, and dispatches them by level.
#include "cli/compat/crmsh/crm.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <optional>

#include "cli/cib_admin/verify.hpp"
#include "cli/compat/crmsh/completion.hpp"
#include "cli/compat/crmsh/configure.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/prompt.hpp"
#include "cli/compat/crmsh/shadow.hpp"
#include "cli/reports/cluster_status.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/output.hpp"
#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/text.hpp"
#include "resmgr/status/xml.hpp"

namespace relevo::cli::crmsh {
namespace {

Words words_from(const Words& words, std::size_t first) {
  return {words.begin() + static_cast<std::ptrdiff_t>(std::min(first, words.size())), words.end()};
}

/// Runs `status [full|xml]`. The output and the exit codes are those of crm_mon.
int show_status(const Words& words) {
  const auto cluster = reports::read_status({session::selected_file(), ""});
  if (!cluster) return cluster.error();
  if (!words.empty() && words[0] == "xml") {
    fmt::print("{}", status::to_xml(*cluster, "crm_mon -1 --output-as=xml"));
    return 0;
  }
  status::TextOptions options;
  options.inactive = true;
  if (!words.empty() && words[0] == "full") options.by_node = options.failcounts = options.timing = true;
  fmt::print("{}", status::render(*cluster, options));
  return 0;
}

/// Runs `verify`, which checks the committed configuration and prints its errors.
int verify_cib() {
  const auto text = cib_admin::read_cib_to_verify("");
  const auto verdict = text ? cib_admin::verify_live_text(*text, "") : text.error();
  cib_admin::print_verdict(verdict, 1);
  return crm_exit_code(verdict.code);
}

Words names_of(const CommandTable& level) {
  Words names;
  for (const auto& [name, verb] : level) names.push_back(name);
  return names;
}

void print_help() {
  fmt::print(
      "Usage: crm [LEVEL] COMMAND ...\n"
      "Run crm without arguments to open an interactive prompt.\n\n"
      "  status [full|xml]\n  verify\n  configure {}\n",
      join(Configure::commands(), "|"));
  for (const auto& [name, level] : levels()) fmt::print("  {} {}\n", name, join(names_of(level), "|"));
}

int unknown_command(const std::string& word, const Words& known) {
  return report_error(msg::crm::unknown_command(word, edit::suggestion_suffix(word, known)));
}

/// The command interpreter. It keeps the current level and the pending changes of `configure`.
class Shell {
 public:
  Shell(bool is_forced, bool waits) : configure_(waits), is_forced_(is_forced), waits_(waits) {}

  int run(const Words& words) {
    if (words.empty()) return 0;
    const auto& word = words.front();
    if (word == "help" || word == "-h" || word == "--help") return print_help(), 0;
    if (word == "quit" || word == "exit" || word == "bye") return ended_ = true, 0;
    if (word == "up" || word == "cd" || word == "back" || word == "..") return leave();
    if (level_ == "configure") return in_configure(words);
    if (!level_.empty() && levels().at(level_).contains(word)) return run_in(level_, word, words_from(words, 1));
    if (word == "status" || word == "st") return show_status(words_from(words, 1));
    if (word == "verify") return verify_cib();
    if (word == "configure" || word == "cfg")
      return words.size() == 1 ? enter("configure") : configure_and_commit(words_from(words, 1));
    const auto found = levels().find(word);
    if (found == levels().end()) return unknown_command(word, names());
    if (words.size() == 1) return enter(word);
    if (found->second.contains(words[1])) return run_in(word, words[1], words_from(words, 2));
    return unknown_command(words[1], names_of(found->second));
  }

  /// Commits the pending changes of `configure`. On a terminal it asks first, and discards them unless confirmed.
  int finish() {
    if (!configure_.has_changes()) return 0;
    if (::isatty(STDIN_FILENO) == 1 && !says_yes(msg::crm::commit_prompt().text())) return configure_.run({"refresh"});
    return configure_.commit();
  }

  [[nodiscard]] bool ended() const { return ended_; }
  [[nodiscard]] bool has_entered_level() const { return !level_.empty(); }
  [[nodiscard]] std::string prompt() const { return fmt::format("crm({}){}# ", active_shadow(), level_); }
  [[nodiscard]] Words complete(const std::string& prefix) { return candidates(prefix, level_, configure_.document()); }

 private:
  /// Runs a command of a level. `crm -F` skips the confirmation of `node fence`.
  /// With `crm -w`, a command that can change the running cluster waits until the cluster is idle.
  int run_in(const std::string& level, const std::string& verb, Words words) {
    if (is_forced_ && level == "node" && verb == "fence" && !words.empty()) words.emplace_back("force");
    if (const int code = run_command(level, verb, words); code != 0 || !waits_) return code;
    const bool used_cluster = level == "cib"
                                  ? verb == "commit" && live_is_cluster()
                                  : (level == "resource" || level == "node") && session::selected_file().empty();
    return used_cluster ? wait_for_idle_cluster() : 0;
  }
  static Words names() {
    Words known{"status", "verify", "configure", "help", "quit"};
    for (const auto& [name, level] : levels()) known.push_back(name);
    return known;
  }
  int enter(const std::string& level) {
    level_ = level;
    return 0;
  }
  int leave() {
    level_.clear();
    return finish();
  }
  /// Runs `configure COMMAND` from outside that level, and commits immediately.
  int configure_and_commit(const Words& words) {
    const int code = in_configure(words);
    return code == 0 ? configure_.commit() : code;
  }
  int in_configure(const Words& words) {
    const auto known = Configure::commands();
    if (std::find(known.begin(), known.end(), words.front()) != known.end() || words.front() == "remove" ||
        words.front() == "master" || words.front() == "collocation")
      return configure_.run(words);
    return unknown_command(words.front(), known);
  }

  std::string level_;
  Configure configure_;
  bool ended_ = false, is_forced_ = false, waits_ = false;
};

/// Limits the memory that one statement can take, including its continuation lines.
constexpr std::size_t max_statement_size = 1U << 20;

/// Returns the next line of standard input without its line ending. Stops reading once it exceeds `max_statement_size`.
std::optional<std::string> read_line() {
  std::string line;
  int c = std::getchar();
  if (c == EOF) return std::nullopt;
  for (; c != EOF && c != '\n' && line.size() <= max_statement_size; c = std::getchar()) line += static_cast<char>(c);
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

/// Runs commands from standard input. As in crmsh, a script continues after a failed command.
/// A failed command in a script makes the exit code nonzero.
int read_commands(Shell& shell) {
  const bool is_interactive = ::isatty(STDIN_FILENO) == 1;
  const char* const terminal = std::getenv("TERM");
  const bool has_editor =
      is_interactive && ::isatty(STDOUT_FILENO) == 1 && terminal != nullptr && terminal != std::string_view("dumb");
  Prompt editor([&](const std::string& prefix) { return shell.complete(prefix); });
  std::string pending;
  int failure = 0;
  while (!shell.ended()) {
    const auto prompt = pending.empty() ? shell.prompt() : "> ";
    if (is_interactive && !has_editor) fmt::print("{}", prompt), std::fflush(stdout);
    const auto line = has_editor ? editor.read(prompt) : read_line();
    if (!line) break;
    pending += *line;
    if (pending.size() > max_statement_size) return report_error(msg::crm::statement_too_long());
    if (pending.ends_with('\\')) {
      pending += '\n';
      continue;
    }
    const auto statements = read_statements(std::exchange(pending, {}));
    if (!statements) {
      failure = report_error(statements.error().reason);
      continue;
    }
    for (const auto& statement : *statements)
      if (const int code = shell.run(statement); code != 0) failure = code;
  }
  const int code = shell.finish();
  return code == 0 && !is_interactive ? failure : code;
}

/// Returns the options that precede the level or command. -D is accepted for compatibility and ignored.
const args::Table& global_options() {
  static const args::Table table{{.names = {"-F", "--force"}},
                                 {.names = {"-w", "--wait"}},
                                 {.names = {"-f"}, .value = args::Value::required},
                                 {.names = {"-c"}, .value = args::Value::required},
                                 {.names = {"-D"}, .value = args::Value::required}};
  return table;
}

/// Returns whether an argument ends the global options. The interpreter handles --help and reports unknown options.
bool starts_command(std::string_view argument) {
  const auto names = args::all_names(global_options());
  return std::find(names.begin(), names.end(), argument) == names.end();
}

}  // namespace

int run(const Words& arguments) {
  auto parsed =
      args::parse(arguments, global_options(),
                  {.double_dash_ends_options = false, .stop_after_operands = 1, .is_operand = starts_command});
  // The only possible error is a missing value at the end of the command line. That value counts as empty.
  if (parsed.error) parsed.options.push_back({.option = parsed.error->option, .name = parsed.error->name});
  bool is_forced = false, waits = false;
  for (const auto& match : parsed.options) {
    const auto& name = global_options()[match.option].names.front();
    const auto value = match.value.value_or("");
    if (name == "-F") is_forced = true;
    if (name == "-w") waits = true;
    if (name == "-c" && use_shadow(value) != 0) return 1;
    if (name == "-f" && value != "-" && std::freopen(value.c_str(), "re", stdin) == nullptr)
      return report_error(msg::crm::script_unreadable(value));
  }
  const auto& words = parsed.operands;
  Shell shell(is_forced, waits);
  const int code = words.empty() ? 0 : shell.run(words);
  // A level without a command, as in `crm configure < FILE`, reads its commands from standard input.
  return words.empty() || shell.has_entered_level() ? read_commands(shell) : code;
}

}  // namespace relevo::cli::crmsh

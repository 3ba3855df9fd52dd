// The shell parses and runs in one pass. It parses a branch that is not taken without running its commands.
#include "cli/import/keepalived/commands/simulation.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "cli/import/keepalived/commands/shell_tokens.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

using Tokens = std::span<const ShellToken>;
using TokenKind = ShellToken::Kind;

/// These limits bound the work for a recursive or generated script.
constexpr std::size_t max_nesting = 30, max_commands = 500, max_script_size = 16U << 10, max_word_size = 2048;

/// A value that is known only by its kind starts with this character.
constexpr char symbol = '\x01';
constexpr const char* unknown_text = "\x01?";
constexpr const char* positive_number = "\x01+";
constexpr const char* process_ids = "\x01p";
constexpr const char* address_list = "\x01@";
constexpr const char* http_status = "\x01s";  ///< followed by the position of the probe

bool is_symbolic(const std::string& value) { return value.find(symbol) != std::string::npos; }

template <class Number>
std::optional<bool> compare_numbers(Number left, const std::string& relation, Number right) {
  if (is_any_of(relation, "-eq = ==")) return left == right;
  if (is_any_of(relation, "-ne !=")) return left != right;
  if (relation == "-gt") return left > right;
  if (relation == "-ge") return left >= right;
  if (relation == "-lt") return left < right;
  if (relation == "-le") return left <= right;
  return std::nullopt;
}

/// The state of one shell process.
struct Shell {
  bool is_bash = false;
  std::map<std::string, std::string> variables{};
  std::map<std::string, Tokens> functions{};
  std::string status = "0";  ///< the exit status of the last command
  std::string output{};
  bool exits_on_error = false, has_exited = false, has_returned = false;
  std::size_t open_conditions = 0, open_functions = 0;
};

class CheckSimulator {
 public:
  CheckSimulator(const Scenario& scenario, const ReadScript& read_script)
      : scenario_(scenario), read_script_(read_script) {}

  SimulatedRun simulate(const std::string& command) {
    // The tracker runs an inline command with the features of bash that the tokenizer knows.
    run_in_new_shell(command, {.is_bash = true});
    run_.passes = shell_.status == "0";
    return std::move(run_);
  }

 private:
  void give_up() { run_.is_understood = false; }
  void set_result(std::optional<bool> passes) {
    if (!passes) give_up();
    shell_.status = passes.value_or(false) ? "0" : "1";
  }
  [[nodiscard]] bool is_running() const { return run_.is_understood && !shell_.has_exited && !shell_.has_returned; }

  // The grammar. Each function removes what it has read from `rest`, and runs it if `is_taken` is set.

  static bool accept(Tokens& rest, TokenKind kind) {
    if (rest.empty() || rest[0].kind != kind) return false;
    rest = rest.subspan(1);
    return true;
  }
  static bool accept(Tokens& rest, std::string_view keyword) {
    return !rest.empty() && rest[0].plain_text() == keyword && accept(rest, TokenKind::word);
  }
  void expect(Tokens& rest, std::string_view keyword) {
    if (!accept(rest, keyword)) give_up();
  }
  static void skip_separators(Tokens& rest) {
    while (accept(rest, TokenKind::separator)) {
    }
  }

  void read_list(Tokens& rest, bool is_taken) {
    if (++nesting_ > max_nesting) give_up();
    for (skip_separators(rest);
         run_.is_understood && !rest.empty() && !is_any_of(rest[0].plain_text(), "then elif else fi }");
         skip_separators(rest))
      read_and_or(rest, is_taken);
    --nesting_;
  }

  /// Returns whether `&&` or `||` follows the pipeline at the start of `rest`.
  static bool is_left_operand(Tokens rest) {
    const auto end = std::ranges::find_if(rest, [](const ShellToken& token) {
      return token.kind == TokenKind::separator || token.kind == TokenKind::and_if || token.kind == TokenKind::or_if;
    });
    return end != rest.end() && end->kind != TokenKind::separator;
  }

  void read_and_or(Tokens& rest, bool is_taken) {
    for (bool runs_next = is_taken; run_.is_understood; skip_separators(rest)) {
      const bool is_negated = accept(rest, "!"), runs = runs_next && is_running();
      // `set -e` does not apply to a command whose result is tested.
      const std::size_t is_tested = is_negated || is_left_operand(rest) ? 1 : 0;
      shell_.open_conditions += is_tested;
      read_command(rest, runs);
      if (runs && is_negated && is_running()) set_result(shell_.status != "0");
      shell_.open_conditions -= is_tested;
      const bool is_and = accept(rest, TokenKind::and_if);
      if (!is_and && !accept(rest, TokenKind::or_if)) return;
      runs_next = is_taken && is_and == (shell_.status == "0");
    }
  }

  void read_command(Tokens& rest, bool is_taken) {
    if (++commands_ > max_commands) return give_up();
    if (accept(rest, "if")) return read_if(rest, is_taken);
    if (accept(rest, "{")) {
      read_list(rest, is_taken);
      return expect(rest, "}");
    }
    if ((shell_.is_bash && accept(rest, "function")) || (rest.size() > 1 && rest[1].kind == TokenKind::parentheses))
      return read_function(rest, is_taken);
    read_pipeline(rest, is_taken);
    if (is_taken && shell_.exits_on_error && shell_.open_conditions == 0 && shell_.status != "0")
      shell_.has_exited = true;
  }

  void read_if(Tokens& rest, bool is_taken) {
    do {
      ++shell_.open_conditions;
      read_list(rest, is_taken);
      --shell_.open_conditions;
      expect(rest, "then");
      const bool is_true = shell_.status == "0";
      read_list(rest, is_taken && is_true);
      is_taken = is_taken && !is_true;
    } while (run_.is_understood && accept(rest, "elif"));
    if (accept(rest, "else"))
      read_list(rest, is_taken);
    else if (is_taken && is_running())
      set_result(true);
    expect(rest, "fi");
  }

  void read_function(Tokens& rest, bool is_taken) {
    const std::string name(rest.empty() ? "" : rest[0].plain_text());
    if (!accept(rest, TokenKind::word)) return give_up();
    accept(rest, TokenKind::parentheses);
    skip_separators(rest);
    expect(rest, "{");
    const auto start = rest;
    read_list(rest, false);
    if (is_taken) {
      shell_.functions[name] = start.first(start.size() - rest.size());
      set_result(true);
    }
    expect(rest, "}");
  }

  void read_pipeline(Tokens& rest, bool is_taken) {
    const auto earlier_output = std::exchange(shell_.output, "");
    bool is_first = true;
    do {
      std::vector<const ShellToken*> command;
      bool discards_output = false;
      for (; !rest.empty() && (rest[0].kind == TokenKind::word || rest[0].kind == TokenKind::no_output);
           rest = rest.subspan(1)) {
        if (rest[0].kind == TokenKind::word) command.push_back(rest.data());
        discards_output = discards_output || rest[0].kind == TokenKind::no_output;
      }
      if (command.empty()) return give_up();
      if (is_taken && is_first) run_simple_command(command);
      if (is_taken && !is_first) run_filter(expand_all(command), std::exchange(shell_.output, ""));
      if (discards_output) shell_.output.clear();
      is_first = false;
    } while (accept(rest, TokenKind::pipe));
    shell_.output.insert(0, earlier_output);
  }

  // Expansion.

  std::string value_of(const WordPiece& piece) {
    if (piece.kind == WordPiece::Kind::literal) return piece.text;
    if (piece.kind == WordPiece::Kind::substitution) {
      Shell subshell{.is_bash = shell_.is_bash, .variables = shell_.variables, .functions = shell_.functions};
      const auto ended = run_text(piece.text, std::move(subshell));
      substitution_status_ = ended.status;
      return ended.output;
    }
    if (piece.text == "?") return shell_.status;
    const auto found = shell_.variables.find(piece.text);
    return found == shell_.variables.end() ? unknown_text : found->second;
  }

  /// Appends the fields of a word. The result of an expansion without quotes is split at blanks.
  void expand(const ShellToken& word, bool splits, Words& fields) {
    bool is_in_field = false;
    for (const auto& piece : word.pieces) {
      const auto value = value_of(piece);
      const bool is_split = splits && !piece.is_quoted && piece.kind != WordPiece::Kind::literal;
      if (!is_split && !std::exchange(is_in_field, true)) fields.emplace_back();
      for (const char c : value) {
        const bool is_blank = is_split && (c == ' ' || c == '\t' || c == '\n');
        if (!is_blank && !is_in_field) fields.emplace_back();
        if (!is_blank) fields.back() += c;
        is_in_field = !is_blank;
      }
      if (fields.size() > max_word_size || (is_in_field && fields.back().size() > max_word_size)) return give_up();
    }
  }

  Words expand_all(const std::vector<const ShellToken*>& command) {
    Words fields;
    for (const auto* word : command)
      if (run_.is_understood) expand(*word, command[0]->plain_text() != "[[", fields);
    return fields;
  }

  // Commands.

  void run_simple_command(const std::vector<const ShellToken*>& command) {
    const bool is_declaration = is_any_of(command[0]->plain_text(), "readonly export");
    const auto assignments = std::span(command).subspan(is_declaration ? 1 : 0);
    if (std::ranges::any_of(assignments, [](const auto* word) { return assigned_variable(*word).empty(); }))
      return run_call(expand_all(command));
    substitution_status_ = "0";
    for (const auto* word : assignments) {
      const auto name = assigned_variable(*word);
      Words fields;
      expand(*word, false, fields);
      if (name == "IFS" || to_lower(name).ends_with("_proxy")) give_up();
      shell_.variables[name] = fields[0].substr(name.size() + 1);
    }
    shell_.status = is_declaration ? "0" : substitution_status_;
  }

  void run_call(const Words& arguments) {
    if (arguments.empty() || !run_.is_understood) return give_up();
    if (const auto function = shell_.functions.find(arguments[0]); function != shell_.functions.end())
      return run_function(function->second, arguments);
    if (auto probe = recognize_probe(arguments))
      return std::ranges::any_of(arguments, is_symbolic) ? give_up() : run_probe(std::move(*probe));
    if (!run_builtin(arguments)) run_program(arguments);
  }

  static void set_arguments(Shell& shell, const Words& arguments) {
    for (std::size_t i = 1; i <= 9; ++i) shell.variables[std::to_string(i)] = i < arguments.size() ? arguments[i] : "";
  }

  void run_function(Tokens body, const Words& arguments) {
    const auto outer = shell_.variables;
    set_arguments(shell_, arguments);
    ++shell_.open_functions;
    read_list(body, true);
    --shell_.open_functions;
    shell_.has_returned = false;
    for (const auto& [name, value] : outer)
      if (parse_uint(name)) shell_.variables[name] = value;
  }

  void run_probe(Probe probe) {
    for (const auto& [name, command_line] : shells_)
      run_.finds_itself = run_.finds_itself || probe.finds(name, command_line);
    const auto position = run_.probes.size();
    const bool passes = scenario_.failing_probe != position || scenario_.has_other_status;
    // curl and wget have an exit status for each kind of failure.
    shell_.status = passes ? "0" : probe.check.is_http() ? positive_number : "1";
    if (probe.output == Probe::Output::status) shell_.output += http_status + std::to_string(position);
    if (probe.output == Probe::Output::process_ids && passes) shell_.output += process_ids;
    if (probe.output == Probe::Output::count) shell_.output += passes ? positive_number : "0";
    if (probe.output == Probe::Output::other) shell_.output += unknown_text;
    for (const auto& seconds : timeouts_) limit_timeout(probe, seconds);
    if (!probe.is_exact || run_.finds_itself) give_up();
    run_.probes.push_back(std::move(probe));
  }

  /// Runs a command of the shell itself. Returns false for any other command.
  bool run_builtin(const Words& arguments) {
    const auto name = system_program(arguments[0]);
    if (is_any_of(name, "true : false echo printf")) {
      if (is_any_of(name, "echo printf")) shell_.output += unknown_text;
      set_result(name != "false");
    } else if (name == "exit" || (name == "return" && shell_.open_functions > 0)) {
      if (arguments.size() > 1) shell_.status = arguments[1];
      if (shell_.status != positive_number && parse_uint(shell_.status).value_or(256) > 255) give_up();
      (name == "exit" ? shell_.has_exited : shell_.has_returned) = true;
    } else if (name == "set") {
      set_options({arguments.begin() + 1, arguments.end()}, shell_);
      set_result(true);
    } else if (name == "test") {
      set_result(evaluate_test({arguments.begin() + 1, arguments.end()}));
    } else if ((name == "[" && arguments.back() == "]") ||
               (name == "[[" && arguments.back() == "]]" && shell_.is_bash)) {
      set_result(evaluate_test({arguments.begin() + 1, arguments.end() - 1}));
    } else {
      return false;
    }
    return true;
  }

  /// `pipefail` is accepted because it only makes a pipeline fail whose probe has failed.
  void set_options(const Words& options, Shell& shell) {
    for (const auto& option : options) {
      const bool is_flags = option.starts_with('-') && option.find_first_not_of("euxo", 1) == std::string::npos;
      if (!is_flags && !is_any_of(option, "errexit nounset pipefail")) give_up();
      if (option == "errexit" || (is_flags && option.find('e') != std::string::npos)) shell.exits_on_error = true;
    }
  }

  void run_program(const Words& arguments) {
    const auto name = system_program(arguments[0]);
    const Words rest(arguments.begin() + 1, arguments.end());
    if (++nesting_ > max_nesting || std::ranges::any_of(arguments, is_symbolic)) {
      give_up();
    } else if (name == "exec") {
      run_call(rest);
      shell_.has_exited = true;
    } else if (name == "timeout" && rest.size() > 1) {
      timeouts_.push_back(rest[0]);
      shells_.emplace_back(name, join(arguments, " "));
      run_call({rest.begin() + 1, rest.end()});
      shells_.pop_back();
      timeouts_.pop_back();
    } else if (name == "ip" && lists_addresses(rest)) {
      shell_.output += address_list;
      set_result(true);
    } else if (is_any_of(name, "sh dash bash") && rest.size() == 2 && rest[0] == "-c") {
      // For a single command, the shell replaces itself with the program.
      shells_.emplace_back(name, has_shell_operator(rest[1]) ? join(arguments, " ") : "");
      run_in_new_shell(rest[1], {.is_bash = name == "bash"});
      shells_.pop_back();
    } else {
      const bool names_shell = is_any_of(name, "sh dash bash") && !rest.empty();
      run_script(names_shell ? rest : arguments, names_shell ? name : "");
    }
    --nesting_;
  }

  /// Recognizes the arguments of `ip address show`.
  static bool lists_addresses(Words arguments) {
    std::erase_if(arguments, [](const auto& one) { return is_any_of(one, "-4 -6 -o -br show list dev"); });
    return !arguments.empty() && arguments.size() <= 2 && is_any_of(arguments[0], "a addr address");
  }

  /// `interpreter` is empty if the first line of the script selects it.
  void run_script(const Words& arguments, std::string interpreter) {
    const auto text = arguments[0].starts_with('/') ? read_script_(arguments[0]) : std::nullopt;
    if (!text || text->empty()) return give_up();
    Shell shell;
    auto process_name = interpreter.empty() ? program_name(arguments[0]) : interpreter;
    if (interpreter.empty()) {
      auto line = words(text->starts_with("#!") ? text->substr(2, text->find('\n') - 2) : "sh");
      if (line.size() == 2 && program_name(line[0]) == "env") {
        line.erase(line.begin());
        process_name = line[0];
      }
      if (line.empty()) return give_up();
      interpreter = program_name(line[0]);
      set_options({line.begin() + 1, line.end()}, shell);
    }
    if (!is_any_of(interpreter, "sh dash ash bash")) return give_up();
    shell.is_bash = interpreter == "bash";
    set_arguments(shell, arguments);
    shells_.emplace_back(process_name, interpreter + " " + join(arguments, " "));
    run_in_new_shell(*text, std::move(shell));
    shells_.pop_back();
  }

  void run_in_new_shell(const std::string& text, Shell shell) {
    const auto ended = run_text(text, std::move(shell));
    shell_.status = ended.status;
    shell_.output += ended.output;
  }

  /// Runs the text in `shell`, and returns the final state of that shell.
  Shell run_text(const std::string& text, Shell shell) {
    if (text.size() > max_script_size || text.find_first_of("\x01\r") != std::string::npos) give_up();
    if (!run_.is_understood) return shell;
    const auto tokens = tokenize_shell(text, shell.is_bash);
    Tokens rest(tokens);
    std::swap(shell_, shell);
    read_list(rest, true);
    std::swap(shell_, shell);
    if (!rest.empty()) give_up();
    return shell;
  }

  /// Runs a command that reads a pipe.
  void run_filter(Words arguments, const std::string& input) {
    const auto name = arguments.empty() ? "" : system_program(arguments[0]);
    if (name == "wc" && arguments.size() == 2 && is_any_of(arguments[1], "-l -w") &&
        (input.empty() || input == process_ids)) {
      shell_.output = input.empty() ? "0" : positive_number;
      return set_result(true);
    }
    std::erase_if(arguments, [](const std::string& one) {
      return one.starts_with('-') && one.find_first_not_of("qwF", 1) == std::string::npos;
    });
    if (name != "grep" || arguments.size() != 2) return give_up();
    const auto& pattern = arguments[1];
    shell_.output = unknown_text;
    if (input == address_list && std::ranges::count(scenario_.virtual_ips, pattern.substr(0, pattern.find('/'))) != 0)
      return set_result(scenario_.holds_virtual_ips);
    set_result(has_status(input, pattern));
  }

  /// Compares the HTTP status of a probe with a number. That number becomes the only status that the probe accepts.
  std::optional<bool> has_status(const std::string& value, const std::string& expected) {
    const auto position = value.starts_with(http_status) ? parse_uint(value.substr(2)) : std::nullopt;
    const auto number = parse_uint(expected).value_or(0);
    if (!position || *position >= run_.probes.size()) return std::nullopt;
    auto& options = run_.probes[*position].check.options;
    if (!options.accepts_status(number)) return std::nullopt;
    options.statuses = {{static_cast<std::uint16_t>(number), static_cast<std::uint16_t>(number)}};
    return scenario_.failing_probe != position;
  }

  /// Returns nothing for an expression whose result is not known.
  std::optional<bool> evaluate_test(Words operands) {
    const bool is_negated = operands.size() > 1 && operands[0] == "!";
    if (is_negated) operands.erase(operands.begin());
    std::optional<bool> result;
    if (operands.size() == 3) {
      result = compare(operands[0], operands[1], operands[2]);
    } else if (operands.empty()) {
      result = false;
    } else if (const auto& text = operands.back(); text == process_ids || !is_symbolic(text)) {
      if (operands.size() == 1 || (operands.size() == 2 && operands[0] == "-n")) result = !text.empty();
      if (operands.size() == 2 && operands[0] == "-z") result = text.empty();
    }
    return result ? std::optional(*result != is_negated) : std::nullopt;
  }

  std::optional<bool> compare(const std::string& left, const std::string& relation, const std::string& right) {
    const bool is_equality = is_any_of(relation, "-eq = =="), is_inequality = is_any_of(relation, "-ne !=");
    if (left.starts_with(http_status)) {
      const auto is_equal = is_equality || is_inequality ? has_status(left, right) : std::nullopt;
      return is_equal ? std::optional(*is_equal == is_equality) : std::nullopt;
    }
    if (right.empty() && (left.empty() || left == process_ids) && is_any_of(relation, "= == !="))
      return left.empty() == is_equality;
    const auto limit = parse_int(right);
    if (!limit) return std::nullopt;
    if (const auto number = parse_int(left)) return compare_numbers(*number, relation, *limit);
    // Against 0 or 1, the results for 1 and 2 cover all positive numbers.
    const auto result = compare_numbers<std::int64_t>(1, relation, *limit);
    const bool is_certain = *limit <= 1 && result == compare_numbers<std::int64_t>(2, relation, *limit);
    return left == positive_number && is_certain ? result : std::nullopt;
  }

  const Scenario& scenario_;
  const ReadScript& read_script_;
  Shell shell_;
  std::string substitution_status_;                          ///< the exit status of the last command substitution
  std::vector<std::pair<std::string, std::string>> shells_;  ///< the name and the command line of each waiting parent
  Words timeouts_;                                           ///< the limit of each running `timeout`
  std::size_t nesting_ = 0, commands_ = 0;
  SimulatedRun run_;
};

}  // namespace

SimulatedRun simulate_check(const std::string& command, const Scenario& scenario, const ReadScript& read_script) {
  return CheckSimulator(scenario, read_script).simulate(command);
}

}  // namespace relevo::cli::keepalived

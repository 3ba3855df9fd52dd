// Visits the commands of a script in order, with the values that each variable can have.
#include "common/script_scan/scan.hpp"

#include <glob.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/script_scan/shell_syntax.hpp"

namespace relevo::script_scan {
namespace {

using Strings = std::vector<std::string>;

/// These limits bound the work for a recursive or generated script.
constexpr std::size_t max_script_size = 1U << 20, max_repeats = 16, max_inline_texts = 10'000, max_depth = 60,
                      max_variants = 64, max_value_size = 4096;
/// Stands for text that is known only when the script runs.
constexpr char unknown = '\x01';
constexpr std::string_view shells = "sh bash dash ash ksh zsh";

/// Programs that run the command in their arguments.
struct Wrapper {
  std::string_view programs;
  std::string_view value_options{};  ///< the options that take a value
  int operands = 0;                  ///< the number of other arguments before the command
};
constexpr std::array wrappers = {
    Wrapper{"exec command builtin nohup setsid time busybox stdbuf eval trap source . run-parts"},
    Wrapper{"sudo doas env runuser systemd-run daemon", "-u -g --user --unit --on-active"},
    Wrapper{"nice ionice xargs sshpass", "-n -c -I -p -f"},
    Wrapper{"nsenter", "-t --target"},
    Wrapper{"timeout flock su chroot taskset chrt", "-s -k -w", 1},
    Wrapper{"ssh", "-i -o -p -l -F -J -c", 1},
    Wrapper{"at batch", "", 9},
    Wrapper{shells, "-o -eo -euo"}};

Strings without_first(const Strings& all, std::size_t count = 1) {
  return {all.begin() + static_cast<std::ptrdiff_t>(std::min(count, all.size())), all.end()};
}

bool is_other_interpreter(const std::string& program) {
  return program.starts_with("python") || is_listed(program, "perl ruby php lua");
}

/// Appends the value of a variable to the last argument. An unquoted value can add further arguments.
void append_value(Strings& arguments, const std::string& value, bool is_quoted) {
  const auto fields = is_quoted ? Strings{value} : words(value);
  for (std::size_t i = 0; i < fields.size() && arguments.size() < max_value_size; ++i) {
    if (i > 0) arguments.emplace_back();
    if (arguments.back().size() < max_value_size) arguments.back() += fields[i];
  }
}

/// Returns the variable that a word such as `A=b` or `A+=b` assigns, or an empty string.
std::string assigned_name(const std::string& word) {
  const auto length = name_length(word);
  return word.compare(length, 1, "=") == 0 || word.compare(length, 2, "+=") == 0 ? word.substr(0, length) : "";
}

class Scanner {
 public:
  explicit Scanner(const FindFiles& find_files) : find_files_(find_files) {}
  ScanResult scan(const std::string& command) {
    visit_text(command, true);
    for (const auto& [at, action] : uses_) result_.uses.push_back({at.first, at.second, action});
    return std::move(result_);
  }

 private:
  /// The script or function that is being visited.
  struct Frame {
    std::string file;       ///< on this host
    std::string directory;  ///< on the inspected node
    Strings arguments;
    std::size_t line = 0;
  };
  struct Function {
    Frame frame;
    std::vector<Command> body;
    bool was_visited = false;
  };

  [[nodiscard]] Strings values_of(const WordPart& part) const {
    if (part.variable.empty()) return {part.text};
    if (is_listed(part.variable, "@ *")) return {join(without_first(frame_.arguments), " ")};
    if (const auto number = parse_uint(part.variable); number && *number < frame_.arguments.size())
      return {frame_.arguments[*number]};
    if (const auto found = variables_.find(part.variable); found != variables_.end()) return found->second;
    // A variable such as $SYSTEMCTL can come from the environment.
    if (const auto name = to_lower(part.variable);
        part.text.empty() && is_listed(name, "systemctl killall pkill docker"))
      return {name};
    return {part.text.empty() ? std::string(1, unknown) : part.text};
  }

  /// Returns the arguments of a command, once for each combination of the values of its variables.
  [[nodiscard]] std::vector<Strings> expand(const Command& command) const {
    std::vector<Strings> variants(1);
    for (const auto& word : command.words) {
      const bool is_assignment = !word.empty() && !assigned_name(word[0].text).empty();
      for (auto& variant : variants) variant.emplace_back();
      for (const auto& part : word) {
        const auto values = values_of(part);
        const auto count = variants.size();
        for (auto i = count; i < std::min(count * values.size(), max_variants); ++i)
          variants.push_back(variants[i % count]);
        for (std::size_t i = 0; i < variants.size(); ++i)
          append_value(variants[i], values[i / count],
                       is_assignment || part.variable.empty() || (part.is_quoted && part.variable != "@"));
      }
    }
    return variants;
  }

  /// With `is_inline`, the text is an argument of the current line, as with `sh -c`.
  void visit_text(const std::string& text, bool is_inline) {
    if (is_inline && ++inline_texts_ > max_inline_texts) return;
    for (auto& command : parse_shell(text)) {
      if (is_inline) command.line = frame_.line;
      if (command.function.empty()) {
        visit(command);
        continue;
      }
      auto& function = functions_[command.function];
      if (function.frame.file != frame_.file) function = {frame_, {}};
      function.body.push_back(std::move(command));
    }
  }

  void visit(const Command& command) {
    frame_.line = command.line;
    // `: ${NAME:=value}` sets a default.
    if (const auto& first = command.words[0]; first.size() == 1 && first[0].text == ":")
      for (const auto& part : command.words.back())
        if (!part.variable.empty()) variables_.emplace(part.variable, values_of(part));
    bool keeps_old_values = command.is_conditional;
    for (const auto& arguments : expand(command)) {
      is_piped_ = command.is_piped;
      if (!is_piped_ || !command.here_document.empty()) input_ = command.here_document;
      visit_call(arguments, std::exchange(keeps_old_values, true));
    }
  }

  /// Performs the assignments at the start of a command, and visits the rest.
  void visit_call(const Strings& arguments, bool keeps_old_values = false) {
    if (depth_ == max_depth) return;
    std::size_t first = 0;
    const bool is_declaration = !arguments.empty() && is_listed(arguments[0], "export local readonly declare typeset");
    for (; first < arguments.size(); ++first) {
      const auto& word = arguments[first];
      const auto name = assigned_name(word);
      if (name.empty() && !word.empty() && !is_declaration) break;
      if (name.empty()) continue;
      auto& values = variables_[name];
      if (!keeps_old_values && word[name.size()] != '+') values.clear();
      if (auto value = word.substr(word.find('=') + 1);
          values.size() < max_variants && std::ranges::count(values, value) == 0)
        values.push_back(std::move(value));
    }
    ++depth_;
    if (first < arguments.size()) visit_program(without_first(arguments, first));
    --depth_;
  }

  /// Handles the shell's own commands that affect later ones. Returns false for any other command.
  bool visit_builtin(const Strings& arguments) {
    const auto& name = arguments[0];
    if (name == "for" && arguments.size() > 1) {
      auto values = arguments.size() > 2 ? without_first(arguments, 3) : without_first(frame_.arguments);
      if (!values.empty()) variables_[arguments[1]] = std::move(values);
    }
    if (name == "cd" && arguments.back().starts_with('/')) working_directory_ = arguments.back();
    if (name == "shift" && frame_.arguments.size() > 1) frame_.arguments.erase(frame_.arguments.begin() + 1);
    if (is_listed(name, "echo printf")) input_ = join(without_first(arguments), " ");
    return is_listed(name, "for cd shift echo printf");
  }

  void visit_program(const Strings& arguments) {
    const auto program = base_name(arguments[0]);
    // killproc and similar functions of the init system are recognized by their names.
    if (functions_.contains(arguments[0]) && !(is_process_tool(program) && program.ends_with("proc")))
      return visit_function(arguments[0], arguments);
    if (visit_builtin(arguments)) return;
    if (const auto at = arguments[0].find(unknown); at != std::string::npos && program == arguments[0]) {
      // `on_$STATE` can be any function with that prefix, and `$SUDO` can be empty.
      for (const auto& [name, function] : functions_)
        if (!function.was_visited && name.starts_with(program.substr(0, at))) visit_function(name, arguments);
      if (arguments.size() > 1 && !is_listed(arguments[1], "start stop restart reload status keepalived"))
        visit_call(without_first(arguments));
      return;
    }
    if (is_other_interpreter(program)) return visit_wrapper({}, arguments);
    for (const auto& wrapper : wrappers)
      if (is_listed(program, wrapper.programs)) return visit_wrapper(wrapper, arguments);
    const std::pair at{frame_.file, frame_.line};
    auto action = action_on_keepalived(arguments, is_piped_ && has_process_list_);
    // In `kill $(pidof keepalived)`, an earlier command of the line has found the process.
    if (program == "kill" && uses_.contains(at)) {
      auto with_name = arguments;
      with_name.emplace_back("keepalived");
      action = action_on_keepalived(with_name, false);
    }
    if (action) uses_[at] = std::min(*action, uses_.emplace(at, *action).first->second);
    has_process_list_ =
        is_process_tool(program) || (has_process_list_ && (is_piped_ || is_listed(program, "[ [[ test")));
    // A script of the user can have a name such as `status`.
    if (!action && program != "service" && program != "systemctl") visit_file(arguments, false);
  }

  void visit_wrapper(const Wrapper& wrapper, const Strings& arguments) {
    const auto program = base_name(arguments[0]);
    const bool is_other = is_other_interpreter(program);
    std::size_t first = 1;
    for (int operands = wrapper.operands; first < arguments.size(); ++first) {
      const auto& word = arguments[first];
      if (program == "command" && is_listed(word, "-v -V")) return;
      if (is_listed(word, wrapper.value_options)) {
        ++first;
      } else if (first + 1 < arguments.size() &&
                 (is_listed(word, "-c -ec -lc -xc -euc --command") || (is_other && word == "-e"))) {
        return visit_text(is_other ? embedded_shell_commands(arguments[first + 1]) : arguments[first + 1], true);
      } else if (!word.starts_with('-') && operands-- == 0) {
        break;
      }
    }
    auto rest = without_first(arguments, first);
    if (rest.empty()) return visit_text(is_other ? embedded_shell_commands(input_) : std::string(input_), true);
    if (is_listed(program, "eval ssh trap")) return visit_text(join(rest, " "), true);
    if (is_listed(program, "source .")) return visit_file(rest, false, true);
    if (is_other) return visit_file(rest, true);
    if (program == "run-parts") rest = {rest.back() + "/*"};
    if (program == "xargs") rest.push_back(input_);
    visit_call(rest);
  }

  /// Returns whether a file or function may be visited again. Calls that name keepalived are counted separately.
  bool may_visit(const std::string& name, const Strings& arguments) {
    const bool names_keepalived = join(without_first(arguments), " ").find("keepalived") != std::string::npos;
    return ++visits_[{name, names_keepalived}] <= max_repeats;
  }

  void visit_function(const std::string& name, const Strings& arguments) {
    if (!may_visit(functions_[name].frame.file + " " + name, arguments)) return;
    functions_[name].was_visited = true;
    auto function = functions_[name];  // the body can redefine the function
    function.frame.arguments = arguments;
    std::swap(frame_, function.frame);
    for (const auto& command : function.body) visit(command);
    std::swap(frame_, function.frame);
  }

  /// Returns the patterns for the places where a called file can be.
  [[nodiscard]] Strings places_of(std::string name) const {
    // An unknown directory is usually `$(dirname "$0")`.
    if (name.starts_with(unknown)) name[0] = '.';
    std::ranges::replace(name, unknown, '*');
    // A computed name among the system's programs would match unrelated ones, such as keepalived's init script.
    if (name.ends_with("bin/*") || name.ends_with("init.d/*")) return {};
    if (name.starts_with('/')) return {name};
    Strings places = {working_directory_, frame_.directory};
    if (name.find('/') == std::string::npos) {
      if (name.find_first_of("*?[") != std::string::npos) return {};
      const auto path = join(values_of({"", "PATH"}), ":") + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin";
      for (const auto& directory : split(path, ':'))
        if (directory.starts_with('/')) places.push_back(directory);
    }
    for (auto& place : places)
      place = std::filesystem::path(place.append("/").append(name)).lexically_normal().string();
    return places;
  }

  /// Returns the text of each readable file that matches. The text of a binary file is empty.
  const std::map<std::string, std::string>& read_scripts(const std::string& pattern) {
    const auto [entry, is_new] = scripts_.try_emplace(pattern);
    for (const auto& file : is_new ? find_files_(pattern) : Strings())
      if (const auto text = io::read_file(file, max_script_size))
        entry->second[file] = text->find('\0') == std::string::npos ? *text : "";
    return entry->second;
  }

  void visit_file(const Strings& arguments, bool is_other_language, bool is_sourced = false) {
    for (const auto& place : places_of(arguments[0])) {
      const auto directory = place.substr(0, place.rfind('/'));
      const auto& scripts = read_scripts(place);
      for (const auto& [file, text] : scripts)
        visit_script(text, {file, directory, is_sourced && arguments.size() == 1 ? frame_.arguments : arguments},
                     is_other_language, is_sourced);
      if (!scripts.empty()) return;
      const bool is_system_program =
          is_listed(directory, "/bin /sbin /usr/bin /usr/sbin") && place.find('.') == std::string::npos;
      if (place == arguments[0] && !is_system_program) result_.unread.insert(place);
    }
  }

  void visit_script(const std::string& text, Frame frame, bool is_other_language, bool is_sourced) {
    if (text.empty() || !may_visit(frame.file, frame.arguments)) return;
    if (text.starts_with("#!"))
      is_other_language = std::ranges::none_of(words(text.substr(0, text.find('\n'))),
                                               [](const auto& word) { return is_listed(base_name(word), shells); });
    auto variables = variables_;
    std::map<std::string, Function> functions;
    if (!is_sourced) functions_.swap(functions);
    std::swap(frame_, frame);
    visit_text(is_other_language ? embedded_shell_commands(text) : text, false);
    std::swap(frame_, frame);
    if (!is_sourced) {
      variables_.swap(variables);
      functions_.swap(functions);
    }
  }

  const FindFiles& find_files_;
  Frame frame_;
  std::map<std::string, Strings> variables_;  ///< each has at least one value
  std::map<std::string, Function> functions_;
  std::map<std::pair<std::string, bool>, std::size_t> visits_;
  std::map<std::string, std::map<std::string, std::string>> scripts_;  ///< by pattern and file
  std::string working_directory_;
  std::string input_;  ///< the standard input of the current command, if it is known
  bool is_piped_ = false, has_process_list_ = false;
  std::size_t depth_ = 0, inline_texts_ = 0;
  std::map<std::pair<std::string, std::size_t>, Action> uses_;  ///< by file and line
  ScanResult result_;
};

}  // namespace

std::vector<std::string> regular_files(const std::string& pattern) {
  glob_t found{};
  const int code = ::glob(pattern.c_str(), GLOB_BRACE, nullptr, &found);
  Strings paths;
  std::error_code ignored;
  for (std::size_t i = 0; code == 0 && i < found.gl_pathc; ++i)
    if (std::filesystem::is_regular_file(found.gl_pathv[i], ignored)) paths.emplace_back(found.gl_pathv[i]);
  ::globfree(&found);
  return paths;
}

ScanResult scan_command(const std::string& command, const FindFiles& find_files) {
  return Scanner(find_files).scan(command);
}

}  // namespace relevo::script_scan

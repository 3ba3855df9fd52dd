// Derives the parser table and the help from a Tool, selects the command, and reports the options that it does not use.
#include "cli/compat/tool/declared_tool.hpp"

#include <algorithm>
#include <iterator>

#include "cli/support/completion.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "resmgr/model/pacemaker_version.hpp"

namespace relevo::cli::tool {
namespace {

/// The options of every tool. A tool's own option with the same name takes precedence.
constexpr ToolOption general_options[] = {
    {"--output-as FORMAT", "Set the output format: text (default), xml or none"},
    {"--output-to FILE", "Write the output to FILE (- for standard output)"},
    {"--root DIR", "Use DIR instead of / as the root directory"},
    {"-V, --verbose", ""},
    {"--text-fancy", ""},
    {"-$, --version", "Show the version and exit"},
    {"-?, --help", "Show this help and exit",
     "-h --help-all --help-output --help-data --help-additional --help-commands --help-queries --help-modes "
     "--help-modifiers"}};

std::vector<ToolOption> all_options(const Tool& tool) {
  std::vector<ToolOption> options;
  options.reserve(tool.commands.size() + tool.options.size() + std::size(general_options));
  for (const auto& command : tool.commands) options.push_back(command.option);
  options.insert(options.end(), tool.options.begin(), tool.options.end());
  for (const auto& general : general_options) {
    const auto is_same = [&](const ToolOption& own) { return own.synopsis == general.synopsis; };
    if (std::none_of(tool.options.begin(), tool.options.end(), is_same)) options.push_back(general);
  }
  return options;
}

std::vector<Option> parser_options(const Tool& tool) {
  std::vector<Option> rows;
  for (const auto& option : all_options(tool)) {
    const auto key = long_name(option);
    const bool has_value = !option.synopsis.ends_with("--" + key), is_optional = option.synopsis.ends_with(']');
    for (const auto& word : words(fmt::format("{} {}", option.synopsis, option.aliases))) {
      if (word.starts_with("--"))
        rows.push_back({0, word.substr(2), has_value, is_optional, key});
      else if (word.starts_with('-'))
        rows.push_back({word[1], key, has_value, is_optional});
    }
  }
  return rows;
}

std::string option_help(const ToolOption& option) {
  constexpr std::size_t width = 32;
  const std::string indent(width, ' ');
  auto term = fmt::format("  {}{}", option.synopsis.starts_with("--") ? "    " : "", option.synopsis);
  term += term.size() + 2 > width ? "\n" + indent : indent.substr(term.size());
  const auto help = option.help.empty() ? "Print a warning that this option has no effect" : option.help;
  return term + join(split(help, '\n'), "\n" + indent) + "\n";
}

std::string help_text(const Tool& tool) {
  auto text = fmt::format("{}\nCommands:\n", tool.introduction);
  std::size_t count = 0;
  for (const auto& option : all_options(tool)) {
    if (count++ == tool.commands.size()) text += "Options:\n";
    text += option_help(option);
  }
  return text;
}

int write_version(const Tool& tool) {
  pacemaker::write_line("{} (relevo {})", tool.name, RELEVO_VERSION);
  pacemaker::add_element(pacemaker::xml_result(), "version",
                         {{"program", "Pacemaker"},
                          {"version", model::pacemaker_version},
                          {"author", "the Relevo contributors"},
                          {"build", "relevo-" RELEVO_VERSION},
                          {"features", ""}});
  return pacemaker::exit_ok;
}

Result<const ToolCommand*> select_command(const Tool& tool, const Arguments& arguments) {
  std::vector<std::string> given;
  for (const auto& command : tool.commands)
    if (auto name = long_name(command.option); arguments.has(name)) given.push_back(std::move(name));
  if (given.size() > 1 && tool.conflict == CommandConflict::refuse)
    return fail(msg::pacemaker_tool::conflicting_commands(given[0], given[1]));
  std::string name(tool.default_command);
  if (!given.empty()) name = tool.conflict == CommandConflict::last_given ? arguments.last_of(given) : given.front();
  for (const auto& command : tool.commands)
    if (long_name(command.option) == name) return &command;
  return fail(msg::tool_option::command_required(tool.name));
}

int run_selected_command(const Tool& tool, const Arguments& arguments) {
  if (arguments.has("version")) return write_version(tool);
  const auto selected = select_command(tool, arguments);
  if (!selected) return pacemaker::report_usage_error(tool.name, selected.error().reason);
  const auto& command = **selected;
  for (const auto& name : words(tool.refused_if_unused)) {
    if (uses(command, name)) continue;
    if (name == "OPERANDS" && !arguments.words().empty())
      return pacemaker::report_usage_error(tool.name, msg::pacemaker_tool::unexpected_argument(arguments.words()[0]));
    if (arguments.has(name))
      return pacemaker::report_usage_error(tool.name,
                                           msg::pacemaker_tool::conflicting_commands(long_name(command.option), name));
  }
  // Agents pass --quiet when they parse the output, and some of them merge standard error into it.
  if (!arguments.has("quiet"))
    for (const auto& name : unused_arguments(tool, command, arguments))
      print_warning(
          msg::tool_option::no_effect_with(name, fmt::format("{} --{}", tool.name, long_name(command.option))));
  return command.run(arguments);
}

}  // namespace

std::string long_name(const ToolOption& option) {
  const auto name = option.synopsis.substr(option.synopsis.find("--") + 2);
  return std::string(name.substr(0, name.find(' ')));
}

bool uses(const ToolCommand& command, std::string_view name) {
  const auto names =
      words(fmt::format("{} {} output-as output-to root quiet", command.uses, long_name(command.option)));
  return std::find(names.begin(), names.end(), name) != names.end();
}

std::vector<std::string> unused_arguments(const Tool& tool, const ToolCommand& command, const Arguments& arguments) {
  auto unused = uses(command, "OPERANDS") ? std::vector<std::string>() : arguments.words();
  for (const auto& option : all_options(tool))
    if (const auto name = long_name(option); arguments.has(name) && !uses(command, name)) unused.push_back("--" + name);
  return unused;
}

Result<Arguments> parse(const Tool& tool, const std::vector<std::string>& args) {
  return Arguments::parse(args, parser_options(tool));
}

int run(const Tool& tool, const std::vector<std::string>& args) {
  const auto arguments = parse(tool, args);
  if (!arguments) return pacemaker::report_usage_error(tool.name, arguments.error().reason);
  if (arguments->has("help")) {
    print_help(help_text(tool), table_of(parser_options(tool)));
    return pacemaker::exit_ok;
  }
  auto format = arguments->value("output-as", "text");
  if (format == tool.own_format) format = "text";
  return pacemaker::with_output({tool.name, join(args, " "), format, arguments->value("output-to", "-")},
                                [&] { return run_selected_command(tool, *arguments); });
}

}  // namespace relevo::cli::tool

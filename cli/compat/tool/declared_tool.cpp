// Derives the parser table and the help from a Tool, selects the command, and reports the options that it does not use.
#include "cli/compat/tool/declared_tool.hpp"

#include <algorithm>
#include <iterator>

#include "cli/support/completion.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "resmgr/model/pacemaker_version.hpp"

namespace relevo::cli::tool {
namespace {

/// The options of every tool. A tool's own option with the same name takes precedence.
constexpr Option general_options[] = {
    {"--output-as FORMAT", "Set the output format: text (default), xml or none"},
    {"--output-to FILE", "Write the output to FILE (- for standard output)"},
    {"--root DIR", "Use DIR instead of / as the root directory"},
    {"-V, --verbose", ""},
    {"--text-fancy", ""},
    {"-$, --version", "Show the version and exit"},
    {"-?, --help", "Show this help and exit",
     "-h --help-all --help-output --help-data --help-additional --help-commands --help-queries --help-modes "
     "--help-modifiers"}};

std::vector<Option> all_options(const Tool& tool) {
  std::vector<Option> options;
  options.reserve(tool.commands.size() + tool.options.size() + std::size(general_options));
  for (const auto& command : tool.commands) options.push_back(command.option);
  options.insert(options.end(), tool.options.begin(), tool.options.end());
  for (const auto& general : general_options) {
    const auto is_same = [&](const Option& own) { return own.synopsis == general.synopsis; };
    if (std::none_of(tool.options.begin(), tool.options.end(), is_same)) options.push_back(general);
  }
  return options;
}

std::string option_help(const Option& option) {
  constexpr std::size_t width = 32;
  const std::string indent(width, ' ');
  auto term = fmt::format("  {}{}", option.synopsis.starts_with("--") ? "    " : "", option.synopsis);
  term += term.size() + 2 > width ? "\n" + indent : indent.substr(term.size());
  const auto help = option.help.empty() ? "Print a warning that this option has no effect" : option.help;
  return term + join(split(help, '\n'), "\n" + indent) + "\n";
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
    if (auto name = command.option.key(); arguments.has(name)) given.push_back(std::move(name));
  if (given.size() > 1 && tool.conflict == CommandConflict::refuse)
    return fail(msg::pacemaker_tool::conflicting_commands(given[0], given[1]));
  std::string name(tool.default_command);
  if (!given.empty()) name = tool.conflict == CommandConflict::last_given ? arguments.last_of(given) : given.front();
  for (const auto& command : tool.commands)
    if (command.option.key() == name) return &command;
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
                                           msg::pacemaker_tool::conflicting_commands(command.option.key(), name));
  }
  // Agents pass --quiet when they parse the output, and some of them merge standard error into it.
  if (arguments.has("quiet")) return command.run(arguments);
  warn_about_repeated_options(arguments);
  for (const auto& name : unused_arguments(tool, command, arguments))
    print_warning(msg::tool_option::no_effect_with(name, fmt::format("{} --{}", tool.name, command.option.key())));
  return command.run(arguments);
}

}  // namespace

std::string options_help(std::span<const Option> options) {
  std::string text;
  for (const auto& option : options) text += option_help(option);
  return text;
}

void warn_about_repeated_options(const Arguments& arguments) {
  for (const auto& name : arguments.repeated()) print_warning(msg::cli::last_value_used(name));
}

bool uses(const ToolCommand& command, std::string_view name) {
  const auto names = words(fmt::format("{} {} output-as output-to root quiet", command.uses, command.option.key()));
  return std::find(names.begin(), names.end(), name) != names.end();
}

std::vector<std::string> unused_arguments(const Tool& tool, const ToolCommand& command, const Arguments& arguments) {
  auto unused = uses(command, "OPERANDS") ? std::vector<std::string>() : arguments.words();
  for (const auto& option : all_options(tool))
    if (const auto name = option.key(); arguments.has(name) && !uses(command, name)) unused.push_back("--" + name);
  return unused;
}

Result<Arguments> parse(const Tool& tool, const std::vector<std::string>& args) {
  return Arguments::parse(args, all_options(tool));
}

int run(const Tool& tool, const std::vector<std::string>& args) {
  const auto arguments = parse(tool, args);
  if (!arguments) return pacemaker::report_usage_error(tool.name, arguments.error().reason);
  if (arguments->has("help")) {
    const auto all = all_options(tool);
    print_help(fmt::format("{}\nCommands:\n{}Options:\n{}", tool.introduction,
                           options_help(std::span(all).first(tool.commands.size())),
                           options_help(std::span(all).subspan(tool.commands.size()))),
               table_of(all));
    return pacemaker::exit_ok;
  }
  auto format = arguments->value("output-as", "text");
  if (format == tool.own_format) format = "text";
  return pacemaker::with_output({tool.name, join(args, " "), format, arguments->value("output-to", "-")},
                                [&] { return run_selected_command(tool, *arguments); });
}

}  // namespace relevo::cli::tool

// Declares the options of crm commands for common/args, and stores their values.
#include "cli/compat/crmsh/command_arguments.hpp"

#include <algorithm>
#include <chrono>

#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

args::Table make_command_options() {
  args::Table table;
  const auto add = [&table](args::Value value, std::initializer_list<const char*> names) {
    for (const auto* name : names) table.push_back({.names = {name}, .value = value});
  };
  add(args::Value::after_equals, {"--wait"});
  add(args::Value::none,
      {"--plan", "--simulate", "--force", "--json", "--all", "--full", "--monitor", "--safe", "--no-strict"});
  add(args::Value::required, {"--node", "--root", "-f"});
  // The remaining options have no effect. Earlier releases accepted them, so scripts can contain them.
  add(args::Value::after_equals, {"--master"});
  add(args::Value::none,
      {"--agent-validation", "--autodelete", "--brief", "--config", "--debug", "--defaults", "--disabled", "--enable",
       "--expired", "--hide-inactive", "--local", "--no-default-ops", "--no-expire-check", "--nodesc", "--off",
       "--promoted", "--skip-offline", "--start", "--strict"});
  add(args::Value::required, {"--after", "--before", "--corosync_conf", "--from", "--group", "--name",
                              "--output-format", "--request-timeout", "--to", "--with"});
  return table;
}

const args::Table& command_options() {
  static const args::Table table = make_command_options();
  return table;
}

bool is_negative_number(std::string_view argument) { return parse_int(argument) || argument == "-INFINITY"; }

Status store_command_option(CommandArguments& arguments, const std::string& name, const std::string& value) {
  if (name == "--wait") {
    const auto limit =
        value.empty() ? std::optional<std::chrono::milliseconds>(std::chrono::hours(1)) : parse_duration(value);
    if (!limit) return fail(ErrorKind::invalid, msg::pcs::invalid_wait(value));
    arguments.wait = *limit;
  }
  if (name == "--plan" || name == "--simulate") arguments.plan = true;
  if (name == "--force") arguments.force = true;
  if (name == "--json") arguments.json = true;
  if (name == "--all") arguments.all = true;
  if (name == "--full") arguments.full = true;
  if (name == "--monitor") arguments.monitor = true;
  if (name == "--safe") arguments.safe = true;
  if (name == "--no-strict") arguments.no_strict = true;
  if (name == "--node") arguments.node = value;
  if (name == "--root") arguments.root = value;
  if (name == "-f") arguments.file = value;
  return {};
}

}  // namespace

bool asks_for_usage(const std::vector<std::string>& words) {
  const auto end = std::find(words.begin(), words.end(), "--");
  return std::any_of(words.begin(), end, [](const auto& word) { return word == "-h" || word == "--help"; }) ||
         (!words.empty() && words.back() == "help" && session::selected_file().empty());
}

Words command_option_names() { return args::all_names(command_options()); }

Result<CommandArguments> parse_command_arguments(const Words& words, const Words& effective) {
  auto parsed = args::parse(words, command_options(), {.is_operand = is_negative_number});
  CommandArguments arguments;
  arguments.client = "crm";
  for (const auto& match : parsed.options) {
    if (has_word(effective, match.name)) {
      if (auto stored = store_command_option(arguments, match.name, match.value.value_or("")); !stored)
        return pass(stored.error());
    } else if (is_one_of(match.name, {"--plan", "--simulate", "--safe", "--node", "--root", "-f", "--corosync_conf",
                                      "--promoted", "--expired"})) {
      return fail(ErrorKind::invalid, msg::crm::option_refused(match.name));
    } else {
      arguments.ignored.push_back(match.name);
    }
  }
  if (!arguments.file.empty() && !session::selected_file().empty()) arguments.ignored.emplace_back("-f");
  if (parsed.error) {
    const auto& name = parsed.error->name;
    return fail(ErrorKind::invalid, parsed.error->kind == args::ParseError::Kind::missing_value
                                        ? msg::pcs::option_needs_value(name)
                                        : msg::cli::unknown_option(
                                              name, edit::suggestion_suffix(name, args::all_names(command_options()))));
  }
  arguments.operands = std::move(parsed.operands);
  if (auto file = session::selected_file(); !file.empty()) arguments.file = std::move(file);
  return arguments;
}

}  // namespace relevo::cli::crmsh

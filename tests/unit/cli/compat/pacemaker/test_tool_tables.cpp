// Derives from the tables of the Pacemaker tools that every option is used by a command or is reported.
#include <algorithm>
#include <catch2/catch.hpp>
#include <set>

#include "cli/compat/pacemaker/tools.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const tool::Tool* all_tools[] = {
    &attrd_updater_tool, &cibadmin_tool,   &crm_attribute_tool, &crm_diff_tool,     &crm_error_tool,
    &crm_failcount_tool, &crm_node_tool,   &crm_resource_tool,  &crm_shadow_tool,   &crm_standby_tool,
    &crm_ticket_tool,    &crm_verify_tool, &crmadmin_tool,      &stonith_admin_tool};

std::vector<Option> declared_options(const tool::Tool& program) {
  std::vector<Option> options(program.options.begin(), program.options.end());
  for (const auto& command : program.commands) options.push_back(command.option);
  return options;
}

/// Parses one spelling of an option, with a value if it takes one.
Arguments parse_option(const tool::Tool& program, const Option& option, const std::string& spelling) {
  std::vector<std::string> args{spelling};
  if (!option.synopsis.ends_with(option.key())) args.emplace_back("value");
  const auto parsed = tool::parse(program, args);
  REQUIRE(parsed);
  return *parsed;
}

}  // namespace

TEST_CASE("every spelling of an option selects that option", "[lowlevel]") {
  for (const auto* program : all_tools)
    for (const auto& option : declared_options(*program))
      for (auto word : words(fmt::format("{} {}", option.synopsis, option.aliases))) {
        if (word.ends_with(',')) word.pop_back();
        INFO(program->name << " " << word);
        if (word.starts_with('-')) CHECK(parse_option(*program, option, word).has(option.key()));
      }
}

TEST_CASE("the help describes an effect only for the options that a command uses", "[lowlevel]") {
  for (const auto* program : all_tools)
    for (const auto& option : program->options) {
      INFO(program->name << " " << option.synopsis);
      const auto uses_it = [&](const auto& command) { return tool::uses(command, option.key()); };
      CHECK(std::any_of(program->commands.begin(), program->commands.end(), uses_it) == !option.help.empty());
    }
}

TEST_CASE("commands name only declared options", "[lowlevel]") {
  for (const auto* program : all_tools) {
    std::set<std::string> known{"OPERANDS"};
    for (const auto& option : declared_options(*program)) known.insert(option.key());
    for (const auto& command : program->commands)
      for (const auto& name :
           words(fmt::format("{} {} {}", command.uses, program->refused_if_unused, program->default_command))) {
        INFO(program->name << " " << name);
        CHECK(known.contains(name));
      }
  }
}

TEST_CASE("every command reports each option that it does not use", "[lowlevel]") {
  for (const auto* program : all_tools)
    for (const auto& option : declared_options(*program)) {
      const auto name = option.key();
      const auto arguments = parse_option(*program, option, "--" + name);
      for (const auto& command : program->commands) {
        INFO(program->name << " " << command.option.synopsis);
        CHECK(join(tool::unused_arguments(*program, command, arguments), " ") ==
              (tool::uses(command, name) ? "" : "--" + name));
      }
    }
}

}  // namespace relevo::cli::pacemaker

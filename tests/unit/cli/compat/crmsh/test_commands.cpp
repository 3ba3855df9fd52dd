// Checks every entry of the crm command tables: no option and no operand is accepted without an effect or a warning.
#include <catch2/catch.hpp>

#include "cli/compat/crmsh/completion.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/shell.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/crm.hpp"

using namespace relevo;
using namespace relevo::cli;

namespace {

bool stores_an_option(const crmsh::Arguments& a) {
  return a.plan || a.wait || a.force || a.json || a.all || a.full || !a.flags.empty() || !a.options.empty() ||
         !a.node.empty() || !a.root.empty() || !a.file.empty();
}

/// Returns one valid word for each part of a usage.
crmsh::Words sample_operands(std::string usage) {
  std::erase_if(usage, [](char c) { return c == '[' || c == ']'; });
  auto operands = words(usage);
  for (auto& operand : operands) operand = split(operand, '|').front();
  return operands;
}

}  // namespace

TEST_CASE("crm: each option of each command is stored, reported as ignored, or refused", "[crm]") {
  for (const auto& [level, table] : crmsh::levels())
    for (const auto& command : table)
      for (const auto& option : args::all_names(cib_admin::crm_options())) {
        INFO(level << " " << command.name << " " << option);
        const auto parsed = crmsh::parse_command_arguments(command, {option, "value"});
        if (crmsh::has_word(command.options, option))
          CHECK((std::holds_alternative<crmsh::OptionHandler>(command.run) && parsed && stores_an_option(*parsed)));
        else if (parsed)
          CHECK((parsed->ignored == crmsh::Words{option} && !stores_an_option(*parsed)));
        else
          CHECK(parsed.error().reason.is(msg::crm::option_refused));
      }
}

TEST_CASE("crm: a command does not run with a surplus operand, or with --plan if it has no preview", "[crm]") {
  for (const auto& [level, table] : crmsh::levels())
    for (const auto& command : table) {
      if (command.arguments.ends_with("[ARGUMENT...]")) continue;
      INFO(level << " " << command.name);
      auto recorder = command;
      recorder.run = [](const crmsh::Words&) { return 42; };
      auto operands = sample_operands(command.arguments);
      CHECK(crmsh::run_command(command.name, recorder, operands) == 42);
      operands.emplace_back("--plan");
      CHECK(crmsh::run_command(command.name, recorder, operands) ==
            (crmsh::has_word(command.options, "--plan") ? 42 : 1));
      operands.back() = "surplus";
      if (command.arguments.find("...") == std::string::npos)
        CHECK(crmsh::run_command(command.name, recorder, operands) == 1);
    }
}

TEST_CASE("crm: every declared command is routed, has help, is completed, and refuses an unknown option", "[crm]") {
  for (const auto& [level, table] : crmsh::levels())
    for (const auto& [verb, usage] : crmsh::usages_by_name(table)) {
      const auto line = std::string(trim(fmt::format("{} {}", level, verb)));
      INFO(line);
      // A VALUE may start with a dash, so --help must follow the operands.
      const auto operands = usage.ends_with("[ARGUMENT...]") ? "" : join(sample_operands(usage), " ");
      CHECK(crmsh::Shell().run(words(fmt::format("{} {} --help", line, operands))) == 0);
      CHECK(crmsh::Shell().run(words("help " + line)) == 0);
      CHECK(crmsh::has_word(crmsh::candidates("", level, nullptr), verb));
      const auto parsed = crmsh::parse_command_arguments(*crmsh::find_command(table, verb), {"--no-such-option"});
      REQUIRE_FALSE(parsed);
      CHECK(parsed.error().reason.is(msg::cli::unknown_option));
    }
}

TEST_CASE("crm: each unsupported command fails, and the manual lists it", "[crm]") {
  const auto manual = io::read_file(CRM_MANUAL);
  REQUIRE(manual);
  for (const auto& [name, alternative] : crmsh::unsupported_commands()) {
    INFO(name);
    CHECK(crmsh::Shell().run(words(name)) == 1);
    CHECK(manual->find("`" + name + "`") != std::string::npos);
  }
}

TEST_CASE("crm: an abbreviation must be unique", "[crm]") {
  const crmsh::Words names{"start", "stop", "configure", "get-property"};
  CHECK(crmsh::resolve_name("sto", names) == "stop");
  CHECK(crmsh::resolve_name("cfg", names) == "configure");
  CHECK(crmsh::resolve_name("GET_property", names) == "get-property");
  CHECK_FALSE(crmsh::resolve_name("st", names));
}

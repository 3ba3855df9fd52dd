// Checks every row of the pcs command table against routing, help, completion and the option check.
#include <catch2/catch.hpp>

#include <algorithm>

#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/option_check.hpp"
#include "cli/compat/pcs/pcs.hpp"
#include "cli/support/selected_options.hpp"
#include "cli/support/usage_match.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/pcs_options.hpp"

using namespace relevo;
using namespace relevo::cli;

namespace {

using Typed = std::vector<std::string>;

/// Returns each way to type a name, such as `tag delete` and `tag remove` for `tag delete|remove`.
std::vector<Typed> spellings_of(const std::string& name) {
  std::vector<Typed> all{{}};
  for (const auto& word : words(name))
    for (const auto& start : std::exchange(all, {}))
      for (const auto& choice : split(word, '|')) all.emplace_back(start).push_back(choice);
  return all;
}

bool has_handler(const pcs::Command& command) { return !std::holds_alternative<std::monostate>(command.run); }

/// Checks one option as if the user had selected exactly this form of a command.
Status check_option_of(const pcs::Command& command, const std::string& option) {
  pcs::Arguments arguments;
  arguments.words = {"operand"};
  arguments.given = {option};
  arguments.plan = option == "--plan";
  return pcs::check_options({.command = &command, .forms = {&command}}, arguments);
}

}  // namespace

TEST_CASE("pcs: every name and alias of a declared command selects a row of that name", "[pcs]") {
  REQUIRE(pcs::command_table().size() > 150);
  for (const auto& command : pcs::command_table()) {
    auto names = command.aliases;
    names.push_back(command.name);
    for (const auto& name : names)
      for (const auto& typed : spellings_of(name)) {
        INFO(join(typed, " "));
        const auto route = pcs::find_route(typed);
        CHECK(route.length == typed.size());
        if (!has_handler(command)) continue;
        CHECK(pcs::implements(typed) != command.traits.needs_file);
        REQUIRE(route.command != nullptr);
        // Without operands, another form of the same command may apply.
        CHECK(route.command->matched_words(typed) == typed.size());
        CHECK(has_handler(*route.command));
      }
  }
}

TEST_CASE("pcs: the operands select among the forms of a command", "[pcs]") {
  const auto form_of = [](const char* line) { return pcs::find_route(words(line)).command; };
  CHECK(form_of("node attribute n1")->traits.is_read_only);
  CHECK_FALSE(form_of("node attribute n1 site=east")->traits.is_read_only);
  CHECK(form_of("constraint order")->traits.is_read_only);
  CHECK_FALSE(form_of("constraint order A then B")->traits.is_read_only);
  CHECK(form_of("tag nonsense") == nullptr);
  CHECK(pcs::find_route(words("resource op nonsense")).length == 2);
}

TEST_CASE("pcs: every listed command has help and is completed word by word", "[pcs]") {
  const auto usages = pcs::all_usages();
  for (const auto& command : pcs::command_table()) {
    if (command.summary.empty()) continue;
    for (const auto& typed : spellings_of(command.name)) {
      INFO(join(typed, " "));
      const auto help = pcs::help_text(typed);
      CHECK(help.find(pcs::usage_line(command) + "\n") != std::string::npos);
      CHECK(help.find("\n  ") != std::string::npos);
      if (command.summary != pcs::help_of_next_row)
        CHECK(help.find(split(command.summary, '\n').front()) != std::string::npos);
    }
    const auto typed = spellings_of(command.name).back();
    const auto offered = next_words(usages, {typed.begin(), typed.end() - 1});
    CHECK(std::ranges::count(offered, typed.back()) == 1);
    CHECK(std::ranges::count(pcs::subcommands_of({typed.begin(), typed.end() - 1}), typed.back()) == 1);
  }
}

TEST_CASE("pcs: a command accepts the options that it declares, and refuses another one", "[pcs]") {
  const auto known = args::all_names(cib_admin::pcs_options());
  for (const auto& command : pcs::command_table()) {
    INFO(command.name);
    auto usage = pcs::usage_line(command);
    std::ranges::replace_if(
        usage, [](char c) { return std::string_view("[]()|=").find(c) != std::string_view::npos; }, ' ');
    for (const auto& word : words(usage))
      if (word.starts_with("--")) CHECK(command.has_option(word));
    for (const auto& option : command.options) {
      CHECK(std::ranges::count(known, option) == 1);
      CHECK(std::ranges::count(words(usage), option) != 0);
      CHECK(check_option_of(command, option));
    }
    const auto refused = check_option_of(command, command.has_option("--off") ? "--monitor" : "--off");
    REQUIRE_FALSE(refused);
    CHECK(refused.error().reason.is(msg::pcs_options::unsupported));
    CHECK(check_option_of(command, "--plan").has_value() == (command.traits.side_effect == nullptr));
  }
}

TEST_CASE("pcs: options before the command name move behind it with their values", "[pcs]") {
  const auto ordered = [](const char* line) { return join(pcs::with_command_first(words(line)), " "); };
  CHECK(ordered("--root /r --wait=5 cluster stop n1") == "cluster stop n1 --root /r --wait=5");
  CHECK(ordered("--force -- cluster setup -x y") == "cluster setup --force -- -x y");
  CHECK(ordered("--force cluster setup --fencing none web") == "cluster setup --force --fencing none web");
}

TEST_CASE("pcs: an ignored option does not take a node name as its value", "[pcs]") {
  CHECK(without_ignored_options(words("stop --debug --request-timeout 5 n2")) == words("stop n2"));
  CHECK(without_ignored_options(words("stop --request-timeout n2")) == words("stop --request-timeout n2"));
}

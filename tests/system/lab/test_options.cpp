// Options of verbs, and tables of verbs.
#include <catch2/catch.hpp>

#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"

using namespace relevo;
using namespace relevo::cli;

namespace {

using Words = std::vector<std::string>;

/// Runs a sample command. Returns its arguments, or its exit code if the handler was not called.
tl::expected<Arguments, int> run_sample(const Words& args, std::size_t least = 0, std::size_t most = any_number,
                                        std::size_t stop_after = any_number) {
  std::optional<Arguments> got;
  const Usage usage("", least, most, "A sample.",
                    {{"-n, --name LAB", "a name"},
                     number_option("-s, --nodes N", "a number", 1, 64),
                     {"--bare", "a flag"},
                     {"--file FILE", "a file"},
                     number_option("--wait[=N]", "a limit", 1, 9)},
                    exit_usage, stop_after);
  const auto handler = [&](const Arguments& parsed) {
    got = parsed;
    return exit_ok;
  };
  const int code = run_with_usage("relevo sample", usage, handler, args);
  if (!got) return tl::unexpected(code);
  return *got;
}

}  // namespace

TEST_CASE("options: values come after a blank or an equals sign, words stay in order", "[cli]") {
  const auto got = run_sample({"a", "--nodes=5", "-n", "x", "b", "--bare"}).value();
  CHECK(got.words() == Words{"a", "b"});
  CHECK(got.number("nodes") == 5);
  CHECK(got.value("name") == "x");
  CHECK(got.has("bare"));
  CHECK(run_sample({"-s12"}).value().number("nodes") == 12);
}

TEST_CASE("options: a number after an equals sign is optional", "[cli]") {
  const auto plain = run_sample({"--wait", "5"}).value();
  CHECK(plain.has("wait"));
  CHECK(plain.number("wait", 7) == 7);
  CHECK(plain.words() == Words{"5"});
  CHECK(run_sample({"--wait=5", "--wait"}).value().number("wait", 7) == 5);
}

TEST_CASE("options: invalid options and values are usage errors", "[cli]") {
  const auto args =
      GENERATE(Words{"--nodes", "0"}, Words{"--nodes", "65"}, Words{"--nodes", "3x"}, Words{"--nodes"},
               Words{"--bare=1"}, Words{"--wait="}, Words{"--file", ""}, Words{"-sx"}, Words{"-x128"}, Words{"--bar"});
  CAPTURE(args);
  CHECK(run_sample(args).error() == exit_usage);
}

TEST_CASE("options: what follows two dashes, or the last own word, is not taken for options", "[cli]") {
  CHECK(run_sample({"a", "--", "--bare"}).value().words() == Words{"a", "--bare"});
  CHECK(run_sample({"nodo1", "ls", "--bare"}, 0, any_number, 1).value().words() == Words{"nodo1", "ls", "--bare"});
}

TEST_CASE("options: too few and too many words are refused, except with --help", "[cli]") {
  CHECK(run_sample({}, 1, 2).error() == exit_usage);
  CHECK(run_sample({"a", "b", "c"}, 1, 2).error() == exit_usage);
  CHECK(run_sample({"--help", "--nodes=5"}, 1, 2).error() == exit_ok);
}

TEST_CASE("commands: a verb gets its words, a wrong verb is a usage error, a hidden one works", "[cli]") {
  std::vector<std::string> got;
  const CommandTable table = {{"start", "start it",
                               [&](const Words& args) {
                                 got = args;
                                 return 7;
                               }},
                              {"inner", "", [](const Words&) { return 9; }}};
  CHECK(run_command("relevo", table, {"start", "a"}) == 7);
  CHECK(got == std::vector<std::string>{"a"});
  CHECK(run_command("relevo", table, {"inner"}) == 9);
  CHECK(run_command("relevo", table, {"strat"}) == exit_usage);
  CHECK(run_command("relevo", table, {}) == exit_usage);
  CHECK(run_command("relevo", table, {"help"}) == exit_ok);
}

TEST_CASE("commands: a group runs its default command if the arguments name none", "[cli]") {
  const auto table = []() -> CommandTable {
    return {{"show", "", [](const Words& args) { return 7 + static_cast<int>(args.size()); }}};
  };
  const Command group("group", "", +table, "show");
  CHECK(group.run("relevo group", {}) == 7);
  CHECK(group.run("relevo group", {"--json"}) == 8);
  CHECK(group.run("relevo group", {"--help"}) == exit_ok);
  CHECK(group.run("relevo group", {"other"}) == exit_usage);
}

TEST_CASE("options: the last of two values for one option applies, even under different names", "[cli]") {
  const auto got = run_sample({"-n", "x", "--name=y", "--nodes=2", "--nodes=3"}).value();
  CHECK(got.value("name") == "y");
  CHECK(got.number("nodes") == 3);
  CHECK(got.repeated() == Words{"--name", "--nodes"});
  CHECK(run_sample({"-n", "x", "--name=x", "--bare", "--bare"}).value().repeated().empty());
}

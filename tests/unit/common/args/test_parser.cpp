// Tests for the command-line parser, and for the help and completion candidates of an option table.
#include <catch2/catch.hpp>

#include "common/args/parser.hpp"
#include "common/base/text.hpp"

using namespace relevo;
using namespace relevo::args;

namespace {

using Words = std::vector<std::string>;
using Kind = ParseError::Kind;

const Table& sample_table() {
  static const Table table{{{"-l", "--list"}, Value::none, "", "List the nodes"},
                           {{"--list-raw"}, Value::none, "", "", true},
                           {{"-n", "--node", "--node-uname"}, Value::required, "NODE", "Select a node"},
                           {{"-m", "--fence-history"}, Value::optional, "[N]", "Show the fencing history"},
                           {{"-w", "--wait"}, Value::after_equals, "", "Wait for the result"}};
  return table;
}

/// Returns the options as `NAME` or `NAME=VALUE`, then `|`, then the operands.
std::string parsed_text(const Words& arguments, const Syntax& syntax = {}) {
  const auto parsed = parse(arguments, sample_table(), syntax);
  if (parsed.error) return "error";
  Words parts;
  for (const auto& match : parsed.options) parts.push_back(match.value ? match.name + "=" + *match.value : match.name);
  parts.emplace_back("|");
  parts.insert(parts.end(), parsed.operands.begin(), parsed.operands.end());
  return join(parts, " ");
}

ParseError error_of(const Words& arguments, const Syntax& syntax = {}) {
  const auto parsed = parse(arguments, sample_table(), syntax);
  REQUIRE(parsed.error);
  return *parsed.error;
}

}  // namespace

TEST_CASE("args: options and operands may be mixed, and both keep their order", "[args]") {
  CHECK(parsed_text({"a", "--node=x=y", "-", "-l", "", "-n", "z"}) == "--node=x=y -l -n=z | a - ");
}

TEST_CASE("args: the kind of a value decides whether the next argument is that value", "[args]") {
  CHECK(parsed_text({"--node", "--list"}) == "--node=--list |");
  CHECK(parsed_text({"-m", "2", "-m", "-l", "-m"}) == "-m=2 -m -l -m |");
  CHECK(parsed_text({"--wait", "5", "--wait=6"}) == "--wait --wait=6 | 5");
}

TEST_CASE("args: the syntax decides what one argument with a single dash may contain", "[args]") {
  const Syntax attached{.short_options = ShortOptions::attached_value};
  const Syntax bundled{.short_options = ShortOptions::bundled};
  CHECK(error_of({"-nx"}).name == "-nx");
  CHECK(parsed_text({"-nx"}, attached) == "-n=x |");
  CHECK(error_of({"-lw"}, attached).name == "-lw");
  CHECK(parsed_text({"-lwnx", "-ln", "y", "-m2"}, bundled) == "-l -w -n=x -l -n=y -m=2 |");
  CHECK(error_of({"-lZ"}, bundled).name == "-Z");
}

TEST_CASE("args: an abbreviation must match one option or its aliases", "[args]") {
  const Syntax syntax{.abbreviations = true};
  CHECK(error_of({"--fence"}).kind == Kind::unknown_option);
  CHECK(parsed_text({"--fence", "--list", "--no=x"}, syntax) == "--fence-history --list --node-uname=x |");
  const auto error = error_of({"--li"}, syntax);
  CHECK(error.kind == Kind::ambiguous_option);
  CHECK(error.candidates == Words{"--list", "--list-raw"});
}

TEST_CASE("args: two dashes or a number of operands end the options", "[args]") {
  CHECK(parsed_text({"-l", "--", "-l", "--"}) == "-l | -l --");
  CHECK(parsed_text({"--", "-l"}, {.double_dash_ends_options = false}) == "-l | --");
  CHECK(parsed_text({"-l", "a", "-l"}, {.stop_after_operands = 1}) == "-l | a -l");
}

TEST_CASE("args: a syntax can make negative numbers operands", "[args]") {
  const Syntax syntax{.is_operand = [](std::string_view argument) { return parse_int(argument).has_value(); }};
  CHECK(parsed_text({"-100"}) == "error");
  CHECK(parsed_text({"-100", "-l"}, syntax) == "-l | -100");
}

TEST_CASE("args: an empty value takes the next argument only if the syntax says so", "[args]") {
  CHECK(parsed_text({"--node=", "a"}) == "--node= | a");
  CHECK(parsed_text({"--node=", "a"}, {.empty_value_takes_next = true}) == "--node=a |");
}

TEST_CASE("args: an error has a kind and a position, and the options before it are returned", "[args]") {
  const auto parsed = parse(Words{"-l", "a", "--node"}, sample_table(), {});
  REQUIRE(parsed.error);
  CHECK(parsed.error->kind == Kind::missing_value);
  CHECK(parsed.error->position == 2);
  CHECK(parsed.error->option == 2);
  CHECK(parsed.options.size() == 1);
  CHECK(error_of({"--list=1"}).kind == Kind::unexpected_value);
  CHECK(error_of({"--other=1"}).name == "--other");
}

TEST_CASE("args: the help and the completion candidates omit hidden options", "[args]") {
  CHECK(help_lines(sample_table()) ==
        "  -l, --list                 List the nodes\n"
        "  -n, --node, --node-uname NODE Select a node\n"
        "  -m, --fence-history [N]    Show the fencing history\n"
        "  -w, --wait                 Wait for the result\n");
  CHECK(completions(sample_table(), "--") == Words{"--fence-history", "--list", "--node", "--node-uname", "--wait"});
  CHECK(completions(sample_table(), "--li") == Words{"--list"});
}

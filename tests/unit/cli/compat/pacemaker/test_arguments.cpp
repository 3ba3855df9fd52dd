// Options as getopt_long reads them.
#include <catch2/catch.hpp>

#include "cli/support/options.hpp"

using relevo::cli::Arguments;
using relevo::cli::Option;

namespace {
const std::vector<Option> options{{"-Q, --query", ""},      {"-l, --local", ""},    {"-o, --scope NAME", ""},
                                  {"-A, --xpath PATH", ""}, {"--xml-text XML", ""}, {"-V, --verbose", ""}};
std::string error_of(const std::vector<std::string>& args) {
  const auto parsed = Arguments::parse(args, options);
  return parsed ? "" : parsed.error().message;
}
}  // namespace

TEST_CASE("lowlevel: letters may stand together and carry their value", "[cli]") {
  const auto parsed = Arguments::parse({"-Qlonodes", "-VV", "word"}, options);
  REQUIRE(parsed);
  CHECK(parsed->has("query"));
  CHECK(parsed->has("local"));
  CHECK(parsed->value("scope") == "nodes");
  CHECK(parsed->count("verbose") == 2);
  CHECK(parsed->words() == std::vector<std::string>{"word"});
}

TEST_CASE("lowlevel: long options take their value after a sign or as the next word, and may be shortened", "[cli]") {
  CHECK(Arguments::parse({"--scope=a=b"}, options)->value("scope") == "a=b");
  CHECK(Arguments::parse({"--scope", "-x"}, options)->value("scope") == "-x");
  CHECK(Arguments::parse({"--sco", "x"}, options)->value("scope") == "x");
  CHECK(Arguments::parse({"--", "--scope"}, options)->words().front() == "--scope");
}

TEST_CASE("lowlevel: a wrong option is named, with the near one", "[cli]") {
  CHECK(error_of({"--scop3", "x"}) == "unknown option '--scop3' (did you mean '--scope'?)");
  CHECK(error_of({"--x"}) == "option '--x' is ambiguous: it matches --xpath and --xml-text");
  CHECK(error_of({"-Z"}) == "unknown option '-Z'");
  CHECK(error_of({"-o"}) == "-o needs a value: -o NAME");
  CHECK(error_of({"--query=1"}) == "--query takes no value");
}

TEST_CASE("lowlevel: an option with two different values is reported, unless it is repeatable", "[cli]") {
  CHECK(Arguments::parse({"-o", "a", "--scope=b", "-VV"}, options)->repeated() == std::vector<std::string>{"--scope"});
  CHECK(Arguments::parse({"-o", "a", "--scope=a"}, options)->repeated().empty());
  const std::vector repeatable{relevo::cli::repeatable_option("--rule ID", "")};
  CHECK(Arguments::parse({"--rule=a", "--rule=b"}, repeatable)->repeated().empty());
}

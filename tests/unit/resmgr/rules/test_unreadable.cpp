// What is told of rules that nobody can read.
#include <catch2/catch.hpp>

#include <fmt/format.h>

#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/unreadable.hpp"

using namespace relevo;
using namespace relevo::rules;

namespace {

using Sentences = std::vector<std::string>;

Sentences told(std::string_view rule) {
  const auto tree = xml::parse(rule);
  REQUIRE(tree);
  return texts_of(unreadable(xml::first_element(**tree), RuleIds(**tree)));
}

}  // namespace

TEST_CASE("rules: a rule that can be read gives no sentence, whatever it asks", "[rules]") {
  CHECK(told("<rule id='r'><expression id='e' attribute='a' operation='defined'/><rsc_expression id='c' class='ocf'/>"
             "<op_expression id='o' name='monitor' interval='10s'/><rule id='s'>"
             "<date_expression id='d' operation='in_range' start='2026-11-21' end='2026-11-22'/></rule></rule>").empty());
}

TEST_CASE("rules: every part that cannot be read is named with its path", "[rules]") {
  CHECK(
      told("<rule id='r'><date_expression id='d' operation='lt' end='soon'/><rule id='s'><op_expression id='o' "
           "name='start' interval='often'/></rule></rule>") ==
      Sentences{"/rule[@id='r']/date_expression[@id='d']: 'soon' is not a valid date; write it as 2026-11-21 or "
                "2026-11-21T12:30:00Z",
                "/rule[@id='r']/rule[@id='s']/op_expression[@id='o']: interval=\"often\" is not a duration such as 10s"});
}

TEST_CASE("rules: an id-ref that leads nowhere or back is told, another one is not", "[rules]") {
  const auto tree = xml::parse(
      "<c><rule id='a'><expression id='e' attribute='x' operation='not_defined'/></rule>"
      "<rule id-ref='a'/><rule id-ref='b'/><rule id='c'><rule id-ref='c'/></rule></c>");
  const RuleIds ids(**tree);
  std::vector<Sentences> all;
  for (const auto& rule : xml::first_element(**tree).children()) all.push_back(texts_of(unreadable(rule, ids)));
  CHECK(all[0].empty());
  CHECK(all[1].empty());
  REQUIRE(all[2].size() == 1);
  CHECK(all[2][0].find("no rule with the id 'b'") != std::string::npos);
  REQUIRE(all[3].size() == 1);
  CHECK(all[3][0].find("circular id-ref between rules") != std::string::npos);
}

// With every rule followed to the end of the chain, and each searched for in the whole document, this would take hours.
TEST_CASE("rules: thousands of rules that refer to each other in a chain are checked", "[rules]") {
  std::string text = "<c>";
  for (int i = 0; i < 4'000; ++i) text += fmt::format("<rule id='r{}'><rule id-ref='r{}'/></rule>", i, i + 1);
  const auto tree = xml::parse(text + "<rule id='r4000'/></c>");
  REQUIRE(tree);
  const RuleIds ids(**tree);
  std::size_t told = 0;
  for (const auto& rule : xml::first_element(**tree).children()) told += unreadable(rule, ids).size();
  CHECK(told == 0);
}

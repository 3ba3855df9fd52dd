// The parser of command-line rules refuses a rule that is too deep or too large.
#include <catch2/catch.hpp>

#include "resmgr/edit/rule_parser.hpp"

using namespace relevo;

namespace {

std::string rule_refusal(const std::vector<std::string>& expression) {
  const cib::Document document;
  edit::Draft draft(document);
  edit::EditResult change;
  edit::append_rule(draft, change, draft.section("constraints").append_child("rsc_location"), {"r", {}, expression});
  return change.errors.empty() ? "" : change.errors.front().text();
}

std::vector<std::string> chain_of(int conditions, bool alternates) {
  std::vector<std::string> words{"defined", "a"};
  for (int i = 1; i < conditions; ++i)
    words.insert(words.end(), {alternates && i % 2 == 0 ? "or" : "and", "defined", "a"});
  return words;
}

}  // namespace

TEST_CASE("rule: nesting and size are limited", "[verbs]") {
  const auto nested = [](std::size_t n) {
    return rule_refusal({std::string(n, '('), "defined", "a", std::string(n, ')')});
  };
  CHECK(nested(32).empty());
  CHECK_THAT(nested(30000), Catch::Contains("more than 32 levels"));
  CHECK(nested(30000).size() < 400);
  CHECK(rule_refusal(chain_of(33, true)).empty());
  CHECK_THAT(rule_refusal(chain_of(34, true)), Catch::Contains("more than 32 levels"));
  CHECK_THAT(rule_refusal(chain_of(20000, false)), Catch::Contains("more than 1000 expressions"));
}

TEST_CASE("rule: the limits also apply to a rule in one argument", "[verbs]") {
  CHECK_THAT(rule_refusal({"defined a and " + std::string(30000, '(')}), Catch::Contains("more than 32 levels"));
  CHECK_THAT(rule_refusal({"a eq " + std::string(edit::max_rule_bytes, 'x')}), Catch::Contains("1000000 bytes"));
}

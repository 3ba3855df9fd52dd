// Date expressions, and when their answer may change.
#include <catch2/catch.hpp>

#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/rules/date_expression.hpp"

using namespace relevo;
using namespace relevo::rules;

namespace {

constexpr const char* noon = "2026-11-21T12:30:15Z";  // a Saturday

std::int64_t at(std::string_view text) { return parse_date(text)->seconds; }

Result<Answer> answer(std::string_view expression, WallTime now = *parse_date(noon), std::chrono::seconds utc_offset = {}) {
  const auto tree = xml::parse(expression);
  REQUIRE(tree);
  return evaluate_date(xml::first_element(**tree), utc_offset, now);
}

bool holds(std::string_view expression, std::chrono::seconds utc_offset = {}) {
  const auto found = answer(expression, *parse_date(noon), utc_offset);
  INFO(expression);
  REQUIRE(found);
  return found->holds;
}

std::optional<std::int64_t> changes_at(std::string_view expression, const char* now = noon) {
  const auto found = answer(expression, *parse_date(now));
  REQUIRE(found);
  return found->changes_at ? std::optional(found->changes_at->seconds) : std::nullopt;
}

std::string spec(std::string_view fields) {
  return fmt::format("<date_expression id='d' operation='date_spec'><date_spec id='s' {}/></date_expression>", fields);
}

}  // namespace

TEST_CASE("rules: date bounds, and the second at which they are crossed", "[rules]") {
  const auto lt = "<date_expression id='d' operation='lt' end='2026-11-21T12:30:25Z'/>";
  CHECK(holds(lt));
  CHECK(changes_at(lt) == at("2026-11-21T12:30:25Z"));
  CHECK_FALSE(changes_at(lt, "2026-11-21T12:30:25Z"));
  const auto gt = "<date_expression id='d' operation='gt' start='2026-11-22'/>";
  CHECK_FALSE(holds(gt));
  CHECK(changes_at(gt) == at("2026-11-22") + 1);
  const auto range = "<date_expression id='d' operation='in_range' start='2026-11-21' end='2026-11-22'/>";
  CHECK(holds(range));
  CHECK(changes_at(range) == at("2026-11-22") + 1);
  CHECK(changes_at(range, "2026-11-20") == at("2026-11-21"));
  CHECK_FALSE(changes_at(range, "2026-11-23"));
}

TEST_CASE("rules: the answer is another one exactly at the second that was named", "[rules]") {
  for (const auto* expression : {"<date_expression id='d' operation='lt' end='2026-11-21T12:30:25Z'/>",
                                 "<date_expression id='d' operation='gt' start='2026-11-21T12:30:25Z'/>",
                                 "<date_expression id='d' operation='in_range' start='2026-11-21' end='2026-11-21T12:30:25Z'/>"}) {
    const auto before = answer(expression);
    REQUIRE(before->changes_at);
    CHECK(answer(expression, {before->changes_at->seconds - 1})->holds == before->holds);
    CHECK(answer(expression, *before->changes_at)->holds != before->holds);
  }
}

TEST_CASE("rules: a range may end by a duration", "[rules]") {
  const auto range = "<date_expression id='d' operation='in_range' start='2026-11-21T12:00:00Z'><duration id='u' hours='1'/></date_expression>";
  CHECK(holds(range));
  CHECK(changes_at(range) == at("2026-11-21T13:00:01Z"));
}

TEST_CASE("rules: a date_spec looks at calendar fields and changes at the next boundary", "[rules]") {
  CHECK(holds(spec("hours='9-16' weekdays='6-7'")));
  CHECK_FALSE(holds(spec("hours='9-16' weekdays='1-5'")));
  CHECK(holds(spec("years='2026-' months='11' monthdays='20-22'")));
  CHECK(changes_at(spec("hours='9-16'")) == at("2026-11-21T13:00:00Z"));
  CHECK(changes_at(spec("weekdays='6'")) == at("2026-11-22"));
  CHECK(changes_at(spec("minutes='30'")) == at("2026-11-21T12:31:00Z"));
  CHECK(holds(spec("hours='20'"), std::chrono::hours(8)));
}

TEST_CASE("rules: the moon is new at 0 and full at 4", "[rules]") {
  const auto phase = [](std::string_view day) {
    for (int moon = 0; moon < 8; ++moon) {
      if (answer(spec(fmt::format("moon='{}'", moon)), *parse_date(day))->holds) return moon;
    }
    return -1;
  };
  CHECK(phase("2026-05-31") == 4);  // a full moon, by the almanac
  CHECK(phase("2026-06-15") == 0);  // and a new one
  CHECK(phase("2025-01-29") == 0);
  CHECK(phase("2025-10-07") == 4);
}

// Limits on patterns, rules and nesting: new violations are refused, and stored ones can be corrected.
#include "resmgr/cib/limits.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;
using namespace relevo::cib;

namespace {

std::string limit_error(const Document& document, const std::vector<Operation>& operations) {
  const auto checked = check_limits(document, sample::change(operations));
  CHECK(checked.has_value() == apply_within_limits(document, sample::change(operations)).has_value());
  return checked ? "" : checked.error().message;
}

Operation pattern_location(const std::string& id, const std::string& pattern) {
  return {Verb::create, "constraints",
          fmt::format(R"(<rsc_location id="{}" rsc-pattern="{}" node="n1" score="5"/>)", id, pattern)};
}

Operation rule_location(const std::string& id, const std::string& content) {
  return {Verb::create, "constraints",
          fmt::format(R"(<rsc_location id="{0}" rsc="VIP"><rule id="{0}-rule" score="5">{1}</rule></rsc_location>)", id,
                      content)};
}

std::string defined_expression(const std::string& id) {
  return fmt::format(R"(<expression id="{}" attribute="a" operation="defined"/>)", id);
}

/// The innermost rule has the id `<prefix>0`.
std::string nested_rules(const std::string& prefix, int levels) {
  auto text = defined_expression(prefix + "-expr");
  for (int i = 0; i < levels; ++i) text = fmt::format(R"(<rule id="{}{}" score="0">{}</rule>)", prefix, i, text);
  return text;
}

}  // namespace

TEST_CASE("limits: an invalid pattern is refused in constraints and fencing levels", "[cib]") {
  const auto start = sample::document();
  CHECK(limit_error(start, {pattern_location("a", "!^web-(.*)")}).empty());
  CHECK(limit_error(start, {pattern_location("a", "web[")}) ==
        "the rsc-pattern of 'a' is not a valid regular expression: a closing ']' is missing");
  CHECK_THAT(limit_error(start, {{Verb::create, "fencing-topology",
                                  R"(<fencing-level id="l" index="1" devices="d" target-pattern="(a*)\1"/>)"}}),
             Catch::Contains("target-pattern of 'l'"));
  const auto stored = sample::after(start, {pattern_location("a", "web")});
  CHECK_FALSE(
      limit_error(stored, {{Verb::modify, "constraints", R"(<rsc_location id="a" rsc-pattern="*"/>)"}}).empty());
}

TEST_CASE("limits: rules may not nest too deeply, also by a series of changes", "[cib]") {
  const auto start = sample::document();
  CHECK(limit_error(start, {rule_location("a", nested_rules("r", 31))}).empty());
  CHECK_THAT(limit_error(start, {rule_location("a", nested_rules("r", 32))}), Catch::Contains("32 levels"));
  const auto stored = sample::after(start, {rule_location("a", nested_rules("r", 20))});
  CHECK_THAT(limit_error(stored, {{Verb::create, "//rule[@id='r0']", nested_rules("s", 20)}}),
             Catch::Contains("32 levels"));
}

TEST_CASE("limits: references may not form a cycle, name another element, or multiply a rule", "[cib]") {
  const auto start = sample::document();
  CHECK_THAT(limit_error(start, {rule_location("a", R"(<rule id-ref="b-rule"/>)"),
                                 rule_location("b", R"(<rule id-ref="a-rule"/>)")}),
             Catch::Contains("includes itself"));
  CHECK_THAT(limit_error(start, {rule_location("a", R"(<rule id-ref="a"/>)")}),
             Catch::Contains("does not refer to a rule"));
  std::vector<Operation> doubling{rule_location("l0", defined_expression("e"))};
  for (int i = 1; i < 30; ++i) {
    doubling.push_back(rule_location(fmt::format("l{}", i),
                                     fmt::format(R"(<rule id-ref="l{0}-rule"/><rule id-ref="l{0}-rule"/>)", i - 1)));
    if (i == 3) CHECK(limit_error(start, doubling).empty());
  }
  CHECK_THAT(limit_error(start, doubling), Catch::Contains("more than 1000 expressions"));
}

TEST_CASE("limits: a status element cannot collect more attributes than the parser reads", "[cib]") {
  const auto ticket = [](char prefix) {
    std::string attributes;
    for (int i = 0; i < 200; ++i) attributes += fmt::format(R"( {}{}="1")", prefix, i);
    return Operation{Verb::modify, "status",
                     fmt::format(R"(<status><tickets><ticket_state id="t"{}/></tickets></status>)", attributes)};
  };
  const auto stored = sample::after(sample::document(), {ticket('a')});
  CHECK_THAT(limit_error(stored, {ticket('b')}), Catch::Contains("more than 256 attributes"));
}

TEST_CASE("limits: a stored CIB that exceeds the limits opens and accepts corrections", "[cib]") {
  // apply() is what replicas run. It must accept what earlier releases accept.
  const auto written = sample::after(sample::document(), {pattern_location("a", std::string(20000, '(')),
                                                          pattern_location("b", "web["),
                                                          rule_location("c", nested_rules("r", 50)),
                                                          {Verb::create, "//rule[@id='r0']", nested_rules("s", 50)}});
  const auto stored = sample::document(written.disk_text());
  CHECK(limit_violations(stored).size() == 3);
  CHECK(limit_error(stored, {{Verb::remove, "//rsc_location[@id='a']", ""}}).empty());
  CHECK(limit_error(stored, {{Verb::remove, "//rsc_location[@id='c']", ""}}).empty());
  CHECK(limit_error(stored, {{Verb::modify, "constraints", R"(<rsc_location id="b" rsc-pattern="web"/>)"}}).empty());
  CHECK(limit_error(stored, {pattern_location("d", "db.*")}).empty());
  CHECK_FALSE(limit_error(stored, {pattern_location("d", "web[")}).empty());
}

TEST_CASE("limits: a pattern that cannot be checked is not passed on", "[cib]") {
  const auto start = sample::document();
  CHECK_FALSE(check_limits(
      start, sample::change({{Verb::modify, "constraints", R"(<rsc_location id="in-flight" rsc-pattern="*"/>)"}})));
  CHECK(check_limits(start,
                     sample::change({{Verb::modify, "constraints", R"(<rsc_location id="in-flight" score="1"/>)"}})));
}

// Tests for the precedence, the references and the conditional values of attribute sets.
#include <catch2/catch.hpp>

#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::rules {

TEST_CASE("The possible values of an attribute end with the first one that has no rule") {
  pugi::xml_document document;
  REQUIRE(document.load_string(R"(<node>
      <set score="1"><rule/><nvpair name="a" value="hidden"/></set>
      <set score="INFINITY"><rule/><nvpair name="a" value="conditional"/></set>
      <set score="3"><nvpair name="a" value="#default"/></set>
      <set score="2"><nvpair name="a" value="plain"/></set></node>)"));
  const auto node = document.first_child();
  AttributeReader reader(node);
  const auto values = reader.possible_values({node}, "set", "a");
  REQUIRE(values.size() == 2);
  CHECK((values[0].value == "conditional" && values[0].is_conditional));
  CHECK((values[1].value == "plain" && !values[1].is_conditional));
  CHECK(reader.unconditional_value({node}, "set", "a") == "plain");
  CHECK(reader.preferred_value({node}, "set", "a") == "conditional");
}

TEST_CASE("A reference gives the same result before and after the reader has built its index") {
  pugi::xml_document document;
  REQUIRE(document.load_string(R"(<top><set id="s" score="5"><nvpair name="a" value="shared"/></set>
      <node><set id-ref="s"/><set id-ref="missing"/><set><nvpair name="a" value="own"/></set></node></top>)"));
  const auto node = document.first_child().child("node");
  AttributeReader reader(node);
  for (int round = 0; round < 10; ++round) CHECK(reader.unconditional_value({node}, "set", "a") == "shared");
  CHECK(own_sets(node, "set") == std::vector{node.last_child()});
}

}  // namespace relevo::rules

// Tests the values and the changes that libcmap reports.
#include <catch2/catch.hpp>

#include "membership/corosync/key_map.hpp"

using namespace relevo;
using namespace relevo::corosync;

TEST_CASE("a cmap value has the size of its type, and a number that does not fit stays a string") {
  const auto keys = parse_key_map(R"({"a": {"type": "u8", "value": "7"}, "b": {"type": "u8", "value": "300"}})");
  CHECK(keys == KeyMap{{"a", {ValueType::u8, {7}}}, {"b", {ValueType::str, {'3', '0', '0', 0}}}});
  CHECK_FALSE(parse_key_map(R"({"a": 7})"));
}

TEST_CASE("the changes of a cmap name each added, modified and removed key") {
  const Value low{ValueType::u8, {0}}, high{ValueType::u8, {1}};
  CHECK(changes_between({{"gone", low}, {"raised", low}, {"same", low}},
                        {{"new", high}, {"raised", high}, {"same", low}}) ==
        std::vector<KeyChange>{{"new", std::nullopt, high}, {"raised", low, high}, {"gone", low, std::nullopt}});
}

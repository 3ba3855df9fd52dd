// Tests for the validation of a new fence device's parameters: required, deprecated and pcmk_* parameters.
#include <catch2/catch.hpp>

#include "resmgr/edit/parameters.hpp"

using namespace relevo::edit;

namespace {

constexpr const char* metadata = R"(<resource-agent name="fence_x"><parameters>
<parameter name="ip" required="1" obsoletes="ipaddr"><content type="string"/></parameter>
<parameter name="ipaddr" required="1" deprecated="1"><content type="string"/></parameter>
</parameters></resource-agent>)";

EditResult checked(const Pairs& parameters) {
  const auto facts = parse_metadata(metadata);
  REQUIRE(facts);
  const relevo::cib::Document document;
  EditResult change;
  check_parameters({document}, "x", {"stonith", "", "fence_x"}, *facts, parameters, true, change);
  return change;
}

std::vector<std::string> refusals_for(const Pairs& parameters) { return relevo::texts_of(checked(parameters).errors); }

}  // namespace

TEST_CASE("parameters: a required parameter can be given by its current or its deprecated name", "[verbs]") {
  CHECK(refusals_for({{"ip", "10.0.0.1"}}).empty());
  CHECK(refusals_for({{"ipaddr", "10.0.0.1"}}).empty());
  CHECK(refusals_for({}) == std::vector<std::string>{"the agent requires the parameter 'ip', use --force to override"});
}

TEST_CASE("parameters: an unknown pcmk_* parameter is refused, and an unusable value gets a warning", "[verbs]") {
  const auto is_accepted = [](const char* name, const char* value) {
    const auto change = checked({{"ip", "10.0.0.1"}, {name, value}});
    CHECK(change.errors.empty());
    return change.warnings.empty();
  };
  CHECK(is_accepted("pcmk_host_map", R"(n1=1;n2:db\ 3)"));
  CHECK(is_accepted("pcmk_delay_base", "n1:1s;n2:5"));
  CHECK(is_accepted("pcmk_delay_base", "5s"));
  CHECK(is_accepted("pcmk_action_limit", "-1"));
  CHECK(is_accepted("pcmk_host_check", "none"));
  CHECK_FALSE(refusals_for({{"ip", "10.0.0.1"}, {"pcmk_host_lsit", "n1"}}).empty());
  CHECK_FALSE(is_accepted("pcmk_host_map", "n1:db 3"));
  CHECK_FALSE(is_accepted("pcmk_delay_base", "n1:soon"));
  CHECK_FALSE(is_accepted("pcmk_reboot_timeout", "long"));
  CHECK_FALSE(is_accepted("pcmk_host_check", "static"));
}

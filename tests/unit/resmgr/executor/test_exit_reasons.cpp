// Tests for typed exit reasons: the encoded line of the built-in agents, and the recognition of a missing link.
#include <catch2/catch.hpp>

#include "common/base/link_exit_reasons.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/agent.hpp"
#include "common/message/codes/executor.hpp"
#include "common/message/codes/net.hpp"
#include "resmgr/executor/agent_output.hpp"
#include "resmgr/executor/environment.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;

namespace {

std::string plain_reason_line(const UserMessage& reason) { return fmt::format("{}{}\n", exit_reason_prefix, reason); }
std::string encoded_reason_line(std::string_view json) { return fmt::format("{}{}\n", encoded_reason_prefix, json); }
std::string both_reason_lines(const UserMessage& reason) {
  return plain_reason_line(reason) + encoded_reason_line(encode_message(reason));
}

}  // namespace

TEST_CASE("exit reasons: the executor asks for the encoded line and decodes it", "[executor]") {
  const auto environment = agent_environment(executor::testing::operation("vip", "start"), {});
  CHECK(environment.at("RELEVO_ENCODED_REASON_PREFIX") == encoded_reason_prefix);
  const auto reason = msg::agent::address_unreachable(msg::agent::link_down("eth0"), "10.0.0.1");
  CHECK(exit_reason_in(both_reason_lines(reason)) == reason);
}

TEST_CASE("exit reasons: an encoded line that does not match the plain line is ignored", "[executor]") {
  const auto reason = msg::agent::link_down("eth0");
  for (const auto* json :
       {"", "[", R"(["agent.unknown_code","eth0"])", R"(["agent.link_down"])", R"(["agent.link_down","eth1"])"})
    CHECK(exit_reason_in(plain_reason_line(reason) + encoded_reason_line(json)) == verbatim(reason.text()));
  CHECK(exit_reason_in(encoded_reason_line(encode_message(reason))).empty());
  CHECK(exit_reason_in(both_reason_lines(reason) + "ocf-exit-reason:later\n") == verbatim("later"));
}

TEST_CASE("exit reasons: a typed reason cannot bring control characters or long text into the CIB", "[executor]") {
  CHECK(exit_reason_in(both_reason_lines(msg::agent::invalid_ip("a\x01"))) ==
        verbatim(msg::agent::invalid_ip("a?").text()));
  CHECK(exit_reason_in(both_reason_lines(msg::agent::invalid_ip(std::string(600, 'x')))).text().size() == 512);
}

TEST_CASE("exit reasons: the executor's own reason keeps its code and has the same limits", "[executor]") {
  const auto operation = executor::testing::operation("web", "start");
  ChildDone done;
  done.exit_code = model::ocf_error;
  done.exit_reason = msg::executor::unit_not_installed("web.service");
  CHECK(outcome_of(done, operation).reason == done.exit_reason);
  done.exit_reason = verbatim("first\x01 \nsecond");
  CHECK(outcome_of(done, operation).reason == verbatim("first?"));
}

TEST_CASE("exit reasons: the encoded line is not logged", "[executor]") {
  const auto reason = msg::agent::link_down("eth0");
  const auto notes = AgentOutputFilter().filter("vip", "start", false, both_reason_lines(reason));
  REQUIRE(notes.size() == 1);
  CHECK(notes[0].message == msg::executor::agent_output("vip", "start", reason.text()));
}

TEST_CASE("exit reasons: a missing link is recognized by its code, and by its text in the CIB", "[executor]") {
  const std::vector<std::pair<UserMessage, std::string>> cases{
      {msg::agent::link_down("eth0"), "eth0"},
      {msg::agent::address_unreachable(msg::agent::link_down("eth0"), "10.0.0.1"), "eth0"},
      {msg::agent::address_unusable("10.0.0.1", msg::agent::link_down("eth0")), "eth0"},
      {msg::net::interface_missing("vlan7"), "vlan7"},
      {msg::net::no_network_on_interface("eth0", "10.0.0.1"), "10.0.0.1"},
      {msg::net::no_network("10.0.0.1"), "10.0.0.1"}};
  for (const auto& [reason, missing] : cases) {
    INFO(reason.text());
    CHECK(missing_link(reason) == missing);
    CHECK(missing_link(verbatim(exit_reason_text(reason))) == missing);
    CHECK(missing_link(verbatim(frozen_link_reason(reason).value_or(""))) == missing);
  }
  CHECK_FALSE(missing_link(msg::agent::address_in_use("eth0", "10.0.0.1")));
  CHECK_FALSE(missing_link(UserMessage()));
}

TEST_CASE("exit reasons: a missing link is recognized in the wording of earlier releases", "[executor]") {
  CHECK(missing_link(verbatim("the link of eth0 is down, 10.0.0.1 cannot be reached")) == "eth0");
  CHECK(missing_link(verbatim("interface vlan7 does not exist")) == "vlan7");
  CHECK(missing_link(verbatim("eth0 has no network that contains 10.0.0.1: give cidr_netmask")) == "10.0.0.1");
  CHECK_FALSE(missing_link(verbatim("another host on eth0 has 10.0.0.1")));
  CHECK_FALSE(missing_link(verbatim("the link of eth0")));
}

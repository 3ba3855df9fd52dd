// The environment files for agents: their syntax, their order, and what they may override.
#include <catch2/catch.hpp>

#include "resmgr/model/agent_variables.hpp"

using relevo::model::AgentVariables;
using relevo::model::Environment;

namespace {

AgentVariables parsed_variables(std::string_view text) {
  AgentVariables variables;
  relevo::model::parse_agent_variables(text, "file", variables);
  return variables;
}

}  // namespace

TEST_CASE("agent variables: quotes, comments and export work as in a shell", "[executor]") {
  const auto variables = parsed_variables(
      "# A=1\n\nA=plain\r\n export B=\"two words\" # why\nC='$x \\n'\nD=a#b\nE=\"a\\\"b\\n\"\nF=one\\\ntwo\nG=\nexport "
      "G\n"
      "H=\"x\ny\"\nI=a b  ");
  CHECK(variables.values == Environment{{"A", "plain"},
                                        {"B", "two words"},
                                        {"C", "$x \\n"},
                                        {"D", "a#b"},
                                        {"E", "a\"b\\n"},
                                        {"F", "onetwo"},
                                        {"G", ""},
                                        {"H", "x\ny"},
                                        {"I", "a b"}});
  CHECK(variables.warnings.empty());
}

TEST_CASE("agent variables: a bad line is reported without its content, and later lines still count", "[executor]") {
  const auto variables = parsed_variables("A='1\n2'\nulimit -c 0\nB=\"secret\nC=3\n");
  CHECK(variables.values == Environment{{"A", "1\n2"}, {"C", "3"}});
  REQUIRE(variables.warnings.size() == 2);
  CHECK(variables.warnings[0].text().starts_with("file: line 3 is ignored"));
  CHECK(variables.warnings[1].text().starts_with("file: line 4 is ignored"));
  CHECK(variables.warnings[1].text().find("secret") == std::string::npos);
}

TEST_CASE("agent variables: Relevo's file overrides Pacemaker's files", "[executor]") {
  const auto variables =
      relevo::model::read_agent_variables("/root", [](const std::string& path) -> relevo::Result<std::string> {
        if (path == "/root/etc/default/pacemaker") return "A=1\nB=1\n";
        if (path == "/root/etc/relevo/agents.env") return "B=2\n";
        return relevo::fail(relevo::ErrorKind::not_found, relevo::verbatim("missing"));
      });
  CHECK(variables.values == Environment{{"A", "1"}, {"B", "2"}});
  CHECK(variables.warnings.empty());
}

TEST_CASE("agent variables: the files cannot change a parameter or hide the cluster's tools", "[executor]") {
  Environment environment{{"OCF_RESKEY_ip", "10.0.0.1"}, {"PATH", "/bin"}, {"HA_debug", "0"}};
  relevo::model::add_agent_variables(
      environment, {{"OCF_RESKEY_ip", "other"}, {"PATH", "/opt:$PATH"}, {"HA_debug", "1"}, {"https_proxy", "p"}},
      "/tools");
  CHECK(environment ==
        Environment{
            {"OCF_RESKEY_ip", "10.0.0.1"}, {"PATH", "/tools:/opt:/bin"}, {"HA_debug", "1"}, {"https_proxy", "p"}});
}

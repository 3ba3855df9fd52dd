// How the executor learns whether an agent can reload, and how it calls such an agent.
#include <catch2/catch.hpp>

#include <fmt/format.h>

#include "resmgr/executor/reload_support.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;
using namespace relevo::executor::testing;
using namespace std::chrono_literals;

namespace {

std::string reload_metadata(std::string_view version, std::string_view action) {
  return fmt::format(R"(<?xml version="1.0"?><!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
    <resource-agent name="a" version="9.9"><version> {} </version><parameters><parameter name="path" unique="1"/>
    <parameter name="level" unique="0" reloadable="1"/><parameter name="user"/></parameters>
    <actions><action name="start"/><action name="{}"/></actions></resource-agent>)",
                     version, action);
}

/// Ends the newest run of an agent whose file has this version.
std::string end_agent(Script& script, int rc, const std::string& version, const std::string& output = {}) {
  ChildDone done;
  done.token = script.spawned.back().token;
  done.exit_code = rc;
  done.agent_version = version;
  done.out = output;
  return script.feed(done);
}

}  // namespace

TEST_CASE("the OCF version of an agent decides how it reloads") {
  const auto read = [](std::string_view version, std::string_view action) {
    const auto support = read_reload_support(reload_metadata(version, action)).value();
    return support.action + ":" + support.restart_parameters;
  };
  CHECK(read("1.1", "reload-agent") == "reload-agent: path user ");
  CHECK(read("1.0", "reload") == "reload: path ");
  CHECK(read("1.1", "reload") == ":");
  CHECK(read("1.0", "reload-agent") == ":");
  CHECK_FALSE(read_reload_support("usage: agent start|stop"));
}

TEST_CASE("the metadata is read after the first probe, and again only when the agent has changed") {
  Script script;
  script.execute(operation("a", "monitor"));
  CHECK(end_agent(script, 7, "old") == "run a meta-data");
  CHECK(end_agent(script, 0, "old", reload_metadata("1.0", "reload")) == "a monitor rc=7 status=0");
  script.execute(operation("a", "start"));
  CHECK(end_agent(script, 0, "old") == "a start rc=0 status=0");
  CHECK(script.results.back().operation.meta.at(restart_parameters_attribute) == " path ");

  CHECK(script.execute(operation("a", "reload-agent")) == "run a reload");
  CHECK(end_agent(script, 0, "new") == "run a meta-data");
  CHECK(end_agent(script, 0, "new", reload_metadata("1.1", "reload-agent")) == "run a reload-agent");
  CHECK(end_agent(script, 0, "new") == "a reload-agent rc=0 status=0");
}

TEST_CASE("an agent without metadata keeps its result, and is asked again only after a while") {
  Script script;
  script.execute(operation("a", "start"));
  CHECK(end_agent(script, 0, "1") == "run a meta-data");
  CHECK(end_agent(script, 3, "1") == "a start rc=0 status=0");
  CHECK_FALSE(script.results.back().operation.meta.contains(restart_parameters_attribute));
  script.execute(operation("b", "start"));
  CHECK(end_agent(script, 0, "1") == "b start rc=0 status=0");
  script.after(6min);
  script.execute(operation("c", "start"));
  CHECK(end_agent(script, 0, "1") == "run c meta-data");
}

TEST_CASE("an urgent stop does not wait for the metadata of its agent") {
  Script script;
  script.execute(operation("a", "start"));
  REQUIRE(end_agent(script, 0, "1") == "run a meta-data");
  CHECK(script.feed(Execute{operation("a", "stop"), true}) ==
        fmt::format("kill {}", script.spawned.back().token.value));
  CHECK_THAT(end_agent(script, -1, "1"), Catch::EndsWith("run a stop"));
  CHECK(script.core.actives().size() == 1);
}

TEST_CASE("a stop gets the parameters of the last successful reload") {
  Script script;
  for (const auto& [task, level, rc] :
       {std::tuple("start", "1", 0), {"reload-agent", "2", 0}, {"reload-agent", "3", 1}}) {
    auto op = operation("a", task);
    op.parameters["level"] = level;
    script.execute(op);
    script.done(rc);
  }
  script.execute(operation("a", "stop"));
  CHECK(script.spawned.back().environment.at("OCF_RESKEY_level") == "2");
}

TEST_CASE("a monitor with a long start delay is confirmed at once, and reports its first real result") {
  Script script;
  auto monitor = operation("a", "monitor", 24h);
  monitor.start_delay = 5h;
  CHECK(script.execute(monitor) == "a monitor rc=0 status=0");
  CHECK(script.after(4h).empty());
  CHECK(script.after(1h) == "run a monitor");
  CHECK(script.done(7) == "a monitor rc=7 status=0");
}

// Tests for the names of resource instances and for the table of agent classes.
#include <catch2/catch.hpp>

#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::model {

TEST_CASE("An instance name splits into the primitive's ID and the number, and formats to the same text") {
  CHECK(parse_instance_name("db:12") == InstanceName{"db", 12});
  CHECK(parse_instance_name("a:b:0") == InstanceName{"a:b", 0});
  CHECK(format_instance_name("db", 12) == "db:12");
  CHECK(format_instance_name("db", std::nullopt) == "db");
}

TEST_CASE("A name that does not end in a colon and a number is an ID as a whole") {
  for (const auto* name : {"", "db", "db1", "db:", "db:x", "db:1x", "db:-1", "db:+1", "db: 1", "db:4294967296"}) {
    INFO(name);
    CHECK(primitive_id(name) == name);
    CHECK_FALSE(has_instance_number(name));
  }
}

TEST_CASE("Each supported agent class is run in exactly one way") {
  for (const auto& row : agent_classes) {
    INFO(row.name);
    CHECK(agent_class(row.name).id == row.id);
    const int ways = (row.follows_ocf_api ? 1 : 0) + (row.is_fence_agent ? 1 : 0) + (row.is_system_service ? 1 : 0);
    CHECK(ways == (row.is_supported ? 1 : 0));
    CHECK(row.is_system_service == (row.uses_systemd || row.uses_init_script));
  }
}

TEST_CASE("The class of an agent is the exact text before the first colon") {
  CHECK(class_of_agent("systemd:worker@a:b.service").id == AgentClass::systemd);
  CHECK(class_of_agent("stonith").id == AgentClass::unknown);
  CHECK(class_of_agent("OCF:heartbeat:Dummy").id == AgentClass::unknown);
}

}  // namespace relevo::model

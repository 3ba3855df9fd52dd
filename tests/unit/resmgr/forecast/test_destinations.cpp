// The numbers of anonymous instances differ between plans, and must not decide which instance is said to move.
#include <catch2/catch.hpp>

#include "resmgr/forecast/destinations.hpp"
#include "resmgr/forecast/inject.hpp"

namespace relevo::forecast {

TEST_CASE("destinations: the node that an anonymous instance leaves identifies it, and not its number") {
  constexpr LocalTime now{WallTime{1'800'000'000}, {}};
  auto document = cib::Document::parse(R"(<cib validate-with="pacemaker-3.9" have-quorum="1"><configuration>
    <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
    <resources><clone id="c"><primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/></clone></resources>
    <constraints><rsc_location id="ban" rsc="c" node="n3" score="-INFINITY"/></constraints></configuration></cib>)")
                      .value();
  for (const auto* node : {"n1", "n2", "n3"}) REQUIRE(inject_node_event(document, node, NodeEvent::up, now.at));
  document = predict(document, Conditions::of_file(now)).value().document;
  const auto cluster = scheduler::read_cluster_state(document, now.at);
  std::map<std::string, std::string> on_node;
  for (const auto& instance : cluster.instances) {
    const auto node = instance.active.empty() ? "" : cluster.nodes[cluster.histories[instance.active[0]].node].name;
    on_node[std::string(node)] = instance.name;
  }
  REQUIRE(on_node.size() == 3);
  using Targets = std::map<std::string, std::string>;
  CHECK(destinations(document, now, {{on_node["n1"], "n2", "n3", scheduler::Verdict::move}}) ==
        Targets{{on_node["n2"], "n3"}});
  CHECK(destinations(document, now, {{on_node["n1"], "", "n3", scheduler::Verdict::start}}) ==
        Targets{{on_node[""], "n3"}});
}

}  // namespace relevo::forecast

// Tests that the settings of a single resource agree with the scheduler's tables.
#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::scheduler {
namespace {

constexpr LocalTime evaluation_time{{1766000100}, std::chrono::hours(2)};  // 21:35 in local time

/// Returns a configuration in which the element `place` has a set with the rule and the pair.
cib::Document with_ruled_set(const std::string& place, const std::string& expression, const std::string& pair) {
  const auto set = [&](const char* here) {
    return place != here ? std::string()
                         : R"(<meta_attributes id="s"><rule id="r" score="0">)" + expression + "</rule>" +
                               R"(<nvpair id="s1" )" + pair + "/></meta_attributes>";
  };
  return cib::Document::parse(R"(<cib><configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources>)"
                              R"(<template id="t" class="ocf" provider="pacemaker" type="Stateful">)" +
                              set("template") + R"(</template><clone id="c">)" + set("clone") +
                              R"(<primitive id="p" template="t">)" + set("primitive") +
                              "</primitive></clone></resources><constraints/><rsc_defaults>" + set("defaults") +
                              "</rsc_defaults></configuration><status/></cib>")
      .value();
}

}  // namespace

TEST_CASE("An evaluated resource is disabled or promotable exactly if the scheduler says so") {
  const auto* place = GENERATE("template", "clone", "primitive", "defaults");
  const auto* expression =
      GENERATE(R"(<rsc_expression id="e" type="Dummy"/>)", R"(<rsc_expression id="e" type="Stateful"/>)",
               R"(<date_expression id="e" operation="lt" end="2001-01-01"/>)",
               R"(<date_expression id="e" operation="date_spec"><date_spec id="h" hours="21"/></date_expression>)",
               R"(<expression id="e" attribute="#uname" operation="eq" value="n1"/>)");
  const auto* pair = GENERATE(R"(name="target-role" value="Stopped")", R"(name="promotable" value="true")");
  CAPTURE(place, expression, pair);
  const auto document = with_ruled_set(place, expression, pair);
  const auto cluster = read_cluster_state(document, evaluation_time.at, evaluation_time.utc_offset);
  for (const auto index : cluster.resources.indexes()) {
    const auto& row = cluster.resources[index];
    const EvaluatedResource resource(row.element, evaluation_time);
    CHECK(resource.is_disabled() == (row.options.target_role == Role::stopped));
    CHECK(resource.is_promotable_clone() == (row.kind == ResourceKind::clone && row.clone.promotable));
  }
}

TEST_CASE("A parameter with a rule applies only on its node, but counts as possible") {
  const auto document = cib::Document::parse(R"(<cib><configuration><crm_config/>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources><group id="g">
      <instance_attributes id="a"><nvpair id="a1" name="ip" value="192.0.2.1"/></instance_attributes>
      <primitive id="p" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="b">
        <rule id="r" score="0"><expression id="e" attribute="#uname" operation="eq" value="n2"/></rule>
        <nvpair id="b1" name="ip" value="192.0.2.2"/></instance_attributes></primitive>
    </group></resources><constraints/></configuration><status/></cib>)")
                            .value();
  const auto primitive = xml::find(document.configuration(), "primitive");
  CHECK(parameter_on(document, primitive, "ip", "n1", evaluation_time) == "192.0.2.1");
  CHECK(parameter_on(document, primitive, "ip", "n2", evaluation_time) == "192.0.2.2");
  CHECK(parameter_on(document, primitive, "ip", "", evaluation_time) == "192.0.2.1");
  CHECK(possible_parameters(primitive, "ip") == std::vector<std::string>{"192.0.2.2", "192.0.2.1"});
}

}  // namespace relevo::scheduler

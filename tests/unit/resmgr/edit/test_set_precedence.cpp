// Tests that the commands see the same values in attribute sets as the scheduler.
#include <catch2/catch.hpp>

#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/edit/resource_settings.hpp"

namespace relevo::edit {
namespace {

cib::Document cib_with_competing_sets() {
  auto document = cib::Document::parse(R"(<cib><configuration><crm_config>
      <cluster_property_set id="low"><nvpair id="l" name="stonith-enabled" value="false"/></cluster_property_set>
      <cluster_property_set id="high" score="1"><nvpair id="h" name="stonith-enabled" value="true"/></cluster_property_set>
      </crm_config><nodes/><resources>
      <template id="t" class="stonith" type="fence_ipmilan">
        <meta_attributes id="tm"><nvpair id="tr" name="target-role" value="Stopped"/></meta_attributes></template>
      <primitive id="enabled" class="stonith" type="fence_ipmilan"/>
      <primitive id="inherits" template="t"/>
      <primitive id="scored" class="stonith" type="fence_ipmilan">
        <meta_attributes id="a"><nvpair id="ar" name="target-role" value="Started"/></meta_attributes>
        <meta_attributes id="b" score="1"><nvpair id="br" name="target-role" value="Stopped"/></meta_attributes>
      </primitive></resources><constraints/>
      <rsc_defaults><meta_attributes id="d"><rule id="r" score="0"><rsc_expression id="re" type="Dummy"/></rule>
        <nvpair id="dr" name="target-role" value="Stopped"/></meta_attributes></rsc_defaults></configuration><status/></cib>)");
  REQUIRE(document);
  return std::move(*document);
}

}  // namespace

TEST_CASE("The list of cluster properties has the value of the set with the higher score") {
  CHECK(properties(cib_with_competing_sets()).at("stonith-enabled") == "true");
}

TEST_CASE("A fence device is disabled by a set with a higher score or by its template, and not by a false rule") {
  const auto before = cib_with_competing_sets();
  const auto after = before.clone();
  REQUIRE(after.section("resources").remove_child(xml::find(after.configuration(), "primitive", "enabled")));
  EditResult change;
  warn_if_no_fence_device_remains(before, after, change);
  CHECK(change.warnings == std::vector{msg::resource_edit::last_fence_device()});
}

}  // namespace relevo::edit

// Tests that the commands see the same values in attribute sets as the scheduler.
#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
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
      <primitive id="inherits" template="t"/>
      <primitive id="scored" class="stonith" type="fence_ipmilan">
        <meta_attributes id="a"><nvpair id="ar" name="target-role" value="Started"/></meta_attributes>
        <meta_attributes id="b" score="1"><nvpair id="br" name="target-role" value="Stopped"/></meta_attributes>
      </primitive></resources><constraints/></configuration><status/></cib>)");
  REQUIRE(document);
  return std::move(*document);
}

}  // namespace

TEST_CASE("The list of cluster properties has the value of the set with the higher score") {
  CHECK(properties(cib_with_competing_sets()).at("stonith-enabled") == "true");
}

TEST_CASE("A fence device is disabled by a set with a higher score, or by its template") {
  const auto document = cib_with_competing_sets();
  for (const auto* id : {"scored", "inherits"})
    CHECK(cib::ResourceView(xml::find(document.configuration(), "primitive", id)).is_disabled());
}

}  // namespace relevo::edit

// Tests for what a resource takes from its template.
#include <catch2/catch.hpp>

#include "resmgr/cib/document.hpp"
#include "resmgr/cib/resource_view.hpp"

namespace relevo::cib {

TEST_CASE("a resource view resolves the template, and reads no meta attribute with a rule", "[cib]") {
  const auto document = Document::parse(R"(<cib epoch="1" num_updates="0" admin_epoch="0"><configuration>
    <crm_config/><nodes/><resources>
      <template id="t" class="stonith" type="fence_ipmilan"><instance_attributes id="ti">
        <nvpair id="t1" name="ip" value="192.0.2.1"/><nvpair id="t2" name="user" value="admin"/>
      </instance_attributes></template>
      <clone id="c">
        <meta_attributes id="cm"><nvpair id="c1" name="promotable" value="true"/>
          <nvpair id="c2" name="target-role" value="stopped"/></meta_attributes>
        <primitive id="p" template="t">
          <instance_attributes id="pi"><nvpair id="p1" name="ip" value="192.0.2.2"/></instance_attributes>
          <meta_attributes id="pm"><nvpair id="p2" name="requires" value="quorum"/></meta_attributes>
          <meta_attributes id="pr" score="1"><rule id="r" score="0"><rsc_expression id="re" type="Dummy"/></rule>
            <nvpair id="p3" name="requires" value="nothing"/></meta_attributes></primitive>
      </clone>
    </resources><constraints/>
    <rsc_defaults><meta_attributes id="d"><nvpair id="d1" name="priority" value="5"/></meta_attributes></rsc_defaults>
    </configuration><status/></cib>)")
                            .value();
  const ResourceView primitive(xml::find(document.root(), "primitive"));
  CHECK(primitive.is_fence_device());
  CHECK(primitive.type() == "fence_ipmilan");
  CHECK(primitive.parameter("ip") == "192.0.2.2");
  CHECK(primitive.parameter("user") == "admin");
  CHECK(primitive.own_meta("target-role").empty());
  CHECK(primitive.own_meta("priority").empty());
  CHECK(primitive.own_meta("requires") == "quorum");
  CHECK(ResourceView(pugi::xml_node()).own_meta("priority").empty());
}

}  // namespace relevo::cib

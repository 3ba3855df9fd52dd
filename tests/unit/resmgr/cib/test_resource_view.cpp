// Tests for what a resource takes from its template, its parents and the defaults.
#include <catch2/catch.hpp>

#include "resmgr/cib/document.hpp"
#include "resmgr/cib/resource_view.hpp"

namespace relevo::cib {

TEST_CASE("a resource view resolves the template, the parents and the defaults", "[cib]") {
  const auto document = Document::parse(R"(<cib epoch="1" num_updates="0" admin_epoch="0"><configuration>
    <crm_config/><nodes/><resources>
      <template id="t" class="stonith" type="fence_ipmilan"><instance_attributes id="ti">
        <nvpair id="t1" name="ip" value="192.0.2.1"/><nvpair id="t2" name="user" value="admin"/>
      </instance_attributes></template>
      <clone id="c">
        <meta_attributes id="cm"><nvpair id="c1" name="promotable" value="true"/>
          <nvpair id="c2" name="target-role" value="stopped"/></meta_attributes>
        <primitive id="p" template="t">
          <instance_attributes id="pi"><nvpair id="p1" name="ip" value="192.0.2.2"/></instance_attributes></primitive>
      </clone>
    </resources><constraints/>
    <rsc_defaults><meta_attributes id="d"><nvpair id="d1" name="priority" value="5"/></meta_attributes></rsc_defaults>
    </configuration><status/></cib>)")
                            .value();
  const ResourceView primitive(xml::find(document.root(), "primitive")), clone(xml::find(document.root(), "clone"));
  CHECK(primitive.is_fence_device());
  CHECK(primitive.type() == "fence_ipmilan");
  CHECK(primitive.parameter("ip") == "192.0.2.2");
  CHECK(primitive.parameter("user") == "admin");
  CHECK(primitive.is_disabled());
  CHECK(primitive.own_meta("target-role").empty());
  CHECK(primitive.meta("priority") == "5");
  CHECK(clone.is_promotable());
  CHECK_FALSE(primitive.is_promotable());
  CHECK(ResourceView(pugi::xml_node()).meta("priority").empty());
}

}  // namespace relevo::cib

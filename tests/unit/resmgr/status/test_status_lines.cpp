// Tests for the facts that the status lines carry: the filters --node and --resource, and the colors of the HTML
// output.
#include "resmgr/status/text.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;

namespace {

/// Returns the status of two nodes. The clone `web-clone` runs on both, and the resource `standby` on n2.
status::ClusterView two_running_nodes() {
  const auto primitive = [](const char* id) { return fmt::format(R"(<primitive id="{}" class="lsb" type="x"/>)", id); };
  const auto started = [](const char* id) {
    return fmt::format(
        R"(<lrm_resource id="{0}" class="lsb" type="x"><lrm_rsc_op id="{0}_last_0" operation_key="{0}_start_0"
             operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:u"/>
           </lrm_resource>)",
        id);
  };
  const auto node_state = [](int id, const std::string& resources) {
    return fmt::format(R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member" expected="member">
                            <lrm id="{0}"><lrm_resources>{1}</lrm_resources></lrm></node_state>)",
                       id, resources);
  };
  const auto resources = primitive("standby") + "<clone id=\"web-clone\">" + primitive("web") + "</clone>";
  const auto states = node_state(1, started("web")) + node_state(2, started("web") + started("standby"));
  const auto document = cib::sample::document(
      cib::sample::wrap(cib::sample::configuration(resources), "<status>" + states + "</status>"));
  return status::build(document, {}, {WallTime{1700000000}, std::chrono::seconds(0)}).value();
}

}  // namespace

TEST_CASE("view: --node reduces the node lists and drops the resources of other nodes", "[view]") {
  auto cluster = two_running_nodes();
  status::select_only(cluster, "n1", "");
  CHECK_THAT(status::render(cluster, {}),
             Catch::Contains("  * Online: [ n1 ]\n") && Catch::Contains("2 nodes configured"));
  CHECK(status::render_resources(cluster, true) == "  * Clone Set: web-clone [web]:\n    * Started: [ n1 ]\n");
}

TEST_CASE("view: --resource selects a clone by its own ID or by that of its primitive", "[view]") {
  auto cluster = two_running_nodes();
  status::select_only(cluster, "", GENERATE(as<std::string>(), "web", "web-clone"));
  CHECK(status::render_resources(cluster, true) == "  * Clone Set: web-clone [web]:\n    * Started: [ n1 n2 ]\n");
}

TEST_CASE("view: the color of an HTML line does not depend on names or on the wording of a warning", "[view]") {
  auto cluster = two_running_nodes();
  cluster.warnings = {verbatim("something failed")};
  const auto html = status::render_html(cluster, {}, 0);
  CHECK_THAT(html, Catch::Contains("<h2>Node List</h2>\n<ul>\n<li class=\"good\">Online: [ n1 n2 ]</li>\n</ul>\n"));
  CHECK_THAT(html, Catch::Contains("<li class=\"good\">standby"));
  CHECK_THAT(html, Catch::Contains("<p class=\"odd\">Warning: something failed</p>"));
}

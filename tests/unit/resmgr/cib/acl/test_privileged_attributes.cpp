// Tests every way in which a change of the CIB can give a privileged attribute another value.
#include <catch2/catch.hpp>

#include <fmt/format.h>

#include "resmgr/cib/acl/privileged_attributes.hpp"

namespace relevo::cib::acl {
namespace {

constexpr std::string_view base_cib = R"(<cib><configuration>
  <crm_config><cluster_property_set id="options"><!--property--></cluster_property_set></crm_config>
  <nodes><node id="1" uname="n1"><instance_attributes id="n1-set"><!--node--></instance_attributes></node></nodes>
  <resources>
    <template id="plain" class="systemd" type="web"><!--template--></template>
    <template id="guarded" class="systemd" type="web">
      <meta_attributes id="guarded-set"><nvpair id="guarded-units" name="relevo-units" value="a"/></meta_attributes>
    </template>
    <primitive id="web" template="plain"><meta_attributes id="web-set"><!--meta--></meta_attributes><!--web--></primitive>
    <clone id="copies"><!--clone--><group id="site"><!--group-->
      <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"><!--ip--></primitive>
      <primitive id="check" class="ocf" provider="relevo" type="healthcheck"><!--check--></primitive>
      <primitive id="tracker" class="ocf" provider="relevo" type="tracker"><!--tracker--></primitive>
    </group></clone>
    <group id="service">
      <meta_attributes id="service-set"><nvpair id="mark" name="relevo-service" value="db"/></meta_attributes>
      <primitive id="db" class="systemd" type="db">
        <meta_attributes id="db-set"><rule id-ref="hours"/><nvpair id-ref="text" name="relevo-units"/><!--db--></meta_attributes>
        <meta_attributes id="db-other"><nvpair id="text" name="note" value="db.service"/></meta_attributes>
      </primitive><!--member-->
    </group>
    <primitive id="spare" class="lsb" type="spare"/>
  </resources>
  <constraints><rsc_location id="place" rsc="web">
    <rule id="hours"><rule id-ref="hours"/><expression id="rack" attribute="rack" operation="defined"/></rule>
  </rsc_location></constraints><!--defaults-->
</configuration><status><node_state id="1" uname="n1"/></status></cib>)";

using Replacements = std::vector<std::pair<std::string, std::string>>;

/// Returns the name that is reported after these replacements in the text of the CIB, or an empty string.
std::string reported_after(const Replacements& replacements) {
  std::string text(base_cib);
  for (const auto& [old, next] : replacements) {
    REQUIRE(text.find(old) != std::string::npos);
    text.replace(text.find(old), old.size(), next);
  }
  pugi::xml_document before, after;
  REQUIRE((before.load_buffer(base_cib.data(), base_cib.size()) && after.load_string(text.c_str())));
  const auto changed = changed_privileged_attribute(before.first_child(), after.first_child());
  return changed ? changed->name : "";
}

std::string reported_at(const std::string& place, const std::string& xml) {
  return reported_after({{fmt::format("<!--{}-->", place), xml}});
}

std::string pair_named(std::string_view name) { return fmt::format(R"(<nvpair id="new" name="{}" value="x"/>)", name); }

std::string set_with(std::string_view set, std::string_view name) {
  return fmt::format(R"(<{0} id="new-set">{1}</{0}>)", set, pair_named(name));
}

TEST_CASE("privileged attributes: each spelling of a name counts, and so does an unlisted name", "[acl]") {
  for (const std::string name : {"relevo-units", "relevo_units", "relevo-check_command", "relevo-units=a",
                                 "relevo-service", "relevo-trial-interval", "relevo-unlisted"})
    CHECK(reported_at("meta", pair_named(name)) == name);
  CHECK(reported_at("web", set_with("instance_attributes", "CRM_meta_relevo_units")) == "CRM_meta_relevo_units");
  for (const auto* name : {"target-role", "priority", "relevo-drain", "relevo-local-files", "via", "script-a"})
    CHECK(reported_at("meta", pair_named(name)).empty());
}

TEST_CASE("privileged attributes: a value counts wherever a resource can get it from", "[acl]") {
  const auto set = set_with("meta_attributes", "relevo-units");
  for (const auto* place : {"web", "template", "group", "clone"}) CHECK(reported_at(place, set) == "relevo-units");
  for (const auto* section : {"rsc_defaults", "op_defaults"})
    CHECK(reported_at("defaults", fmt::format("<{0}>{1}</{0}>", section, set)) == "relevo-units");
  for (const std::string& xml :
       {fmt::format(R"(<operations><op id="op" name="start">{}</op></operations>)", set),
        std::string(R"(<operations><op id="op" name="start" relevo-units="a"/></operations>)"),
        std::string(R"(<meta_attributes id-ref="guarded-set"/>)"),
        std::string(R"(<meta_attributes id="new-set"><nvpair id-ref="guarded-units"/></meta_attributes>)")})
    CHECK(reported_at("web", xml) == "relevo-units");
  CHECK(reported_after({{R"(template="plain")", R"(template="guarded")"}}) == "relevo-units");
}

TEST_CASE("privileged attributes: everything that selects an existing value counts", "[acl]") {
  const auto replacement = GENERATE(values<std::pair<std::string, std::string>>({
      {R"(<nvpair id-ref="text" name="relevo-units"/>)", ""},
      {R"(value="db.service")", R"(value="ssh.service")"},
      {"<!--meta-->", R"(<nvpair id="text" name="note" value="ssh.service"/>)"},
      {R"(<rule id-ref="hours"/><nvpair)", "<nvpair"},
      {R"(operation="defined")", R"(operation="not_defined")"},
      {R"(id="db-set")", R"(id="db-set" score="5")"},
      {R"(type="db")", R"(type="ssh")"},
  }));
  CHECK(reported_after({replacement}) == "relevo-units");
}

TEST_CASE("privileged attributes: a resource cannot move to a parent that has one", "[acl]") {
  const std::string spare = R"(<primitive id="spare" class="lsb" type="spare"/>)";
  CHECK(reported_after({{spare, ""}, {"<!--member-->", spare}}) == "relevo-service");
  CHECK(reported_after({{spare, ""}, {"<!--group-->", spare}}).empty());
}

TEST_CASE("privileged attributes: the effect of a parameter depends on its agent", "[acl]") {
  const auto parameter = [](const char* place, const char* name) {
    return reported_at(place, set_with("instance_attributes", name));
  };
  for (const auto* name : {"via", "via_endpoint", "via_unlisted"}) CHECK(parameter("ip", name) == name);
  for (const auto* name : {"relevo_check", "unlisted"}) CHECK(parameter("check", name) == name);
  for (const auto* name : {"script-a", "instance-a", "unlisted"}) CHECK(parameter("tracker", name) == name);
  CHECK(parameter("group", "script-a") == "script-a");
  CHECK((parameter("ip", "nic") + parameter("check", "port") + parameter("web", "via")).empty());
}

TEST_CASE("privileged attributes: properties and node attributes count", "[acl]") {
  CHECK(reported_at("property", pair_named("relevo-run-file")) == "relevo-run-file");
  CHECK(reported_at("node", pair_named("#node-unfenced")) == "#node-unfenced");
  CHECK(reported_after({{"<node_state ", R"(<node_state relevo-distrusted-devices="a" )"}}) ==
        "relevo-distrusted-devices");
  CHECK(
      (reported_at("property", pair_named("relevo-guard-time")) + reported_at("node", pair_named("standby"))).empty());
}

TEST_CASE("privileged attributes: their neighbors can change, and their objects can be deleted", "[acl]") {
  CHECK(reported_at("db", pair_named("target-role")).empty());
  CHECK(reported_at("member", R"(<primitive id="new" class="lsb" type="new"/>)").empty());
  CHECK(reported_after({{R"(<primitive id="db")", R"(<removed id="db")"}, {"</primitive><!--member-->", "</removed>"}})
            .empty());
}

}  // namespace
}  // namespace relevo::cib::acl

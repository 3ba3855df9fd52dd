// Tests that the readers and editors of the CIB use the scheduler's precedence of attribute sets.
#include <fmt/format.h>

#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

namespace relevo::cib {
namespace {

std::string requires_set(const char* id, int score, const char* value, const char* rule = "") {
  return fmt::format(
      R"(<meta_attributes id="{0}" score="{1}">{3}<nvpair id="{0}-r" name="requires" value="{2}"/></meta_attributes>)",
      id, score, value, rule);
}

/// Returns a CIB in which the primitive `db` has the sets `own`, and its template has the sets `of_template`.
Document database_with(const std::string& own, const std::string& of_template = "") {
  return sample::document(sample::wrap(sample::configuration(fmt::format(
      R"(<template id="t" class="systemd" type="db">{}</template><primitive id="db" template="t">{}</primitive>)",
      of_template, own))));
}

bool is_database_exempt(const Document& document) {
  const bool is_listed = resources_exempt_from_quorum(document, false).contains("db");
  CHECK(are_all_exempt_from_quorum(document, false) == is_listed);
  return is_listed;
}

}  // namespace

TEST_CASE("The set with the higher score decides whether a resource is exempt from quorum") {
  CHECK_FALSE(is_database_exempt(database_with(requires_set("a", 1, "nothing") + requires_set("b", 2, "fencing"))));
  CHECK(is_database_exempt(database_with(requires_set("a", 1, "fencing") + requires_set("b", 2, "nothing"))));
  CHECK_FALSE(is_database_exempt(database_with(requires_set("a", 1, "nothing"), requires_set("b", 2, "fencing"))));
}

TEST_CASE("Of two sets with the same score, the later one decides whether a resource is exempt from quorum") {
  CHECK_FALSE(is_database_exempt(database_with(requires_set("a", 0, "nothing") + requires_set("b", 0, "fencing"))));
}

TEST_CASE("A reference to a pair cancels an exemption from quorum, and the value #default does not") {
  const std::string reference = R"(<meta_attributes id="m"><nvpair id-ref="p" name="requires"/></meta_attributes>
      <instance_attributes id="i"><nvpair id="p" name="other" value="fencing"/></instance_attributes>)";
  CHECK_FALSE(is_database_exempt(database_with(reference, requires_set("b", 0, "nothing"))));
  CHECK(is_database_exempt(database_with(requires_set("a", 0, "#default"), requires_set("b", 0, "nothing"))));
}

TEST_CASE("A set with a rule and a higher score makes an exemption from quorum uncertain") {
  const auto* rule = R"(<rule id="r" score="0"><date_expression id="d" operation="gt" start="2020-01-01"/></rule>)";
  const auto document = database_with(requires_set("a", 1, "nothing") + requires_set("b", 2, "fencing", rule));
  CHECK_FALSE(are_all_exempt_from_quorum(document, false));
}

TEST_CASE("A cluster property can take its value from another pair") {
  const auto document = sample::document(sample::wrap(R"(<crm_config><cluster_property_set id="s">
      <nvpair id="off" name="maintenance-mode" value="false"/><nvpair id-ref="off" name="stonith-enabled"/>
      </cluster_property_set></crm_config><nodes/><resources/><constraints/>)"));
  CHECK(property(document, "stonith-enabled") == "false");
}

TEST_CASE("An edit reads and changes the pair that takes precedence") {
  const auto before = database_with(requires_set("a", 1, "quorum") + requires_set("b", 2, "fencing"));
  CHECK(edit::pair_value(edit::resource_pairs(before, "db", "meta_attributes"), "requires") == "fencing");
  const auto after = sample::after(before, edit::set_meta_attribute(before, "db", "requires", "nothing"));
  CHECK(xml::attribute_or(xml::find(after.configuration(), "nvpair", "b-r"), "value") == "nothing");
}

}  // namespace relevo::cib

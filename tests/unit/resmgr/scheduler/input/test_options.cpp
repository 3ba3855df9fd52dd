// Tests that the scheduler takes its defaults from the shared option tables. Setting an option to its default value
// must change nothing.
#include <catch2/catch.hpp>

#include <fmt/format.h>

#include "resmgr/cib/document.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace {

using namespace relevo::scheduler;
using relevo::model::ClusterOption;

std::string pair_of(std::string_view name, std::string_view value) {
  return fmt::format("<nvpair id='one' name='{}' value='{}'/>", name, value);
}

/// Returns a CIB with a promotable clone. `option` and `meta` are nvpairs for a cluster option and a meta attribute.
relevo::cib::Document promotable(const std::string& option, const std::string& meta) {
  auto document = relevo::cib::Document::parse(fmt::format(
      "<cib have-quorum='1'><configuration><crm_config><cluster_property_set "
      "id='o'>{}</cluster_property_set></crm_config>"
      "<nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes><resources><clone id='C'><meta_attributes "
      "id='m'>"
      "<nvpair id='m1' name='promotable' value='true'/><nvpair id='m2' name='globally-unique' value='true'/>{}"
      "</meta_attributes><primitive id='A' class='ocf' provider='heartbeat' type='Dummy'/></clone></resources>"
      "<constraints/></configuration><status/></cib>",
      option, meta));
  REQUIRE(document);
  return std::move(*document);
}

}  // namespace

TEST_CASE("options: setting a cluster option to its default has no effect, and another value is applied",
          "[scheduler]") {
  const ClusterOptions nothing = read_cluster_state(promotable("", ""), {}).options;
  for (const ClusterOption& option : relevo::model::cluster_options()) {
    INFO(option.name);
    const auto document = promotable(pair_of(option.name, option.default_value), "");
    const auto facts = read_cluster_state(document, {});
    CHECK(facts.notes.empty());
    const ClusterOptions& written = facts.options;
    CHECK(std::tie(written.fencing, written.symmetric, written.maintenance, written.stop_all, written.stop_orphans,
                   written.startup_probes, written.no_quorum, written.strategy, written.health) ==
          std::tie(nothing.fencing, nothing.symmetric, nothing.maintenance, nothing.stop_all, nothing.stop_orphans,
                   nothing.startup_probes, nothing.no_quorum, nothing.strategy, nothing.health));
  }
  const auto document = promotable(pair_of("no-quorum-policy", " Freeze"), "");
  CHECK(read_cluster_state(document, {}).options.no_quorum == QuorumPolicy::freeze);
}

TEST_CASE("options: every listed choice of a cluster option is accepted", "[scheduler]") {
  for (const ClusterOption& option : relevo::model::cluster_options())
    for (auto rest = option.choices; !rest.empty();) {
      const auto word = rest.substr(0, rest.find('|'));
      CHECK(read_cluster_state(promotable(pair_of(option.name, word), ""), {}).notes.empty());
      rest.remove_prefix(std::min(rest.size(), word.size() + 1));
    }
}

TEST_CASE("options: an invalid value is reported and replaced by the default", "[scheduler]") {
  const auto document = promotable(pair_of("stonith-enabled", "perhaps"), "");
  const auto facts = read_cluster_state(document, {});
  REQUIRE(facts.notes.size() == 1);
  CHECK(facts.notes[0].message.text().starts_with("'perhaps' is not a valid value for stonith-enabled. Use "));
  CHECK(facts.notes[0].message.text().ends_with("; the default 'true' is used instead"));
  CHECK(facts.options.fencing);
}

TEST_CASE("options: setting a meta attribute to its default has no effect", "[scheduler]") {
  const auto of_clone = [](const std::string& meta) {
    const auto document = promotable("", meta);
    const auto facts = read_cluster_state(document, {});
    CHECK(facts.notes.empty());
    auto clone = facts.resources[ResourceIndex(0)];
    clone.options.target_role.reset();  // target-role=Started allows promotion, like no target-role
    return std::pair(clone.options, clone.clone);
  };
  const auto nothing = of_clone("");
  CHECK(nothing.second.promoted_max == 1);
  for (const ClusterOption& attribute : relevo::model::meta_attributes()) {
    if (attribute.default_value.empty() || attribute.name == "promotable" || attribute.name == "globally-unique")
      continue;
    INFO(attribute.name);
    CHECK(of_clone(pair_of(attribute.name, attribute.default_value)) == nothing);
  }
}

// Tests for Draft, an editable copy of the CIB. Its operations must transform the original into the edited copy.
#include <catch2/catch.hpp>

#include "common/base/rng.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"

using namespace relevo;
using edit::Draft;

namespace {

cib::Document six_resources() {
  std::string resources;
  for (const char id : {'A', 'B', 'C', 'D', 'E', 'F'})
    resources += fmt::format(R"(<primitive id="{}" class="ocf" provider="pacemaker" type="Dummy"/>)", id);
  return std::move(*cib::Document::parse(fmt::format(
      R"(<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
<resources>{}</resources><constraints/></configuration><status/></cib>)",
      resources)));
}

/// Moves, wraps in a group, ungroups, modifies or removes a random resource.
void disturb(Draft& draft, Rng& random, int& next_id) {
  auto resources = draft.section("resources");
  std::vector<pugi::xml_node> all;
  for (auto node = xml::first_element(resources); node; node = xml::next_element(node)) all.push_back(node);
  if (all.empty()) return;
  auto chosen = all[random.below(all.size())];
  const bool is_group = std::string_view(chosen.name()) == "group";
  switch (random.below(4)) {
    case 0:
      resources.append_move(chosen);
      break;
    case 1:
      xml::set_attribute(chosen, "description", std::to_string(next_id++));
      break;
    case 2:
      resources.remove_child(chosen);
      break;
    default:
      if (is_group) {
        while (auto member = xml::first_element(chosen)) resources.insert_move_before(member, chosen);
        resources.remove_child(chosen);
      } else {
        auto group = resources.append_child("group");
        xml::set_attribute(group, "id", fmt::format("g{}", next_id++));
        group.append_move(chosen);
      }
  }
}

}  // namespace

TEST_CASE("draft: its operations transform the original into the edited copy", "[cli]") {
  Rng random(7);
  int next_id = 0;
  for (int round = 0; round < 300; ++round) {
    const auto original = six_resources();
    Draft draft(original);
    for (auto steps = random.below(5); steps > 0; --steps) disturb(draft, random, next_id);
    const auto applied = cib::apply(original, {draft.operations(), "", "", "", WallTime{0}});
    REQUIRE(applied);
    CHECK(xml::equal(applied->document.section("resources"), draft.document().section("resources")));
  }
}

TEST_CASE("draft: a concurrent change to another nvpair is preserved", "[cli]") {
  const auto original = std::move(*cib::Document::parse(
      R"(<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
<resources/><constraints/><rsc_defaults><meta_attributes id="d"><nvpair id="d-a" name="a" value="1"/>
<nvpair id="d-b" name="b" value="1"/></meta_attributes></rsc_defaults></configuration><status/></cib>)"));
  const auto change = [&](const char* id) {
    Draft draft(original);
    xml::set_attribute(xml::find(draft.section("rsc_defaults"), "nvpair", id), "value", "2");
    return draft.operations();
  };
  const auto one = cib::apply(original, {change("d-a"), "", "", "", WallTime{0}});
  REQUIRE(one);
  const auto both = cib::apply(one->document, {change("d-b"), "", "", "", WallTime{0}});
  REQUIRE(both);
  for (const auto* id : {"d-a", "d-b"})
    CHECK(xml::attribute_or(xml::find(both->document.section("rsc_defaults"), "nvpair", id), "value") == "2");
}

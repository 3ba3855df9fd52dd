// Which resources may run in a partition without quorum.
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;
using namespace relevo::cib;

namespace {

/// A two-node cluster without fencing, in which the group `g` has one meta attribute.
Document with_group_meta(const std::string& name, const std::string& value, const std::string& others = "") {
  auto document = sample::document(
      sample::wrap(sample::configuration("<group id=\"g\">" + sample::primitive + "</group>" + others)));
  document = sample::after(document, edit::set_cluster_property(document, "stonith-enabled", "false"));
  return sample::after(document, edit::set_meta_attribute(document, "g", name, value));
}

}  // namespace

TEST_CASE("quorum exemptions: requires=nothing is inherited, and fence devices do not count", "[cib]") {
  CHECK(resources_exempt_from_quorum(with_group_meta("requires", "quorum"), true).empty());
  const auto device = with_group_meta("requires", "nothing", R"(<primitive id="f" class="stonith" type="fence_x"/>)");
  CHECK(are_all_exempt_from_quorum(device, false));
  const auto database = with_group_meta("requires", "nothing", R"(<primitive id="db" class="systemd" type="db"/>)");
  CHECK(resources_exempt_from_quorum(database, false) == std::set<std::string>{"VIP"});
  CHECK_FALSE(are_all_exempt_from_quorum(database, false));
  CHECK_FALSE(are_all_exempt_from_quorum(Document(), true));
}

TEST_CASE("quorum exemptions: relevo-start-alone ends with a third vote or with fencing", "[cib]") {
  const auto two = with_group_meta("relevo-start-alone", "true");
  CHECK(are_all_exempt_from_quorum(two, true));
  CHECK(resources_exempt_from_quorum(two, false).empty());
  const auto three = sample::after(two, {{Verb::create, "nodes", R"(<node id="3" uname="n3"/>)"}});
  CHECK(resources_exempt_from_quorum(three, true).empty());
  const auto fencing = sample::after(two, edit::set_cluster_property(two, "stonith-enabled", "true"));
  CHECK(resources_exempt_from_quorum(fencing, true).empty());
}

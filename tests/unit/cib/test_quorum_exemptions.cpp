// Which resources may run in a partition without quorum.
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "tests/unit/cib/sample.hpp"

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
  CHECK_FALSE(quorum_exemptions(with_group_meta("requires", "quorum"), true).any);
  const auto device = with_group_meta("requires", "nothing", R"(<primitive id="f" class="stonith" type="fence_x"/>)");
  CHECK(quorum_exemptions(device, false).all);
  const auto database = with_group_meta("requires", "nothing", R"(<primitive id="db" class="systemd" type="db"/>)");
  CHECK(quorum_exemptions(database, false).any);
  CHECK_FALSE(quorum_exemptions(database, false).all);
  CHECK_FALSE(quorum_exemptions(Document(), true).all);
}

TEST_CASE("quorum exemptions: relevo-start-alone ends with a third vote or with fencing", "[cib]") {
  const auto two = with_group_meta("relevo-start-alone", "true");
  CHECK(quorum_exemptions(two, true).all);
  CHECK_FALSE(quorum_exemptions(two, false).any);
  const auto three = sample::after(two, {{Verb::create, "nodes", R"(<node id="3" uname="n3"/>)"}});
  CHECK_FALSE(quorum_exemptions(three, true).any);
  const auto fencing = sample::after(two, edit::set_cluster_property(two, "stonith-enabled", "true"));
  CHECK_FALSE(quorum_exemptions(fencing, true).any);
}

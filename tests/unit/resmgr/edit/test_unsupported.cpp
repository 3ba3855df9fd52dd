// Resources that need Corosync's or Pacemaker's own daemons.
#include <catch2/catch.hpp>

#include "resmgr/edit/create.hpp"

namespace unsupported_test {
namespace {

namespace verbs = relevo::edit;
using Cases = std::vector<std::pair<relevo::edit::Agent, relevo::edit::Pairs>>;

relevo::edit::EditResult create_resource(const relevo::edit::Agent& agent, const relevo::edit::Pairs& parameters,
                                         bool is_live, bool force) {
  const relevo::cib::Document document;
  relevo::edit::AgentMetadata facts;
  for (const auto& [name, value] : parameters) facts.parameters.emplace_back().name = name;
  return relevo::edit::create({document, force, is_live}, {"r", agent, parameters},
                              [&](const relevo::edit::Agent&) { return facts; });
}

}  // namespace

TEST_CASE("create: a resource that cannot work needs --force in a cluster, and gets a warning in a file", "[verbs]") {
  const Cases cases{{{"ocf", "pacemaker", "o2cb"}, {}},
                    {{"ocf", "heartbeat", "clvm"}, {}},
                    {{"systemd", "", "clvmd.service"}, {}},
                    {{"systemd", "", "sbd"}, {}},
                    {{"ocf", "heartbeat", "LVM-activate"}, {{"vg_access_mode", "clvmd"}}}};
  for (const auto& [agent, parameters] : cases) {
    INFO(agent.type);
    CHECK(create_resource(agent, parameters, true, false).errors.size() == 1);
    for (const auto& accepted :
         {create_resource(agent, parameters, true, true), create_resource(agent, parameters, false, false)}) {
      CHECK(accepted.errors.empty());
      CHECK(accepted.warnings.size() == 1);
    }
  }
}

TEST_CASE("create: DLM and the resources that use it need no --force", "[verbs]") {
  const Cases cases{{{"ocf", "pacemaker", "controld"}, {}},
                    {{"ocf", "heartbeat", "lvmlockd"}, {}},
                    {{"systemd", "", "dlm.service"}, {}},
                    {{"ocf", "heartbeat", "LVM-activate"}, {{"vg_access_mode", "lvmlockd"}}},
                    {{"ocf", "heartbeat", "Filesystem"}, {{"fstype", "gfs2"}}},
                    {{"ocf", "heartbeat", "Filesystem"}, {{"fstype", "ocfs2"}}}};
  for (const auto& [agent, parameters] : cases) {
    INFO(agent.type);
    const auto result = create_resource(agent, parameters, true, false);
    CHECK(result.errors.empty());
    CHECK(result.warnings.empty());
  }
}

}  // namespace unsupported_test

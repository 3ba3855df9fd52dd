// Resources that need Corosync's or Pacemaker's own daemons.
#include <catch2/catch.hpp>

#include "resmgr/edit/create.hpp"

namespace unsupported_test {
namespace {

namespace verbs = relevo::edit;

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
  const relevo::edit::Agent file_system{"ocf", "heartbeat", "Filesystem"};
  const std::vector<std::pair<relevo::edit::Agent, relevo::edit::Pairs>> cases{{{"ocf", "pacemaker", "controld"}, {}},
                                                                               {{"ocf", "heartbeat", "lvmlockd"}, {}},
                                                                               {{"systemd", "", "dlm.service"}, {}},
                                                                               {{"systemd", "", "sbd"}, {}},
                                                                               {file_system, {{"fstype", "gfs2"}}}};
  for (const auto& [agent, parameters] : cases) {
    INFO(agent.type);
    CHECK(create_resource(agent, parameters, true, false).errors.size() == 1);
    for (const auto& accepted :
         {create_resource(agent, parameters, true, true), create_resource(agent, parameters, false, false)}) {
      CHECK(accepted.errors.empty());
      CHECK(accepted.warnings.size() == 1);
    }
  }
  const auto local = create_resource(file_system, {{"fstype", "xfs"}}, true, false);
  CHECK(local.errors.empty());
  CHECK(local.warnings.empty());
}

}  // namespace unsupported_test

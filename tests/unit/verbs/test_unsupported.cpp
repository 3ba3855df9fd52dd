// Resources that need Corosync's or Pacemaker's own daemons.
#include <catch2/catch.hpp>

#include "cli/verbs/create.hpp"

namespace unsupported_test {
namespace {

namespace verbs = relevo::cli::verbs;

verbs::Change create_resource(const verbs::Agent& agent, const verbs::Pairs& parameters, bool is_live, bool force) {
  const relevo::cib::Document document;
  verbs::AgentFacts facts;
  for (const auto& [name, value] : parameters) facts.parameters.emplace_back().name = name;
  return verbs::create({document, force, is_live}, {"r", agent, parameters},
                       [&](const verbs::Agent&) { return facts; });
}

}  // namespace

TEST_CASE("create: a resource that cannot work needs --force in a cluster, and gets a warning in a file", "[verbs]") {
  const verbs::Agent file_system{"ocf", "heartbeat", "Filesystem"};
  const std::vector<std::pair<verbs::Agent, verbs::Pairs>> cases{
      {{"ocf", "pacemaker", "controld"}, {}}, {{"ocf", "heartbeat", "lvmlockd"}, {}},
      {{"systemd", "", "dlm.service"}, {}},   {{"stonith", "", "fence_sbd"}, {}},
      {file_system, {{"fstype", "gfs2"}}},    {file_system, {{"options", "lrm://"}}}};
  for (const auto& [agent, parameters] : cases) {
    INFO(agent.type);
    CHECK(create_resource(agent, parameters, true, false).refusals.size() == 1);
    for (const auto& accepted :
         {create_resource(agent, parameters, true, true), create_resource(agent, parameters, false, false)}) {
      CHECK(accepted.refusals.empty());
      CHECK(accepted.warnings.size() == 1);
    }
  }
  const auto local = create_resource(file_system, {{"fstype", "xfs"}}, true, false);
  CHECK(local.refusals.empty());
  CHECK(local.warnings.empty());
}

}  // namespace unsupported_test

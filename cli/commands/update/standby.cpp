// Commits the edits of `relevo node standby` and `unstandby` with a claim.
#include "cli/commands/update/standby.hpp"

#include <utility>
#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/edit/nodes.hpp"
#include "resmgr/temporary/record.hpp"

namespace relevo::cli::update {
namespace {

using Operations = std::vector<cib::Operation>;

Status commit_with_claim(const std::function<Result<Operations>(const cib::Document&)>& derive) {
  auto session = session::Session::open({});
  if (!session) return pass(session.error());
  // The CIB of a node that has not joined may lack the record.
  if (!session->snapshot().synced) return fail(ErrorKind::try_again, session->snapshot().quorum_reason);
  return session->update("relevo", [&]() -> Result<cib::Edit> {
    auto operations = derive(session->document());
    if (!operations) return pass(operations.error());
    return cib::Edit{temporary::with_claim(std::move(*operations), {temporary::Purpose::cluster_update})};
  });
}

}  // namespace

Status set_standby(const std::string& node, bool is_on) {
  return commit_with_claim([&](const cib::Document& document) -> Result<Operations> {
    auto change = edit::set_node_flag({document}, {node}, "standby", is_on);
    if (!change.errors.empty()) return fail(join_messages(change.errors, "\n"));
    return std::move(change.operations);
  });
}

Status claim_earlier_standby() {
  return commit_with_claim([](const cib::Document& document) -> Result<Operations> {
    Operations operations;
    for (const auto& setting : temporary::settings_in_force(document))
      if (setting.record.purpose == temporary::Purpose::cluster_update)
        operations.push_back({cib::Verb::modify, "nodes", setting.record.current});
    return operations;
  });
}

}  // namespace relevo::cli::update

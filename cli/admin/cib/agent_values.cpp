// Recognizes an agent by the environment that the executor gives to each operation.
#include "cli/admin/cib/agent_values.hpp"

#include <unistd.h>

#include <cstdlib>

#include "resmgr/manifest/state/agent_state.hpp"

namespace relevo::cli::cib_admin {

std::vector<cib::Operation> record_if_agent(const session::Session& session, const cib::edit::PairOwner& owner,
                                            std::string_view name) {
  // An administrator sets OCF_RESOURCE_INSTANCE to use crm_master, but has no reason to set the name of an operation.
  const char* resource = std::getenv("OCF_RESOURCE_INSTANCE");
  if (resource == nullptr || std::getenv("OCF_RESKEY_CRM_meta_name") == nullptr) return {};
  // The ACLs can deny the record to any other user, and the whole change would then fail.
  if (!session.live() || ::geteuid() != 0 || session::calling_user() != "root") return {};
  return manifest::record_agent_value(session.document(), owner, name, resource);
}

}  // namespace relevo::cli::cib_admin

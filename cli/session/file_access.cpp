// Looks up the groups of a user, and the user's permissions in a CIB file.
#include "cli/session/file_access.hpp"

#include <cstdlib>

#include "resmgr/client/accounts.hpp"

namespace relevo::cli::session {

std::optional<cib::acl::Policy> policy_of(const cib::Document& document, const std::string& name) {
  const auto groups =
      document.section("acls").child("acl_group") ? resmgr::look_up_groups(name) : std::vector<std::string>();
  return cib::acl::Policy::for_user(document, {name, groups.value_or(std::vector<std::string>()), !groups});
}

void select_user(const std::string& name) { ::setenv("CIB_user", name.c_str(), 1); }

std::optional<cib::acl::Policy> file_policy(std::string_view text) {
  const char* const name = std::getenv("CIB_user");
  if (name == nullptr || *name == '\0') return std::nullopt;
  const auto document = cib::Document::parse(text);
  return document ? policy_of(*document, name) : cib::acl::Policy();
}

}  // namespace relevo::cli::session

// Looks up the groups of a user, and the user's permissions in a CIB file.
#include "cli/session/file_access.hpp"

#include <grp.h>
#include <pwd.h>

#include <cstdlib>
#include <vector>

namespace relevo::cli::session {
namespace {

/// As in Pacemaker, a primary group counts for ACLs only if it lists the user as a member.
bool lists_member(const ::group& entry, const std::string& name) {
  for (char* const* member = entry.gr_mem; *member != nullptr; ++member)
    if (name == *member) return true;
  return false;
}

}  // namespace

cib::acl::User look_up_user(const std::string& name) {
  cib::acl::User user{name};
  const auto* const account = ::getpwnam(name.c_str());
  if (account == nullptr) return user;
  const auto primary = account->pw_gid;
  std::vector<gid_t> ids(1, primary);
  int count = 1;
  (void)::getgrouplist(name.c_str(), primary, ids.data(), &count);  // The first call returns the number of groups.
  ids.resize(static_cast<std::size_t>(count), primary);
  (void)::getgrouplist(name.c_str(), primary, ids.data(), &count);
  for (const auto id : ids)
    if (const auto* const entry = ::getgrgid(id); entry != nullptr && (id != primary || lists_member(*entry, name)))
      user.groups.emplace_back(entry->gr_name);
  return user;
}

void select_user(const std::string& name) { ::setenv("CIB_user", name.c_str(), 1); }

std::optional<cib::acl::Policy> file_policy(std::string_view text) {
  const char* const name = std::getenv("CIB_user");
  if (name == nullptr || *name == '\0') return std::nullopt;
  const auto document = cib::Document::parse(text);
  return document ? cib::acl::Policy::for_user(*document, look_up_user(name)) : cib::acl::Policy();
}

}  // namespace relevo::cli::session

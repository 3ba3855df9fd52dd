// Calls the reentrant functions of the user and group databases.
#include "resmgr/client/accounts.hpp"

#include <grp.h>
#include <pwd.h>

#include <cerrno>

namespace relevo::resmgr {
namespace {

/// The result of getpwnam_r() or a similar function, with the buffer that it points into.
template <class Entry>
struct DatabaseEntry {
  template <class Key>
  DatabaseEntry(int (*look_up)(Key, Entry*, char*, std::size_t, Entry**), Key key) {
    constexpr std::size_t largest_buffer = 16U << 20;
    for (std::size_t size = 4096; error == ERANGE && size <= largest_buffer; size *= 4) {
      buffer.resize(size);
      error = look_up(key, &entry, buffer.data(), size, &found);
    }
  }
  DatabaseEntry(const DatabaseEntry&) = delete;
  DatabaseEntry& operator=(const DatabaseEntry&) = delete;

  Entry entry{};
  Entry* found = nullptr;
  int error = ERANGE;
  std::vector<char> buffer;
};

bool lists_member(const ::group& entry, const std::string& name) {
  for (char* const* member = entry.gr_mem; *member != nullptr; ++member)
    if (name == *member) return true;
  return false;
}

}  // namespace

std::optional<std::string> look_up_name(uid_t uid) {
  const DatabaseEntry<::passwd> account(::getpwuid_r, uid);
  if (account.found == nullptr) return std::nullopt;
  return account.entry.pw_name;
}

std::optional<uid_t> look_up_uid(const std::string& user) {
  const DatabaseEntry<::passwd> account(::getpwnam_r, user.c_str());
  if (account.found == nullptr) return std::nullopt;
  return account.entry.pw_uid;
}

std::optional<std::vector<std::string>> look_up_groups(const std::string& user) {
  const DatabaseEntry<::passwd> account(::getpwnam_r, user.c_str());
  if (account.error != 0) return std::nullopt;
  std::vector<std::string> names;
  if (account.found == nullptr) return names;
  const auto primary = account.entry.pw_gid;
  int count = 65536;  // the kernel's limit
  std::vector<gid_t> ids(static_cast<std::size_t>(count));
  if (::getgrouplist(user.c_str(), primary, ids.data(), &count) < 0) return std::nullopt;
  ids.resize(static_cast<std::size_t>(count));
  for (const auto id : ids) {
    const DatabaseEntry<::group> one(::getgrgid_r, id);
    // Skipping a group could drop a `deny` permission.
    if (one.error != 0 || (one.found == nullptr && id != primary)) return std::nullopt;
    if (one.found != nullptr && (id != primary || lists_member(one.entry, user))) names.emplace_back(one.entry.gr_name);
  }
  return names;
}

}  // namespace relevo::resmgr

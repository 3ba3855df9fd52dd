// Who may use the local socket; see access.hpp. Source: corosync.conf(5), "uidgid".
#include "membership/daemon/access.hpp"

#include <dirent.h>
#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "common/base/text.hpp"
#include "common/config/syntax.hpp"
#include "common/io/acl_marker.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/acl.hpp"
#include "common/message/codes/membership.hpp"

namespace relevo::membership {
namespace {

/// The files of a folder by name, so that every start sees them in the same order.
std::vector<std::string> files_in(const std::string& folder) {
  std::vector<std::string> out;
  const std::unique_ptr<DIR, int (*)(DIR*)> dir(::opendir(folder.c_str()), ::closedir);
  if (!dir) return out;
  while (const auto* entry = ::readdir(dir.get()))
    if (entry->d_name[0] != '.') out.push_back(folder + "/" + entry->d_name);
  std::sort(out.begin(), out.end());
  return out;
}

void read_file_of(const std::string& path, config::AccessConfig& out, Notes& notes) {
  constexpr std::size_t longest = 64U << 10;
  const auto text = io::read_file(path, longest);
  const auto parsed = text ? config::parse_sections(*text, path) : Result<config::Section>(pass(text.error()));
  if (!parsed) return notes.push_back({Level::warning, msg::membership::uidgid_file_ignored(parsed.error().reason)});
  for (const auto& section : parsed->sections) {
    if (section.name != "uidgid") {
      notes.push_back({Level::warning, msg::membership::uidgid_unknown_section(path, section.line, section.name)});
      continue;
    }
    for (const auto& entry : section.entries) {
      if (entry.key == "uid") out.users.push_back(entry.value);
      else if (entry.key == "gid") out.groups.push_back(entry.value);
      else
        notes.push_back({Level::warning, msg::membership::uidgid_unknown_key(path, entry.line, entry.key)});
    }
  }
}

}  // namespace

Access Access::load(const config::AccessConfig& configured, const io::Root& root, Notes& notes) {
  auto names = configured;
  for (const auto& folder : {root.config_dir() + "/uidgid.d", root.prefix + "/etc/corosync/uidgid.d"})
    for (const auto& path : files_in(folder)) read_file_of(path, names, notes);
  Access out;
  out.acl_marker_ = io::acl_marker_path(root);
  if (const auto* user = ::getpwnam("hacluster")) out.hacluster_ = user->pw_uid;
  for (const auto& name : names.users) out.take_user(name, notes);
  for (const auto& name : names.groups) out.take_group(name, notes);
  return out;
}

void Access::take_user(const std::string& name, Notes& notes) {
  if (const auto number = parse_uint(name); number && *number < UINT32_MAX) {
    users_.insert(static_cast<uid_t>(*number));
  } else if (const auto* user = ::getpwnam(name.c_str()); user != nullptr) {
    users_.insert(user->pw_uid);
  } else {
    notes.push_back({Level::warning, msg::membership::uidgid_unknown_user(name)});
  }
}

void Access::take_group(const std::string& name, Notes& notes) {
  if (const auto number = parse_uint(name); number && *number < UINT32_MAX) {
    groups_.insert(static_cast<gid_t>(*number));
  } else if (const auto* group = ::getgrnam(name.c_str()); group != nullptr) {
    groups_.insert(group->gr_gid);
  } else {
    notes.push_back({Level::warning, msg::membership::uidgid_unknown_group(name)});
  }
}

UserMessage Access::group_refusal(uid_t uid, std::string_view group) {
  // A member of this group receives the whole CIB and can change it without an ACL check.
  return group == "resmgr" && uid != 0 && uid != ::geteuid() ? msg::acl::reserved_group(group) : UserMessage();
}

bool Access::is_exempt(uid_t uid) const { return uid == 0 || uid == ::geteuid() || uid == hacluster_; }

UserMessage Access::command_refusal(uid_t uid) const {
  if (is_exempt(uid) || !io::file_exists(acl_marker_)) return {};
  return msg::acl::needs_exempt_user();
}

UserMessage Access::refusal(const io::PeerCredentials& peer, std::size_t open) const {
  if (peer.uid == 0 || peer.uid == ::geteuid()) return {};
  const bool known = users_.contains(peer.uid) || groups_.contains(peer.gid) ||
                     std::any_of(peer.groups.begin(), peer.groups.end(), [&](gid_t g) { return groups_.contains(g); });
  if (!known) return msg::membership::user_denied(peer.uid);
  if (open >= max_sessions_of_user) return msg::membership::user_connection_limit(peer.uid, open);
  return {};
}

}  // namespace relevo::membership

// Each call names one part of a path, relative to an open directory, with the flag that refuses a link.
#include "cli/admin/files/disk/paths.hpp"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <array>

#include "common/base/text.hpp"
#include "common/message/codes/file_sync.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::files {
namespace {

/// Calls a function like getpwuid_r(), and returns one member of its result.
template <class Value, class Record, class Key, class Member>
std::optional<Value> look_up(int (*function)(Key, Record*, char*, std::size_t, Record**), std::type_identity_t<Key> key,
                             Member Record::* member) {
  // The record of a group includes all its members.
  std::vector<char> buffer(1U << 20);
  Record record{}, *found = nullptr;
  if (function(key, &record, buffer.data(), buffer.size(), &found) != 0 || found == nullptr) return std::nullopt;
  return Value(found->*member);
}

template <class Record, class Member>
std::optional<unsigned> id_of_account(std::map<std::string, std::optional<unsigned>>& known, const std::string& name,
                                      int (*function)(const char*, Record*, char*, std::size_t, Record**),
                                      Member Record::* member) {
  if (name.starts_with('#')) return static_cast<unsigned>(parse_uint(name.substr(1)).value_or(0));
  if (!known.contains(name)) known[name] = look_up<unsigned>(function, name.c_str(), member);
  return known[name];
}

Result<std::string> read_content(int directory, const std::string& path) {
  // O_NONBLOCK keeps a FIFO that has just replaced the file from blocking this process.
  const io::Fd file(::openat(directory, name_of(path).c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
  if (!file.valid()) return system_failure(path);
  std::string content;
  std::array<char, 16384> buffer{};
  while (content.size() <= max_size) {
    const auto count = ::read(file.get(), buffer.data(), buffer.size());
    if (count == 0) return content;
    if (count < 0 && errno != EINTR) return system_failure(path);
    if (count > 0) content.append(buffer.data(), static_cast<std::size_t>(count));
  }
  return fail(ErrorKind::invalid, msg::file_sync::too_large(max_size >> 20U, path));
}

Result<std::string> read_target(int directory, const std::string& path) {
  std::array<char, 4096> target{};
  const auto size = ::readlinkat(directory, name_of(path).c_str(), target.data(), target.size());
  if (size < 0) return system_failure(path);
  return std::string(target.data(), static_cast<std::size_t>(size));
}

bool write_content(int file, std::string_view content) {
  while (!content.empty()) {
    const auto count = ::write(file, content.data(), content.size());
    if (count < 0 && errno != EINTR) return false;
    if (count > 0) content.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

}  // namespace

std::string parent_of(const std::string& path) { return path.substr(0, std::max<std::size_t>(path.rfind('/'), 1)); }

std::string name_of(const std::string& path) { return path.substr(path.rfind('/') + 1); }

tl::unexpected<Error> system_failure(const std::string& path) {
  const int error = errno;
  const auto kind = error == ENOENT ? ErrorKind::not_found : error == EEXIST ? ErrorKind::exists : ErrorKind::failed;
  return fail(kind, msg::general::context(path, io::errno_text(error)));
}

Result<io::Fd> open_directory(const std::string& path, mode_t mode, const std::string& base) {
  constexpr int flags = O_RDONLY | O_DIRECTORY | O_CLOEXEC;
  io::Fd directory(::open((base + "/").c_str(), flags));
  if (!directory.valid()) return system_failure(base);
  auto reached = base;
  for (const auto& name : split(path, '/')) {
    if (name.empty()) continue;
    reached += "/" + name;
    const bool is_new = mode != 0 && ::mkdirat(directory.get(), name.c_str(), mode) == 0;
    if (mode != 0 && !is_new && errno != EEXIST) return system_failure(reached);
    io::Fd next(::openat(directory.get(), name.c_str(), flags | O_NOFOLLOW));
    if (!next.valid() && (errno == ENOTDIR || errno == ELOOP))
      return fail(ErrorKind::invalid, msg::file_sync::path_has_link(reached));
    if (!next.valid() || (is_new && (::fchmod(next.get(), mode) != 0 || ::fsync(directory.get()) != 0)))
      return system_failure(reached);
    directory = std::move(next);
  }
  return directory;
}

void Accounts::name_owner(const Owner& owner, Entry& entry) {
  if (!user_names_.contains(owner.user))
    user_names_[owner.user] =
        look_up<std::string>(::getpwuid_r, owner.user, &passwd::pw_name).value_or(fmt::format("#{}", owner.user));
  if (!group_names_.contains(owner.group))
    group_names_[owner.group] =
        look_up<std::string>(::getgrgid_r, owner.group, &group::gr_name).value_or(fmt::format("#{}", owner.group));
  entry.user = user_names_[owner.user];
  entry.group = group_names_[owner.group];
}

Result<Owner> Accounts::owner_of(const Entry& entry) {
  const auto user = id_of_account(user_ids_, entry.user, ::getpwnam_r, &passwd::pw_uid);
  if (!user) return fail(ErrorKind::not_found, msg::file_sync::user_unknown(entry.user));
  const auto group_id = id_of_account(group_ids_, entry.group, ::getgrnam_r, &group::gr_gid);
  if (!group_id) return fail(ErrorKind::not_found, msg::file_sync::group_unknown(entry.group));
  return Owner{*user, *group_id};
}

Result<std::optional<FoundEntry>> read_entry(int directory, const std::string& path) {
  struct statx status{};
  if (::statx(directory, name_of(path).c_str(), AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT, STATX_BASIC_STATS, &status) !=
      0) {
    if (errno == ENOENT) return std::nullopt;
    return system_failure(path);
  }
  FoundEntry found{{Entry::Kind::directory, status.stx_mode & 07777U},
                   {status.stx_uid, status.stx_gid},
                   makedev(status.stx_dev_major, status.stx_dev_minor),
                   (status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0};
  if (S_ISDIR(status.stx_mode)) return found;
  const bool is_link = S_ISLNK(status.stx_mode);
  if (!is_link && !S_ISREG(status.stx_mode)) return fail(ErrorKind::invalid, msg::file_sync::special_file(path));
  auto content = is_link ? read_target(directory, path) : read_content(directory, path);
  if (!content && content.error().kind == ErrorKind::not_found) return std::nullopt;
  if (!content) return pass(content.error());
  found.entry = {is_link ? Entry::Kind::link : Entry::Kind::file, is_link ? 0 : found.entry.mode, "", "",
                 std::move(*content)};
  return found;
}

Status write_entry(int directory, const std::string& path, const Entry& entry, const Owner& owner) {
  const auto name = name_of(path);
  if (entry.kind == Entry::Kind::link) {
    const bool is_made = ::symlinkat(entry.content.c_str(), directory, name.c_str()) == 0 &&
                         ::fchownat(directory, name.c_str(), owner.user, owner.group, AT_SYMLINK_NOFOLLOW) == 0;
    return is_made ? Status() : system_failure(path);
  }
  const bool is_directory = entry.kind == Entry::Kind::directory;
  if (is_directory && ::mkdirat(directory, name.c_str(), 0700) != 0) return system_failure(path);
  const int flags = is_directory ? O_RDONLY | O_DIRECTORY : O_WRONLY | O_CREAT | O_EXCL;
  const io::Fd file(::openat(directory, name.c_str(), flags | O_NOFOLLOW | O_CLOEXEC, 0600));
  // A change of the owner clears the set-user-ID bit, so the mode comes last.
  const bool is_made = file.valid() && write_content(file.get(), entry.content) &&
                       ::fchown(file.get(), owner.user, owner.group) == 0 && ::fchmod(file.get(), entry.mode) == 0 &&
                       ::fsync(file.get()) == 0;
  return is_made ? Status() : system_failure(path);
}

}  // namespace relevo::cli::files

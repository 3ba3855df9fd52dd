// A file that cannot be compared by its content is described by its stamp, so any write counts as a change.
#include "cli/diagnosis/doctor/file_contents.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <optional>

#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::cli::doctor {
namespace {

constexpr off_t max_compared_size = off_t{256} << 20;

/// Reads in blocks, because a program can be larger than the memory that a check may use.
std::optional<std::string> content_digest(const std::string& path) {
  const io::Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK));
  std::string block(std::size_t{64} << 10U, '\0'), digests;
  for (;;) {
    const auto size = ::read(file.get(), block.data(), block.size());
    if (size < 0) return std::nullopt;
    if (size == 0) return model::md5_hex(digests);
    digests += model::md5_hex({block.data(), static_cast<std::size_t>(size)});
  }
}

/// These hold the ACL, the capabilities and the SELinux label, which decide about access as the mode does.
std::string access_attributes(const std::string& path) {
  std::string all, value(4096, '\0');
  for (const auto* name : {"system.posix_acl_access", "security.capability", "security.selinux"})
    if (const auto size = ::lgetxattr(path.c_str(), name, value.data(), value.size()); size > 0)
      all.append(name).append(value, 0, static_cast<std::size_t>(size));
  return all;
}

std::optional<std::string> describe(const std::string& path) {
  struct stat file{};
  // dpkg's list of a package stands for all its files. An upgrade writes it again, often with the same names.
  if (::lstat(path.c_str(), &file) != 0 || path.starts_with("/var/lib/dpkg/info/")) return std::nullopt;
  std::optional<std::string> content;
  if (std::error_code ignored; S_ISLNK(file.st_mode))
    content = std::filesystem::read_symlink(path, ignored).string();
  else if (S_ISREG(file.st_mode) && file.st_size <= max_compared_size)
    content = content_digest(path);
  if (!content) return std::nullopt;
  return fmt::format("\n{} {} {} {} {}", file.st_mode, file.st_uid, file.st_gid, *content, access_attributes(path));
}

}  // namespace

std::string FileContents::digest_of(const std::vector<std::string>& paths) {
  std::string all;
  for (const auto& path : paths) {
    const auto stamp = stamp_of({path});
    const auto [entry, is_new] = known_.try_emplace(path + stamp);
    if (is_new) entry->second = describe(path).value_or(stamp);
    all += entry->second;
  }
  return model::md5_hex(all);
}

}  // namespace relevo::cli::doctor

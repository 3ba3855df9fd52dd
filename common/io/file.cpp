// Whole-file reads and atomic durable writes with plain system calls.
#include "common/io/file.hpp"

#include <fcntl.h>
#include <grp.h>
#include <sys/stat.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "common/io/fd.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace {

ErrorKind kind_of(int error) {
  switch (error) {
    case ENOENT:
    case ENOTDIR: return ErrorKind::not_found;
    case EACCES:
    case EPERM:
    case EROFS: return ErrorKind::permission;
    default: return ErrorKind::failed;
  }
}

tl::unexpected<Error> path_error(const std::string& path, MessageCode<2> failure, int error) {
  return fail(kind_of(error), failure(path, errno_text(error)));
}

std::string folder_of(const std::string& path) {
  const auto slash = path.rfind('/');
  if (slash == std::string::npos) return ".";
  return slash == 0 ? "/" : path.substr(0, slash);
}

bool is_existing_directory(const std::string& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode);
}

int write_all(int fd, std::string_view content) {
  while (!content.empty()) {
    const auto n = ::write(fd, content.data(), content.size());
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return errno;
    content.remove_prefix(static_cast<std::size_t>(n));
  }
  return 0;
}

/// Fills the temporary file and makes its content durable. Gives 0 or errno.
int fill_durably(const std::string& temp, std::string_view content, mode_t mode) {
  const Fd fd(::open(temp.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!fd.valid()) return errno;
  if (const int error = write_all(fd.get(), content); error != 0) return error;
  if (::fchmod(fd.get(), mode) != 0) return errno;
  if (::fsync(fd.get()) != 0) return errno;
  return 0;
}

/// Without this a new name may be gone after a power cut although the content is on disk.
Status sync_name(const std::string& path) {
  const Fd folder(::open(folder_of(path).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!folder.valid() || ::fsync(folder.get()) != 0) return path_error(path, msg::io::sync_failed, errno);
  return {};
}

}  // namespace

std::string errno_text(int error) {
  char text[128];
  return strerror_r(error, text, sizeof text);
}

Result<std::string> read_file(const std::string& path, std::size_t limit) {
  const Fd fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  if (!fd.valid()) return path_error(path, msg::io::open_failed, errno);
  struct stat status {};
  if (::fstat(fd.get(), &status) != 0) return path_error(path, msg::io::read_failed, errno);
  if (S_ISDIR(status.st_mode)) return fail(ErrorKind::invalid, msg::io::is_directory(path));
  // Not to wait was for the opening; what comes through a pipe is waited for.
  if (S_ISFIFO(status.st_mode)) ::fcntl(fd.get(), F_SETFL, 0);
  constexpr std::size_t piece = 16384;
  std::size_t expected = piece;
  if (S_ISREG(status.st_mode) && status.st_size > 0) {  // files of the kernel have none
    if (static_cast<std::uint64_t>(status.st_size) > limit) {
      return fail(ErrorKind::invalid, msg::io::file_too_large(path, status.st_size, limit));
    }
    expected = static_cast<std::size_t>(status.st_size) + 1;  // so that its end is met without room for more
  }
  std::string content(expected, '\0');
  for (std::size_t size = 0;;) {
    if (size == content.size()) content.resize(size + piece);
    const auto n = ::read(fd.get(), content.data() + size, content.size() - size);
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return path_error(path, msg::io::read_failed, errno);
    size += static_cast<std::size_t>(n);
    // A device such as /dev/zero has no end, and reading it up to the limit could exhaust the memory.
    if (size > piece && S_ISCHR(status.st_mode) && ::isatty(fd.get()) == 0)
      return fail(ErrorKind::invalid, msg::io::is_device(path));
    if (size > limit) return fail(ErrorKind::invalid, msg::io::input_too_large(path, limit));
    if (n > 0) continue;
    content.resize(size);
    return content;
  }
}

Status write_file_durably(const std::string& path, std::string_view content, mode_t mode) {
  // The counter keeps the loop and its helper thread apart, the pid two processes.
  static std::atomic<unsigned> counter{0};
  const std::string temp = fmt::format("{}.tmp.{}.{}", path, ::getpid(), counter.fetch_add(1));
  ::unlink(temp.c_str());
  if (const int error = fill_durably(temp, content, mode); error != 0) {
    ::unlink(temp.c_str());
    return path_error(path, msg::io::write_failed, error);
  }
  auto renamed = rename_durably(temp, path);
  if (!renamed) ::unlink(temp.c_str());
  return renamed;
}

Status rename_durably(const std::string& from, const std::string& to) {
  if (::rename(from.c_str(), to.c_str()) != 0) return path_error(to, msg::io::replace_failed, errno);
  return sync_name(to);
}

Status make_durable(const std::string& path) {
  const Fd fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!fd.valid() || ::fsync(fd.get()) != 0) return path_error(path, msg::io::sync_failed, errno);
  return sync_name(path);
}

Status overwrite_durably(const std::string& path, std::string_view content, mode_t mode) {
  const Fd fd(::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOFOLLOW));
  struct stat status {};
  const bool fits = fd.valid() && ::fstat(fd.get(), &status) == 0 && S_ISREG(status.st_mode) &&
                    static_cast<std::uint64_t>(status.st_size) == content.size();
  if (!fits) return write_file_durably(path, content, mode);
  if (const int error = write_all(fd.get(), content); error != 0) return path_error(path, msg::io::write_failed, error);
  if (::fdatasync(fd.get()) != 0) return path_error(path, msg::io::sync_failed, errno);
  return {};
}

Status make_directories(const std::string& path, mode_t mode) {
  for (std::size_t at = 1; at <= path.size(); ++at) {
    if (at != path.size() && path[at] != '/') continue;
    const std::string part = path.substr(0, at);
    // On a frozen file system, mkdir() blocks even if the directory exists.
    if (is_existing_directory(part) || ::mkdir(part.c_str(), mode) == 0) continue;
    const int error = errno;
    if (is_existing_directory(part)) continue;
    return path_error(part, msg::io::create_directory_failed, error);
  }
  return {};
}

bool file_exists(const std::string& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0;
}

void give_to_group(const std::string& path, const std::string& group) {
  if (const auto* found = ::getgrnam(group.c_str()))
    (void)!::chown(path.c_str(), static_cast<uid_t>(-1), found->gr_gid);
}

}  // namespace relevo::io

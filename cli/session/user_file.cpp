// Overwrites a file, and then cuts it to the new length.
#include "cli/session/user_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "common/io/fd.hpp"
#include "common/message/codes/session.hpp"

namespace relevo::cli::session {

Status write_user_file(const std::string& path, std::string_view text, mode_t mode) {
  const auto failure = [&path] { return fail(msg::session::write_failed(path, std::strerror(errno))); };
  const io::Fd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, mode));
  struct stat status{};
  if (!file.valid() || ::fstat(file.get(), &status) != 0) return failure();
  const bool is_regular = S_ISREG(status.st_mode);
  const auto size = static_cast<off_t>(text.size());
  if (is_regular && size > 0 && ::fallocate(file.get(), FALLOC_FL_KEEP_SIZE, 0, size) != 0 && errno != EOPNOTSUPP)
    return failure();
  while (!text.empty()) {
    const auto written = ::write(file.get(), text.data(), text.size());
    if (written < 0 && errno != EINTR) return failure();
    if (written > 0) text.remove_prefix(static_cast<std::size_t>(written));
  }
  if (is_regular && (::ftruncate(file.get(), size) != 0 || ::fsync(file.get()) != 0)) return failure();
  return {};
}

}  // namespace relevo::cli::session

// Overwrites a file in place, and keeps a backup until the new content is on the disk.
#include "cli/session/user_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <cstdlib>

#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pcs_options.hpp"
#include "common/message/codes/session.hpp"

namespace relevo::cli::session {
namespace {

/// Returns false and sets errno on failure.
bool write_text(const io::Fd& file, std::string_view text) {
  while (!text.empty()) {
    const auto written = ::write(file.get(), text.data(), text.size());
    if (written < 0 && errno != EINTR) return false;
    if (written > 0) text.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

/// Replaces the content of a regular file durably. Returns false and sets errno on failure.
/// The file is truncated last, so that it keeps the disk space that is needed to restore the previous content.
bool replace_content(const io::Fd& file, std::string_view text) {
  return ::lseek(file.get(), 0, SEEK_SET) == 0 && write_text(file, text) &&
         ::ftruncate(file.get(), static_cast<off_t>(text.size())) == 0 && ::fsync(file.get()) == 0;
}

/// Saves `content` in a new private file, and returns its path. Uses /tmp if the directory of `path` is not writable.
Result<std::string> create_backup(const std::string& path, std::string_view content) {
  int error = 0;
  for (auto backup : {path + ".backup-XXXXXX", std::string("/tmp/relevo-backup-XXXXXX")}) {
    const io::Fd file(::mkostemp(backup.data(), O_CLOEXEC));
    if (file.valid() && replace_content(file, content)) return backup;
    error = errno;
    if (file.valid()) ::unlink(backup.c_str());
  }
  return fail(msg::pcs_options::backup_failed(path, io::errno_text(error)));
}

UserMessage last_write_error(const std::string& path) {
  return msg::session::write_failed(path, io::errno_text(errno));
}

/// Replaces the content of a regular file that is not empty. Restores the previous content if the write fails.
Status overwrite_with_backup(const io::Fd& file, const std::string& path, std::string_view text) {
  const auto previous = io::read_file(path, INT32_MAX);
  if (!previous) return pass(previous.error());
  const auto backup = create_backup(path, *previous);
  if (!backup) return pass(backup.error());
  Status result;
  if (!replace_content(file, text)) {
    const auto cause = last_write_error(path);
    // On a full copy-on-write file system, even the previous content may not fit.
    if (!replace_content(file, *previous)) return fail(msg::pcs_options::backup_kept(cause, *backup));
    result = fail(cause);
  }
  ::unlink(backup->c_str());
  return result;
}

}  // namespace

Status write_user_file(const std::string& path, std::string_view text, mode_t mode) {
  const io::Fd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, mode));
  struct stat status{};
  if (!file.valid() || ::fstat(file.get(), &status) != 0) return fail(last_write_error(path));
  if (!S_ISREG(status.st_mode)) return write_text(file, text) ? Status() : fail(last_write_error(path));
  if (status.st_size > 0) return overwrite_with_backup(file, path, text);
  if (replace_content(file, text)) return {};
  const auto cause = last_write_error(path);
  replace_content(file, "");  // the start of a corosync.conf could be mistaken for a complete file
  return fail(cause);
}

}  // namespace relevo::cli::session

// Turns a failed system call into the outcome "no isolation".
#include "cli/diagnosis/trial/sandbox/setup.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include "common/io/fd.hpp"
#include "common/message/codes/general.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::trial {

bool write_text(const std::string& path, std::string_view text) {
  const io::Fd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644));
  return file.valid() && ::write(file.get(), text.data(), text.size()) == static_cast<ssize_t>(text.size());
}

void Setup::finish(const Outcome& outcome) const {
  const auto text = resmgr::write_json(hostd::encode(outcome));
  (void)::send(channel_, text.data(), text.size(), MSG_NOSIGNAL);
  ::_exit(0);
}

void Setup::require(bool has_succeeded, std::string_view step) const {
  if (!has_succeeded) finish({Obstacle::no_isolation, msg::general::context(step, io::errno_text(errno))});
}

void Setup::mount(const char* type, const std::string& path, unsigned long flags, const std::string& options) const {
  ::mkdir(path.c_str(), 0755);
  require(::mount(type, path.c_str(), type, flags, options.c_str()) == 0, "mount " + path);
}

void Setup::clear(const std::filesystem::path& path) const {
  std::error_code error;
  // A directory can be large, or contain a device node that the overlay takes for a deleted file.
  if (is_directory(symlink_status(path, error)))
    rename(path, path.parent_path() / (".relevo-" + path.filename().string()), error);
  else
    remove(path, error);
  if (!error) std::filesystem::create_directories(path.parent_path(), error);
  errno = error.value();
  require(!error, path.string());
}

void Setup::put_file(const std::string& path, std::string_view text) const {
  clear(path);
  require(write_text(path, text), path);
}

void Setup::put_link(const std::string& path, const std::string& target) const {
  clear(path);
  require(::symlink(target.c_str(), path.c_str()) == 0, path);
}

}  // namespace relevo::cli::trial

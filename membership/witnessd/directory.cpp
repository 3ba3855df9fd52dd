// Every answer must come from the server, and not from the caches of this host.
#include "membership/witnessd/directory.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sodium.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "common/io/blocking_wait.hpp"
#include "common/io/fd.hpp"
#include "common/message/codes/witness_store.hpp"

namespace relevo::witness {
namespace {

/// The values of statfs(2) for NFS, SMB 1, and SMB 2 or later.
constexpr std::array<std::uint32_t, 3> share_types{0x6969, 0xFF534D42, 0xFE534D42};

// The next functions return 0 or an errno value.

/// Opens an entry of `parent` that the other node may have created a moment ago.
int open_fresh(int parent, const std::string& name, int flags, io::Fd& file) {
  // NFS forgets the names that it has found missing when it sees that the directory has changed.
  struct statx status{};
  if (::statx(parent, "", AT_EMPTY_PATH | AT_STATX_FORCE_SYNC, STATX_BASIC_STATS, &status) != 0) return errno;
  // SMB forgets such a name when it is about to be created. This link always fails, because its source is a directory.
  [[maybe_unused]] const int refused = ::linkat(parent, ".", parent, name.c_str(), 0);
  file.reset(::openat(parent, name.c_str(), flags | O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
  return file.valid() ? 0 : errno;
}

int write_new_file(int folder, const std::string& name, const std::string& body) {
  const io::Fd file(::openat(folder, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644));
  if (!file.valid()) return errno;
  const auto written = ::write(file.get(), body.data(), body.size());
  if (written < 0 || ::fsync(file.get()) != 0) return errno;
  return static_cast<std::size_t>(written) == body.size() ? 0 : ENOSPC;
}

/// With a hard link, no reader sees a partial record.
int create_object(int folder, const std::string& name, const std::string& body) {
  const auto temporary = fmt::format("new-{:08x}{:08x}.tmp", randombytes_random(), randombytes_random());
  int error = write_new_file(folder, temporary, body);
  if (error == 0 && ::linkat(folder, temporary.c_str(), folder, name.c_str(), 0) != 0) {
    error = errno;
    // Servers without hard links report that in different ways. After these errors, a partial record could remain.
    if (std::ranges::count(std::array{EEXIST, ENOSPC, EDQUOT, EAGAIN, ESTALE}, error) == 0)
      error = write_new_file(folder, name, body);
  }
  ::unlinkat(folder, temporary.c_str(), 0);
  if (error != 0) return error;
  // An SMB server does not make a new name durable by itself.
  const io::Fd file(::openat(folder, name.c_str(), O_WRONLY | O_NOFOLLOW | O_CLOEXEC));
  return file.valid() && ::fsync(file.get()) == 0 ? 0 : EIO;
}

int read_object(int folder, const std::string& name, std::string& body) {
  io::Fd file;
  if (const int error = open_fresh(folder, name, O_DIRECT, file); error != 0) return error;
  alignas(longest_object) std::array<char, longest_object> buffer{};
  const auto size = ::read(file.get(), buffer.data(), buffer.size());
  if (size < 0) return errno;
  body.assign(buffer.data(), static_cast<std::size_t>(size));
  return 0;
}

int perform_on_share(int top, const Request& request, std::string& body) {
  const auto slash = request.name.find('/');
  const auto folder_name = request.name.substr(0, slash), name = request.name.substr(slash + 1);
  io::Fd folder(::openat(top, folder_name.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
  if (!folder.valid()) {
    if (request.kind == Request::Kind::create && ::mkdirat(top, folder_name.c_str(), 0755) != 0 && errno != EEXIST)
      return errno;
    if (const int error = open_fresh(top, folder_name, O_DIRECTORY, folder); error != 0) return error;
  }
  if (request.kind == Request::Kind::create) return create_object(folder.get(), name, request.body);
  if (request.kind == Request::Kind::read) return read_object(folder.get(), name, body);
  // The read keeps a cached absence from hiding the object.
  std::string ignored;
  (void)read_object(folder.get(), name, ignored);
  if (::unlinkat(folder.get(), name.c_str(), 0) != 0 && errno != ENOENT) return errno;
  folder.reset();
  ::unlinkat(top, folder_name.c_str(), AT_REMOVEDIR);  // fails unless it is empty
  return 0;
}

}  // namespace

Result<Answer> perform_in_directory(const std::string& path, const Request& request) {
  // All later calls use this descriptor, so they cannot reach the empty mount point of a share that has gone.
  const io::Fd top(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  struct statfs share{};
  if (!top.valid() || ::fstatfs(top.get(), &share) != 0)
    return fail(msg::witness_store::directory_failed(path, io::errno_text(errno)));
  if (std::ranges::count(share_types, static_cast<std::uint32_t>(share.f_type)) == 0)
    return fail(msg::witness_store::not_a_share(path));
  const bool creates = request.kind == Request::Kind::create;
  Answer answer{.kind = Answer::Kind::done};
  int error = perform_on_share(top.get(), request, answer.body);
  // The other node may just have removed the empty folder, which SMB remembers for 1 s. EAGAIN follows a reconnect.
  const auto is_transient = [&] {
    return error == ESTALE || error == EBUSY || error == EAGAIN || (creates && error == ENOENT);
  };
  for (int retry = 0; retry < 5 && is_transient(); ++retry) {
    io::blocking_wait(std::chrono::milliseconds(retry * 150));
    error = perform_on_share(top.get(), request, answer.body);
  }
  if (error == 0 || (error == ENOENT && request.kind == Request::Kind::remove)) return answer;
  if (error == (creates ? EEXIST : ENOENT))
    return Answer{.kind = creates ? Answer::Kind::exists : Answer::Kind::missing};
  return fail(msg::witness_store::directory_failed(path, io::errno_text(error)));
}

}  // namespace relevo::witness

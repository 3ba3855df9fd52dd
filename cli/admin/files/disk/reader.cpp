// Descends through open directories, so a link that replaces one of them meanwhile is not followed.
#include "cli/admin/files/disk/reader.hpp"

#include <dirent.h>
#include <fcntl.h>

#include <algorithm>
#include <memory>

#include "cli/admin/files/disk/paths.hpp"
#include "cli/support/process.hpp"
#include "common/base/time.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::cli::files {
namespace {

class DiskReader {
 public:
  explicit DiskReader(const Scope& scope) : found_{scope} {}

  Result<Snapshot> read() {
    for (const auto& path : found_.scope.paths) {
      const auto parent = open_directory(parent_of(path));
      if (!parent && parent.error().kind == ErrorKind::not_found) continue;
      if (!parent) return pass(parent.error());
      if (const auto added = add(parent->get(), path, std::nullopt); !added) return pass(added.error());
    }
    return std::move(found_);
  }

 private:
  /// `device` is that of the parent, and is empty for a declared path.
  Status add(int parent, const std::string& path, std::optional<dev_t> device) {
    namespace text = msg::file_sync;
    if (!found_.scope.covers(path)) return {};
    if (!file_sync::is_plain_path(path))
      return fail(ErrorKind::invalid, text::name_invalid(takeover::printable_path(path)));
    const auto read = read_entry(parent, path);
    if (!read) return pass(read.error());
    if (!read->has_value()) return {};
    auto found = read->value_or(FoundEntry());
    const bool is_directory = found.entry.kind == Entry::Kind::directory;
    if (!device && found.entry.kind == Entry::Kind::link) return fail(ErrorKind::invalid, text::path_has_link(path));
    // A rename can neither replace a mount point nor cross one.
    if (is_directory ? device && (found.is_mount_point || found.device != device) : found.is_mount_point)
      return fail(ErrorKind::invalid, text::mount_point(path));
    size_ += found.entry.content.size();
    if (size_ > max_size) return fail(ErrorKind::invalid, text::too_large(max_size >> 20U, path));
    if (found_.tree.size() == max_entries) return fail(ErrorKind::invalid, text::too_many_entries(max_entries));
    accounts_.name_owner(found.owner, found.entry);
    found_.tree.emplace(path, std::move(found.entry));
    if (!is_directory) return {};
    const io::Fd directory(::openat(parent, name_of(path).c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
    const auto names = directory.valid() ? names_in(directory.get(), path) : system_failure(path);
    if (!names) return pass(names.error());
    for (const auto& name : *names)
      if (auto added = add(directory.get(), fmt::format("{}/{}", path, name), found.device); !added) return added;
    return {};
  }

  Snapshot found_;
  Accounts accounts_;
  std::size_t size_ = 0;
};

}  // namespace

Result<Snapshot> read_disk(const Scope& scope) { return DiskReader(scope).read(); }

Result<Snapshot> read_settled_disk(const Scope& scope) {
  constexpr int max_readings = 25;
  auto previous = read_disk(scope);
  for (int count = 1; previous && count < max_readings; ++count) {
    pause_for(200ms);
    auto next = read_disk(scope);
    if (next && *next == *previous) return next;
    previous = std::move(next);
  }
  return previous ? fail(ErrorKind::try_again, msg::file_sync::files_changing()) : previous;
}

Result<Strings> names_in(int directory, const std::string& path) {
  const auto close_stream = [](DIR* stream) { ::closedir(stream); };
  // The stream takes over its descriptor.
  const std::unique_ptr<DIR, decltype(close_stream)> stream(
      ::fdopendir(::openat(directory, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC)), close_stream);
  if (!stream) return system_failure(path);
  Strings names;
  while (true) {
    errno = 0;
    const auto* entry = ::readdir(stream.get());
    // A partial list would look like deleted files.
    if (entry == nullptr && errno != 0) return system_failure(path);
    if (entry == nullptr) break;
    if (const std::string name = entry->d_name; name != "." && name != "..") names.push_back(name);
  }
  std::ranges::sort(names);
  return names;
}

}  // namespace relevo::cli::files

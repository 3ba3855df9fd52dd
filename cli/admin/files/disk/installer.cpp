// A staged entry that is gone has been installed. That makes each step of the marker safe to repeat.
#include "cli/admin/files/disk/installer.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/chrono.h>

#include "cli/admin/files/disk/paths.hpp"
#include "cli/admin/files/disk/reader.hpp"
#include "cli/support/process.hpp"
#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::files {
namespace {

constexpr const char *marker_name = "/installation", *staging_list_name = "/staging", *record_suffix = ".new";

/// The replacement or the deletion of one entry.
struct Replacement {
  std::string path{};
  std::string staged{};    ///< the path of the new entry; empty for a deletion
  std::string expected{};  ///< the content_digest() of the entry that was saved; empty if there was none
  RELEVO_WIRE(path, staged, expected)
};

/// The content of the marker.
struct Marker {
  std::vector<Replacement> replacements{};  ///< sorted by path
  Strings records{};
  RELEVO_WIRE(replacements, records)
};

/// It omits the owner, because a directory service may not answer yet at boot.
std::string content_digest(const Entry& entry) { return digest_of({{"", {entry.kind, 0, "", "", entry.content}}}, ""); }

bool is_directory_in(const Tree& tree, const std::string& path) {
  return tree.contains(path) && tree.at(path).kind == Entry::Kind::directory;
}

std::string time_stamp() { return fmt::format("{:%Y%m%d-%H%M%S}", io::local_calendar(io::local_now().at)); }

/// A rename that can never succeed would leave the marker, and so prevent every start.
Status check_replaceable(const std::string& path) {
  for (const auto& one : {path, parent_of(path)})
    if (struct statx status{}; ::statx(AT_FDCWD, one.c_str(), AT_SYMLINK_NOFOLLOW, 0, &status) == 0 &&
                               (status.stx_attributes & (STATX_ATTR_IMMUTABLE | STATX_ATTR_APPEND)) != 0)
      return fail(msg::file_sync::immutable(one));
  if (struct statvfs status{}; ::statvfs(parent_of(path).c_str(), &status) == 0 && (status.f_flag & ST_RDONLY) != 0)
    return fail(msg::file_sync::read_only(path));
  return {};
}

/// Opens a staging directory. Checks its owner and mode, because a user who can write to the parent could replace it.
Result<io::Fd> open_staging_directory(const std::string& path, mode_t mode = 0) {
  auto directory = open_directory(parent_of(path), mode == 0 ? 0 : 0755).and_then([&](const io::Fd&) {
    return open_directory(path, mode);
  });
  if (struct stat status{}; directory && (::fstat(directory->get(), &status) != 0 || status.st_uid != ::geteuid() ||
                                          (status.st_mode & 077U) != 0))
    return fail(msg::file_sync::staging_foreign(path));
  return directory;
}

Status flush_directory(const std::string& path) {
  const auto directory = open_directory(path);
  // A deletion can have removed it, or replaced it by a file.
  if (!directory) return directory.error().kind == ErrorKind::failed ? Status(pass(directory.error())) : Status();
  return ::fsync(directory->get()) == 0 ? Status() : system_failure(path);
}

/// Copies the displaced files and links to a new directory below `saved`, and returns that directory.
Result<std::string> save_displaced(const std::string& saved, const Tree& disk, Strings paths, Accounts& accounts) {
  std::erase_if(paths, [&](const auto& path) { return !disk.contains(path) || is_directory_in(disk, path); });
  if (paths.empty()) return std::string();
  if (const auto made = io::make_directories(saved, 0700); !made) return pass(made.error());
  const auto first = "/" + time_stamp();
  auto name = first;
  for (int count = 2; io::file_exists(saved + name); ++count) name = fmt::format("{}-{}", first, count);
  const auto copy = [&]() -> Status {
    std::map<std::string, Strings> by_parent;
    for (const auto& path : paths) by_parent[parent_of(path)].push_back(path);
    for (const auto& [parent, entries] : by_parent) {
      const auto directory = open_directory(name + parent, 0700, saved);
      if (!directory) return pass(directory.error());
      for (const auto& path : entries) {
        const auto& entry = disk.at(path);
        const auto owner = accounts.owner_of(entry).value_or(Owner());
        if (auto written = write_entry(directory->get(), fmt::format("{}{}{}", saved, name, path), entry, owner);
            !written)
          return written;
      }
      if (::fsync(directory->get()) != 0) return system_failure(saved + name);
    }
    return io::make_durable(saved).and_then([&] { return io::make_durable(parent_of(saved)); });
  };
  const auto copied = copy();
  if (copied) return saved + name;
  // Nothing was displaced, and a node with a full disk tries again every minute.
  std::error_code ignored;
  std::filesystem::remove_all(saved + name, ignored);
  return pass(copied.error());
}

/// Performs the replacements of a marker.
class Completion {
 public:
  Result<Strings> run(const std::vector<Replacement>& replacements) {
    for (const auto& one : std::views::reverse(replacements))
      if (const auto done = one.staged.empty() ? remove(one) : Status(); !done) return pass(done.error());
    std::set<std::string> directories;
    std::string placed;
    for (const auto& one : replacements) {
      directories.insert(parent_of(one.path));
      if (one.staged.empty()) continue;
      if (const auto done = place(one); !done) return pass(done.error());
      directories.insert(parent_of(one.staged));
      placed += one.path + "\n";
    }
    // A renamed file keeps the label of the staging directory.
    if (!placed.empty() && io::file_exists("/sys/fs/selinux/enforce"))
      (void)run_tool("restorecon", {"-F", "-i", "-f", "-"}, placed);
    for (const auto& path : directories)
      if (const auto flushed = flush_directory(path); !flushed) return pass(flushed.error());
    return std::move(kept_);
  }

 private:
  /// Gives an entry a hidden name in its directory. Unlike a copy, that needs no space.
  Status keep(int parent, const std::string& path) {
    constexpr std::size_t max_name = 200;
    const auto name = fmt::format(".{}.displaced-{}-{}", name_of(path).substr(0, max_name), time_stamp(), kept_.size());
    if (::renameat(parent, name_of(path).c_str(), parent, name.c_str()) != 0) return system_failure(path);
    kept_.push_back(fmt::format("{}/{}", parent_of(path), name));
    return {};
  }

  Status remove(const Replacement& deletion) {
    const auto& path = deletion.path;
    const auto parent = open_directory(parent_of(path));
    if (!parent) return parent.error().kind == ErrorKind::failed ? Status(pass(parent.error())) : Status();
    const auto found = read_entry(parent->get(), path);
    if (found && !found->has_value()) return {};
    const auto entry = found.value_or(std::nullopt).value_or(FoundEntry()).entry;
    if (!found || content_digest(entry) != deletion.expected) return keep(parent->get(), path);
    const int flags = entry.kind == Entry::Kind::directory ? AT_REMOVEDIR : 0;
    // A directory stays if it has files that are not copied.
    return ::unlinkat(parent->get(), name_of(path).c_str(), flags) == 0 || errno == ENOTEMPTY ? Status()
                                                                                              : system_failure(path);
  }

  Status place(const Replacement& replacement) {
    const auto& path = replacement.path;
    const auto staging = open_staging_directory(parent_of(replacement.staged));
    if (!staging) return staging.error().kind == ErrorKind::not_found ? Status() : Status(pass(staging.error()));
    const auto read = read_entry(staging->get(), replacement.staged);
    if (!read || !read->has_value()) return read.map([](const auto&) {});
    const auto staged = read->value_or(FoundEntry());
    const auto parent = open_directory(parent_of(path), 0755);
    if (!parent) return pass(parent.error());
    const auto name = name_of(path);
    const auto found = read_entry(parent->get(), path);
    const auto present = found.value_or(std::nullopt);
    const bool is_directory = staged.entry.kind == Entry::Kind::directory;
    const bool was_directory = present && present->entry.kind == Entry::Kind::directory;
    if (is_directory && was_directory) return set_attributes(path, staged);
    const bool is_saved = found && (!present || content_digest(present->entry) == replacement.expected);
    // A rename replaces a file or a link by another one, but no directory.
    const bool is_free = is_saved && (!present || is_directory == was_directory ||
                                      ::unlinkat(parent->get(), name.c_str(), was_directory ? AT_REMOVEDIR : 0) == 0);
    if (auto kept = is_free ? Status() : keep(parent->get(), path); !kept) return kept;
    return ::renameat(staging->get(), name_of(replacement.staged).c_str(), parent->get(), name.c_str()) == 0
               ? Status()
               : system_failure(path);
  }

  static Status set_attributes(const std::string& path, const FoundEntry& wanted) {
    return open_directory(path).and_then([&](const io::Fd& directory) {
      const bool is_set = ::fchown(directory.get(), wanted.owner.user, wanted.owner.group) == 0 &&
                          ::fchmod(directory.get(), wanted.entry.mode) == 0 && ::fsync(directory.get()) == 0;
      return is_set ? Status() : system_failure(path);
    });
  }

  Strings kept_;
};

/// Returns the replacements, with the place of each staged entry.
std::vector<Replacement> plan_replacements(const Snapshot& disk, const Snapshot& wanted, const std::string& name) {
  std::vector<Replacement> replacements;
  for (const auto& path : differing_paths(disk, wanted)) {
    auto& one = replacements.emplace_back(Replacement{path});
    if (disk.tree.contains(path)) one.expected = content_digest(disk.tree.at(path));
    if (!wanted.tree.contains(path)) continue;
    const auto top = *std::ranges::find_if(wanted.scope.paths, std::bind_front(is_at_or_below, path));
    // A declared directory can be a mount point, and a rename cannot cross one.
    const auto place = is_directory_in(disk.tree, top) && is_directory_in(wanted.tree, top) ? top : parent_of(top);
    one.staged = fmt::format("{}/{}{}/{}", place == "/" ? "" : place, staging_prefix, name, replacements.size());
  }
  return replacements;
}

Status stage(const std::vector<Replacement>& replacements, const Tree& wanted, Accounts& accounts) {
  std::map<std::string, io::Fd> directories;
  for (const auto& one : replacements) {
    if (auto replaceable = check_replaceable(one.path); !replaceable) return replaceable;
    if (one.staged.empty()) continue;
    auto& directory = directories[parent_of(one.staged)];
    if (!directory.valid()) {
      auto opened = open_staging_directory(parent_of(one.staged), 0700);
      if (!opened) return pass(opened.error());
      directory = std::move(*opened);
    }
    const auto& entry = wanted.at(one.path);
    const auto written = accounts.owner_of(entry).and_then(
        [&](const Owner& owner) { return write_entry(directory.get(), one.staged, entry, owner); });
    if (!written) return in_context(written.error(), one.path);
  }
  for (const auto& [path, directory] : directories)
    if (::fsync(directory.get()) != 0) return system_failure(path);
  return {};
}

}  // namespace

Result<std::string> Installer::prepare(const Snapshot& disk, const Snapshot& wanted,
                                       const std::map<std::string, std::string>& records) const {
  Marker marker{plan_replacements(disk, wanted, name_)};
  std::set<std::string> staging_directories;
  for (const auto& one : marker.replacements)
    if (!one.staged.empty()) staging_directories.insert(parent_of(one.staged));
  Accounts accounts;
  auto done = io::make_directories(directory_, 0700)
                  .and_then([&] { return io::make_durable(parent_of(directory_)); })
                  .and_then([&] {
                    const auto list = join({staging_directories.begin(), staging_directories.end()}, "\n");
                    return io::write_file_durably(directory_ + staging_list_name, list, 0600);
                  });
  done = done.and_then([&] { return stage(marker.replacements, wanted.tree, accounts); });
  for (const auto& [name, content] : records) {
    if (done) done = io::write_file_durably(fmt::format("{}/{}{}", directory_, name, record_suffix), content, 0600);
    marker.records.push_back(name);
  }
  auto saved =
      done.and_then([&] { return save_displaced(saved_, disk.tree, differing_paths(disk, wanted), accounts); });
  done = saved.and_then([&](const auto&) {
    return io::write_file_durably(directory_ + marker_name, resmgr::write_json(hostd::encode(marker)), 0600);
  });
  if (done) return saved;
  (void)cancel();
  return pass(done.error());
}

bool Installer::is_pending() const { return io::file_exists(directory_ + marker_name); }

Result<Strings> Installer::complete() const {
  if (!is_pending()) {
    remove_staging_directories();
    return Strings();
  }
  const auto marker = io::read_file(directory_ + marker_name).and_then(resmgr::read_json).map(hostd::decode<Marker>);
  auto kept = marker.and_then([](const Marker& read) { return Completion().run(read.replacements); });
  if (!kept) return kept;
  for (const auto& name : marker->records) {
    const auto path = fmt::format("{}/{}", directory_, name);
    if (!io::file_exists(path + record_suffix)) continue;
    if (const auto renamed = io::rename_durably(path + record_suffix, path); !renamed) return pass(renamed.error());
  }
  return cancel().map([&] { return *kept; });
}

Status Installer::cancel() const {
  // The marker must be gone first. Without the staged entries, it would install only its deletions.
  if (is_pending()) {
    if (::unlink((directory_ + marker_name).c_str()) != 0) return system_failure(directory_ + marker_name);
    if (auto flushed = io::make_durable(directory_); !flushed) return flushed;
  }
  remove_staging_directories();
  return {};
}

void Installer::remove_staging_directories() const {
  const auto list = io::read_file(directory_ + staging_list_name);
  if (!list) return;
  for (const auto& path : split(*list, '\n')) {
    const auto directory = path.empty() ? fail(UserMessage()) : open_staging_directory(path);
    if (!directory) continue;
    for (const auto& name : names_in(directory->get(), path).value_or(Strings()))
      if (::unlinkat(directory->get(), name.c_str(), 0) != 0) ::unlinkat(directory->get(), name.c_str(), AT_REMOVEDIR);
    if (const auto parent = open_directory(parent_of(path))) {
      ::unlinkat(parent->get(), name_of(path).c_str(), AT_REMOVEDIR);
      (void)::fsync(parent->get());
    }
  }
  ::unlink((directory_ + staging_list_name).c_str());
}

}  // namespace relevo::cli::files

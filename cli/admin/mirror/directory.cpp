// cp copies the data. The comparison does not rely on it, and reads every byte again.
#include "cli/admin/mirror/directory.hpp"

#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <set>

#include "cli/admin/mirror/tools.hpp"
#include "cli/plans/mirror/plan.hpp"
#include "cli/support/interrupt.hpp"
#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/loop.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "resmgr/procedure/step.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::cli::mirror {
namespace {

namespace fs = std::filesystem;

std::vector<Mount> local_mounts() { return parse_mount_table(io::read_file("/proc/self/mountinfo").value_or("")); }

Error interruption() { return procedure::Outcome{procedure::Outcome::Kind::interrupted}.cause(); }

/// Prints a line at most every few seconds.
class Progress {
 public:
  Progress(const MessageCode<2>& message, std::uint64_t all) : message_(message), all_(all) {}

  void show(std::uint64_t done) {
    if (std::chrono::steady_clock::now() < next_) return;
    next_ = std::chrono::steady_clock::now() + interval;
    // A failed write must not end the command, because the terminal may have gone.
    (void)std::fputs((message_(size_text(std::min(done, all_)), size_text(all_)).text() + "\n").c_str(), stdout);
    (void)std::fflush(stdout);
  }

 private:
  static constexpr std::chrono::seconds interval{5};
  const MessageCode<2>& message_;
  std::uint64_t all_;
  std::chrono::steady_clock::time_point next_ = std::chrono::steady_clock::now() + interval;
};

/// Adds the sizes of the entries. A file can disappear meanwhile, because the service may still be running.
void walk_directory(const std::string& path, Directory& found) {
  // ext4 has one inode for each 16 KiB, so many small files need more than their blocks.
  constexpr std::uint64_t bytes_per_inode = 16U << 10, block_size = 512;
  std::uint64_t entries = 0;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(path, error), end; !error && at != end; at.increment(error)) {
    struct stat status{};
    if (::lstat(at->path().c_str(), &status) != 0) continue;
    ++entries;
    if (S_ISREG(status.st_mode)) found.changed_at = std::max<std::int64_t>(found.changed_at, status.st_mtime);
    found.bytes += static_cast<std::uint64_t>(status.st_blocks) * block_size;
    if (!S_ISLNK(status.st_mode) || !fs::is_directory(at->path(), ignored)) continue;
    if (const auto target = fs::canonical(at->path(), ignored).string(); !is_at_or_below(target, path))
      found.problem = msg::mirror_setup::directory_has_link(takeover::printable_path(at->path().string()),
                                                            takeover::printable_path(target));
  }
  if (error && error != std::errc::no_such_file_or_directory)
    found.problem = msg::mirror_setup::directory_unreadable(path, error.message());
  found.bytes = std::max(found.bytes, entries * bytes_per_inode);
}

std::uint64_t used_bytes(const std::string& path) {
  struct statvfs status{};
  return ::statvfs(path.c_str(), &status) == 0 ? (status.f_blocks - status.f_bfree) * status.f_frsize : 0;
}

std::map<std::string, std::string> extended_attributes(const fs::path& path) {
  constexpr std::size_t max_size = 64U << 10;
  const auto read = [](const auto& call) {
    std::string buffer(max_size, '\0');
    buffer.resize(static_cast<std::size_t>(std::max<ssize_t>(call(buffer.data()), 0)));
    return buffer;
  };
  std::map<std::string, std::string> all;
  for (const auto& name : split(read([&](char* to) { return ::llistxattr(path.c_str(), to, max_size); }), '\0'))
    // The others belong to the type of the file system, or to the policy of SELinux.
    if (name.starts_with("user.") || name.starts_with("system.posix_acl_") || name == "security.capability")
      all[name] = read([&](char* to) { return ::lgetxattr(path.c_str(), name.c_str(), to, max_size); });
  return all;
}

class Comparison {
 public:
  explicit Comparison(std::uint64_t bytes) : progress_(msg::mirror_setup::compared, bytes) {}

  Status compare(const fs::path& source, const fs::path& target) {
    std::vector<std::pair<fs::path, fs::path>> pending{{source, target}};
    while (!pending.empty()) {
      const auto [one, other] = std::move(pending.back());
      pending.pop_back();
      std::set<fs::path> names;
      const bool is_equal = are_equal(one, other, names);
      if (DeferredSignals::received() != 0) return pass(interruption());
      if (!is_equal) return fail(msg::mirror_setup::copy_differs(takeover::printable_path(one.string())));
      for (const auto& name : names) pending.emplace_back(one / name, other / name);
    }
    return {};
  }

 private:
  static bool list(const fs::path& path, std::set<fs::path>& names) {
    std::error_code error;
    for (fs::directory_iterator at(path, error), end; !error && at != end; at.increment(error))
      names.insert(at->path().filename());
    return !error;
  }

  /// For a directory, `names` gets its entries.
  bool are_equal(const fs::path& source, const fs::path& target, std::set<fs::path>& names) {
    struct stat one{}, other{};
    if (::lstat(source.c_str(), &one) != 0 || ::lstat(target.c_str(), &other) != 0) return false;
    if (one.st_mode != other.st_mode || one.st_uid != other.st_uid || one.st_gid != other.st_gid ||
        extended_attributes(source) != extended_attributes(target))
      return false;
    std::error_code error;
    if (S_ISLNK(one.st_mode)) return fs::read_symlink(source, error) == fs::read_symlink(target, error) && !error;
    if (S_ISREG(one.st_mode))
      return one.st_size == other.st_size && one.st_mtime == other.st_mtime && have_same_bytes(source, target);
    std::set<fs::path> copied;
    return !S_ISDIR(one.st_mode) || (list(source, names) && list(target, copied) && names == copied);
  }

  bool have_same_bytes(const fs::path& source, const fs::path& target) {
    std::ifstream one(source, std::ios::binary), other(target, std::ios::binary);
    while (one && other && DeferredSignals::received() == 0) {
      const auto count = one.read(first_.data(), std::ssize(first_)).gcount();
      if (other.read(second_.data(), std::ssize(second_)).gcount() != count ||
          !std::equal(first_.begin(), first_.begin() + count, second_.begin()))
        return false;
      progress_.show(done_ += static_cast<std::uint64_t>(count));
    }
    return one.eof() && other.eof() && !one.bad() && !other.bad();
  }

  static constexpr std::size_t buffer_size = 1U << 20;
  std::vector<char> first_ = std::vector<char>(buffer_size), second_ = std::vector<char>(buffer_size);
  Progress progress_;
  std::uint64_t done_ = 0;
};

}  // namespace

bool is_mounted(const std::string& path) { return std::ranges::count(local_mounts(), path, &Mount::path) != 0; }

Directory examine_directory(const std::string& path, bool walks) {
  std::error_code ignored;
  Directory found{.exists = fs::exists(fs::symlink_status(path, ignored)),
                  .has_predecessor = fs::exists(fs::symlink_status(path + old_directory_suffix, ignored))};
  if (fs::weakly_canonical(path, ignored) != path || (found.exists && !fs::is_directory(path, ignored)))
    found.problem = msg::mirror_setup::directory_not_plain(path);
  for (const auto& mount : local_mounts())
    if (is_at_or_below(mount.path, path)) found.problem = msg::mirror_setup::directory_has_mount(mount.path);
  if (walks && found.exists && found.problem.empty()) walk_directory(path, found);
  return found;
}

Status check_no_writers(const std::string& path) {
  std::error_code error, ignored;
  for (fs::directory_iterator process("/proc", error), end; !error && process != end; process.increment(error)) {
    const auto id = process->path().filename().string();
    if (!parse_uint(id)) continue;
    std::error_code gone;
    for (fs::directory_iterator at(process->path() / "fd", gone); !gone && at != end; at.increment(gone))
      // The mode of the link shows how the file was opened. Source: proc_pid_fd(5).
      if (const auto file = fs::read_symlink(at->path(), ignored).string();
          is_at_or_below(file, path) &&
          (fs::symlink_status(at->path(), ignored).permissions() & fs::perms::owner_write) != fs::perms::none)
        return fail(msg::mirror_setup::directory_in_use(takeover::printable_path(file), id));
  }
  return {};
}

Status copy_directory(const std::string& source, const std::string& target, std::uint64_t bytes) {
  const auto call = tool_call({"cp", "--archive", "--", source + "/.", target}, 0s);
  const auto used_before = used_bytes(target);
  Progress progress(msg::mirror_setup::copied, bytes);
  io::Loop loop;
  io::Timer timer(loop);
  io::ChildResult result;
  const auto child = io::Child::run(loop, call, [&](io::ChildResult ended) {
    result = std::move(ended);
    loop.stop();
  });
  std::function<void()> watch = [&] {
    if (DeferredSignals::received() != 0) return child->terminate();
    progress.show(std::max(used_bytes(target), used_before) - used_before);
    timer.at(loop.now() + 250ms, watch);
  };
  watch();
  loop.run();
  if (DeferredSignals::received() != 0) return pass(interruption());
  return output_of(call, std::move(result)).map([](const std::string&) {});
}

Status compare_directories(const std::string& source, const std::string& target, std::uint64_t bytes) {
  return Comparison(bytes).compare(source, target);
}

}  // namespace relevo::cli::mirror

// Uses the time of the last status change, which a program cannot set back.
#include "cli/support/file_stamps.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>

namespace relevo::cli {

std::vector<std::filesystem::path> entries_of(const std::filesystem::path& directory) {
  std::vector<std::filesystem::path> entries;
  std::error_code error;
  for (std::filesystem::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    entries.push_back(at->path());
  std::sort(entries.begin(), entries.end());
  return entries;
}

std::string stamp_of(const std::vector<std::string>& paths) {
  std::string stamp;
  for (const auto& path : paths) {
    stamp += '\n';
    struct stat file{};
    if (::lstat(path.c_str(), &file) != 0) continue;
    if (!S_ISDIR(file.st_mode)) {
      stamp += fmt::format("{} {} {}", file.st_size, file.st_ctim.tv_sec, file.st_ctim.tv_nsec);
      continue;
    }
    // Relevo creates and removes the directories of drop-ins.
    if (path.find("/systemd/system/") == std::string::npos)
      stamp += fmt::format("{} {} {} ", file.st_mode, file.st_uid, file.st_gid);
    for (const auto& entry : entries_of(path))
      if (const auto name = entry.filename().string(); !name.starts_with("zz-relevo") && !name.starts_with('.'))
        stamp += name + "/";
  }
  return stamp;
}

}  // namespace relevo::cli

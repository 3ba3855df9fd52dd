// Gives the pure search access to the file system. It runs on a thread, because a disk can hang.
#include "cli/diagnosis/doctor/data_scan.hpp"

#include <sys/stat.h>

#include <filesystem>

#include "cli/diagnosis/doctor/service_files.hpp"
#include "cli/diagnosis/doctor/service_host.hpp"
#include "common/io/local_time.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

PathStatus examine_entry(const std::string& path) {
  using enum PathStatus::Kind;
  struct stat entry{};
  if (::lstat(path.c_str(), &entry) != 0) return {};
  std::error_code ignored;
  if (S_ISLNK(entry.st_mode)) return {link, {}, std::filesystem::read_symlink(path, ignored).string()};
  return {S_ISREG(entry.st_mode) ? file : S_ISDIR(entry.st_mode) ? directory : other, WallTime{entry.st_mtime}};
}

std::vector<std::string> list_entry_names(const std::string& directory, std::size_t limit) {
  std::vector<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator at(directory, error), end; !error && at != end && names.size() < limit;
       at.increment(error))
    names.push_back(at->path().filename().string());
  return names;
}

std::optional<FoundData> search_here(const DataScope& scope, const takeover::DataUnit& unit,
                                     Clock::time_point deadline) {
  const auto now = io::local_now().at;
  const DataHost host{local_service_host(deadline, [] {}),
                      examine_entry,
                      list_entry_names,
                      read_local_mounts(scope.mount_points),
                      now,
                      WallTime{now.seconds - Clock::now().time_since_epoch() / 1s}};
  return search_data(host, unit, scope.node, scope.earlier);
}

}  // namespace

DataByUnit scan_data(const DataScope& scope, Clock::time_point deadline) {
  const auto shared = std::make_shared<const DataScope>(scope);
  Parallel<std::optional<FoundData>>::Jobs jobs;
  for (const auto& unit : scope.units) jobs.emplace_back([=] { return search_here(*shared, unit, deadline); });
  Parallel<std::optional<FoundData>> running(std::move(jobs), 1, deadline);
  DataByUnit results;
  for (std::size_t next = 0; const auto& unit : scope.units)
    if (auto found = running.take(next++).value_or(std::nullopt)) results[unit.name] = std::move(*found);
  return results;
}

void replace_data(takeover::DataPaths& paths, const std::string& node, const DataByUnit& results) {
  std::erase_if(paths, [&](const auto& one) { return one.node == node && results.contains(one.unit); });
  for (const auto& [unit, found] : results) paths.insert(found.paths.begin(), found.paths.end());
}

}  // namespace relevo::cli::doctor

// Writes AssertPathIsMountPoint=. Source: systemd.unit(5).
#include "resmgr/unit_guard/host/mount_assertions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/unit_guard/host/guard_files.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::unit_guard {
namespace {

constexpr std::string_view mount_setting = "AssertPathIsMountPoint=";

std::string assertion_path(const std::string& target) {
  return fmt::format("{}/{}.d/zz-relevo-mount.conf", guard_directory, target);
}

Status write_assertion(const std::string& target, const std::string& directory) {
  const auto path = assertion_path(target);
  if (directory.empty()) {
    remove_with_directory(path);
    // A power loss must not bring the file back.
    const auto parent = path.substr(0, path.rfind('/'));
    if (io::file_exists(path)) return fail(msg::unit_guard::not_deleted(path));
    return io::make_durable(io::file_exists(parent) ? parent : guard_directory);
  }
  const auto text = fmt::format(
      "# Relevo keeps the data of this unit on a disk that is mounted on {0}.\n"
      "# Without the mount, the unit would start with old or empty files. To allow that, delete this file\n"
      "# and run 'systemctl daemon-reload'.\n[Unit]\n{1}{0}\n",
      directory, mount_setting);
  return io::make_directories(path.substr(0, path.rfind('/')))
      .and_then([&] { return io::write_file_durably(path, text, 0644); })
      .and_then([] { return io::make_durable(guard_directory); });
}

}  // namespace

std::vector<std::string> assertion_paths(const std::string& directory) {
  std::vector<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator at(guard_directory, error), end; !error && at != end; at.increment(error))
    if (const auto target = at->path().stem().string();
        at->path().extension() == ".d" && asserted_mount(target) == directory)
      paths.push_back(assertion_path(target));
  std::ranges::sort(paths);
  return paths;
}

std::string asserted_mount(const std::string& target) {
  for (const auto& line : split(io::read_file(assertion_path(target), 1U << 20).value_or(""), '\n'))
    if (line.starts_with(mount_setting)) return line.substr(mount_setting.size());
  return {};
}

Status assert_mount(const std::vector<std::vector<std::string>>& units, const std::string& directory) {
  if (!directory.empty() && !can_assert_mount(directory)) return fail(msg::service::directory_invalid(directory));
  bool has_changed = false;
  Status done;
  for (const auto& members : units)
    for (const auto& member : members)
      if (const auto target = guard_target(member, members.front());
          done && member.ends_with(".service") && asserted_mount(target) != directory) {
        has_changed = true;
        done = write_assertion(target, directory);
      }
  if (const auto reloaded = has_changed ? systemctl({"daemon-reload"}) : ""; !reloaded) return pass(reloaded.error());
  return done;
}

}  // namespace relevo::unit_guard

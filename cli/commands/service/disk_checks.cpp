// Reads the superblock with blkid, and looks for mounts in the kernel and in /etc/fstab.
#include "cli/commands/service/disk_checks.hpp"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include "cli/diagnosis/doctor/storage.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/service.hpp"
#include "resmgr/doctor/boot_activation.hpp"

namespace relevo::cli::service_command {
namespace {

/// An exclusive open fails while a block device is mounted in any namespace, or is part of another device.
/// Source: open(2).
bool is_busy(const std::string& device) {
  const io::Fd opened(::open(device.c_str(), O_RDONLY | O_EXCL | O_CLOEXEC));
  return !opened.valid() && errno == EBUSY;
}

bool is_mount_point(const std::string& directory) {
  return std::ranges::any_of(split(io::read_file("/proc/self/mounts").value_or(""), '\n'), [&](const auto& line) {
    const auto fields = words(line);
    return fields.size() > 1 && fields[1] == directory;
  });
}

/// Returns a tag of the file system, such as TYPE, or an empty string. The option -p bypasses the cache of blkid.
std::string superblock_tag(const std::string& device, const std::string& tag) {
  return std::string(trim(run_tool("blkid", {"-p", "-o", "value", "-s", tag, device}).value_or("")));
}

}  // namespace

bool has_new_files_below_mount(const std::string& directory, const std::string& reference) {
  // The unmount affects only the new namespace.
  const auto* script =
      R"(umount --lazy -- "$1" 2>/dev/null; [ ! -d "$1" ] || find "$1/" -type f -cnewer "$2" -print -quit)";
  return run_tool("unshare", {"--mount", "sh", "-c", script, "sh", directory, reference}) != "";
}

void check_disk(const service::FileSystem& wanted, const service::FileSystem& mounted, service::NodeReport& report) {
  auto& problems = report.problems;
  std::error_code ignored;
  // This test comes first, because opening another kind of device can have an effect.
  if (!std::filesystem::is_block_file(wanted.device, ignored))
    return problems.push_back(msg::service::device_missing(wanted.device));
  if (!find_tool("blkid")) return problems.push_back(msg::service::tool_missing("blkid"));
  if (superblock_tag(wanted.device, "TYPE") != wanted.type)
    return problems.push_back(msg::service::file_system_missing(wanted.device, wanted.type));
  report.file_system_uuid = superblock_tag(wanted.device, "UUID");
  // The agent runs fsck before each mount, except for the types that need none.
  if (wanted.type.starts_with("ext") && !find_tool("fsck." + wanted.type))
    problems.push_back(msg::service::tool_missing("fsck." + wanted.type));

  const auto host = doctor::local_host_view();
  if (is_busy(wanted.device) &&
      (mounted.device.empty() || host.resolve(wanted.device) != host.resolve(mounted.device))) {
    problems.push_back(msg::service::device_busy(wanted.device));
  } else if (wanted.directory != mounted.directory) {
    if (is_mount_point(host.resolve(wanted.directory)))
      problems.push_back(msg::service::directory_mounted(wanted.directory));
    else if (std::filesystem::is_directory(wanted.directory, ignored) &&
             !std::filesystem::is_empty(wanted.directory, ignored))
      report.warnings.push_back(msg::service::directory_not_empty(wanted.directory));
  }
  // udev has no links for a file system that another node has created, so the tags are compared too.
  for (const auto& source :
       {wanted.device, "UUID=" + report.file_system_uuid, "LABEL=" + superblock_tag(wanted.device, "LABEL")})
    if (const auto line = relevo::doctor::find_automatic_mount(host, source, wanted.directory))
      return problems.push_back(
          msg::service::with_remedy(msg::doctor::in_fstab(*line, wanted.directory), msg::doctor::fix_fstab()));
}

}  // namespace relevo::cli::service_command

// Creates the backup with tar, which preserves owners and symbolic links.
#include "cli/import/pacemaker/backup.hpp"

#include <filesystem>
#include <vector>

#include "cli/support/private_temp_dir.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/migrate.hpp"

namespace relevo::cli::migrate {
namespace {

constexpr std::size_t max_backup_size = 256U << 20;

/// Relative to `/`, as tar expects. The symbolic links record which services start at boot.
const std::vector<std::string> backup_paths = {
    "etc/corosync",
    "etc/pacemaker",
    "etc/default/corosync",
    "etc/default/pacemaker",
    "etc/default/sbd",
    "etc/sysconfig/corosync",
    "etc/sysconfig/pacemaker",
    "etc/sysconfig/sbd",
    "etc/systemd/system/multi-user.target.wants/corosync.service",
    "etc/systemd/system/multi-user.target.wants/pacemaker.service",
    "etc/systemd/system/multi-user.target.wants/pcsd.service",
    "var/lib/pacemaker/cib/cib.xml",
    "var/lib/pacemaker/cib/cib.xml.sig",
    "var/lib/pacemaker/lrm/secrets",
};

}  // namespace

Status back_up(const std::string& file) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::exists(fs::symlink_status(file, error)))
    return fail(ErrorKind::exists, msg::migrate::backup_file_exists(file));
  std::vector<std::string> arguments = {"--create", "--bzip2", "--directory", "/", "--file"};
  const PrivateTempDir folder;
  if (auto made = folder.check(); !made) return made;
  const auto archive = arguments.emplace_back(folder.path() + "/archive");
  const auto option_count = arguments.size();
  for (const auto& path : backup_paths)
    if (fs::exists(fs::symlink_status("/" + path, error))) arguments.push_back(path);
  if (arguments.size() == option_count) return fail(ErrorKind::not_found, msg::migrate::nothing_to_back_up());
  if (const auto packed = run_tool("tar", arguments); !packed) return pass(packed.error());
  // The archive contains the cluster key, so it is built in a private directory and copied with mode 0600.
  const auto content = io::read_file(archive, max_backup_size);
  if (!content) return pass(content.error());
  return io::write_file_durably(file, *content, 0600);
}

}  // namespace relevo::cli::migrate

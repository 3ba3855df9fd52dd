// Creates the backup with tar, which preserves owners and symbolic links.
#include "cli/migrate/backup.hpp"

#include <filesystem>
#include <vector>

#include "cli/support/private_folder.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"

namespace relevo::cli::migrate {
namespace {

constexpr std::size_t largest_backup = 256U << 20;

/// Relative to `/`, as tar expects. The symbolic links record which services start at boot.
const std::vector<std::string> kept_paths = {
    "etc/corosync",
    "etc/pacemaker",
    "etc/default/corosync",
    "etc/default/pacemaker",
    "etc/default/sbd",
    "etc/systemd/system/multi-user.target.wants/corosync.service",
    "etc/systemd/system/multi-user.target.wants/pacemaker.service",
    "etc/systemd/system/multi-user.target.wants/pcsd.service",
    "var/lib/pacemaker/cib/cib.xml",
    "var/lib/pacemaker/cib/cib.xml.sig",
};

}  // namespace

Status back_up(const std::string& file) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::exists(fs::symlink_status(file, error)))
    return fail(ErrorKind::exists, "{} is there already: name another file", file);
  std::vector<std::string> words = {"--create", "--bzip2", "--directory", "/", "--file"};
  const PrivateFolder folder;
  if (auto made = folder.check(); !made) return made;
  const auto archive = words.emplace_back(folder.path() + "/archive");
  const auto fixed = words.size();
  for (const auto& path : kept_paths)
    if (fs::exists(fs::symlink_status("/" + path, error))) words.push_back(path);
  if (words.size() == fixed)
    return fail(ErrorKind::not_found, "there is nothing of Corosync and Pacemaker on this node");
  if (const auto packed = run_tool("tar", words); !packed) return pass(packed.error());
  // The archive contains the cluster key, so it is built in a private directory and copied with mode 0600.
  const auto content = io::read_file(archive, largest_backup);
  if (!content) return pass(content.error());
  return io::write_file_durably(file, *content, 0600);
}

}  // namespace relevo::cli::migrate

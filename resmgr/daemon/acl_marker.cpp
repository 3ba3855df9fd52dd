// The file is not synced, because that would block the loop. The daemon restores it from the CIB at each start.
#include "resmgr/daemon/acl_marker.hpp"

#include <fcntl.h>

#include <cerrno>
#include <filesystem>

#include "common/io/acl_marker.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/acl.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::resmgr {

void update_acl_marker(const io::Root& root, const cib::Document& document) {
  namespace fs = std::filesystem;
  const auto path = io::acl_marker_path(root);
  const bool is_enabled = cib::bool_option(document, "enable-acl");
  if (io::file_exists(path) == is_enabled) return;
  std::error_code error;
  if (is_enabled) {
    // The unprivileged relevo-hostd must be able to find the file. The systemd units set the same permission.
    fs::permissions(root.state_dir(), fs::perms::others_exec, fs::perm_options::add, error);
    if (!io::Fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644)).valid())
      error.assign(errno, std::generic_category());
  } else if (document.version().epoch != 0) {  // The empty CIB that replaces a damaged one does not disable ACLs.
    fs::remove(path, error);
  }
  if (error) log::write(Level::error, msg::acl::marker_failed(error.message()));
}

}  // namespace relevo::resmgr

// The file is not synced. The daemon restores it from the CIB at each start.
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
namespace {

void write_acl_marker(const io::Root& root, bool is_enabled) {
  namespace fs = std::filesystem;
  const auto path = io::acl_marker_path(root);
  if (io::file_exists(path) == is_enabled) return;
  std::error_code error;
  if (is_enabled) {
    // The unprivileged relevo-hostd must be able to find the file. The systemd units set the same permission.
    fs::permissions(root.state_dir(), fs::perms::others_exec, fs::perm_options::add, error);
    if (!io::Fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644)).valid())
      error.assign(errno, std::generic_category());
  } else {
    fs::remove(path, error);
  }
  if (error) log::write(Level::error, msg::acl::marker_failed(error.message()));
}

}  // namespace

void update_acl_marker(io::Loop& loop, const io::Root& root, const cib::Document& document) {
  const bool is_enabled = cib::bool_option(document, "enable-acl");
  // The empty CIB that replaces a damaged one does not disable ACLs.
  if (!is_enabled && document.version().epoch == 0) return;
  loop.offload([root, is_enabled] { write_acl_marker(root, is_enabled); }, [] {});
}

}  // namespace relevo::resmgr

// Checks of files before a start. The daemons check again: this only makes the words reach the person who asked.
#include "cli/supervisor/preflight.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {

std::string key_path(const io::Root& root, const config::ClusterConfig& config) {
  return config.totem.keyfile.empty() ? usual_key_path(root) : root.prefix + config.totem.keyfile;
}

std::string usual_key_path(const io::Root& root) {
  return config_path(root) == root.corosync_conf() ? root.corosync_authkey() : root.authkey();
}

std::string config_path(const io::Root& root) {
  if (!io::file_exists(root.cluster_conf()) && io::file_exists(root.corosync_conf())) return root.corosync_conf();
  return root.cluster_conf();
}

Result<config::ClusterConfig> check_config(const io::Root& root) {
  const auto path = config_path(root);
  if (!io::file_exists(path)) return fail(ErrorKind::not_found, msg::supervisor::config_missing(path));
  const auto text = io::read_file(path, 1U << 20);
  if (!text) return pass(text.error());
  auto config = config::parse_cluster_config(*text, path);
  if (!config) return pass(config.error());
  if (config->nodes.empty()) return fail(ErrorKind::invalid, msg::supervisor::nodelist_empty(path));
  return config;
}

Status check_key(const io::Root& root, const config::ClusterConfig& config) {
  const auto path = key_path(root, config);
  struct stat info{};
  if (::lstat(path.c_str(), &info) != 0)
    return fail(ErrorKind::not_found, msg::supervisor::key_missing(path, io::errno_text(errno)));
  if (!S_ISREG(info.st_mode)) return fail(ErrorKind::invalid, msg::supervisor::key_not_regular_file(path));
  if ((info.st_mode & 077) != 0)
    return fail(ErrorKind::permission,
                msg::supervisor::key_mode_too_open(path, fmt::format("{:04o}", info.st_mode & 07777)));
  if (info.st_uid != 0 && info.st_uid != ::geteuid())
    return fail(ErrorKind::permission, msg::supervisor::key_wrong_owner(path, info.st_uid));
  if (info.st_size < 32 || info.st_size > 65536)
    return fail(ErrorKind::invalid, msg::supervisor::key_wrong_size(path, info.st_size));
  return {};
}

}  // namespace relevo::cli::supervisor

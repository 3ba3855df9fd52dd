// Writing the configuration and asking for it to be taken over; see config_change.hpp.
#include "cli/session/config_change.hpp"

#include <sys/stat.h>

#include <nlohmann/json.hpp>

#include "cli/session/fencing_layout.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/supervisor/preflight.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/edit/config_version.hpp"
#include "common/config/normalize_text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/session.hpp"

namespace relevo::cli::session {
namespace {

/// Longer than the daemon itself waits for the votes of the others.
constexpr Duration reload_limit = std::chrono::seconds(60);

Status write(const std::string& path, const std::string& text) {
  struct stat status {};
  const mode_t mode = ::stat(path.c_str(), &status) == 0 ? status.st_mode & 0777 : 0644;
  return io::write_file_durably(path, text, mode);
}

Status check(const ConfigFile& file, const std::string& text) {
  const auto parsed = config::parse_cluster_config(text, file.path);
  return parsed ? check_fencing_change(file, text) : Status(pass(parsed.error()));
}

/// Returns `text` with a higher config_version than the file has, if the two differ. If this node lost power before the
/// reload, it would otherwise return with other settings under the same version, and one node would have to leave.
Result<std::string> with_next_version(const ConfigFile& file, const std::string& text) {
  const auto before = config::parse_cluster_config(file.text, file.path);
  const auto after = config::parse_cluster_config(text, file.path);
  if (text == file.text || !before || !after || after->totem.config_version > before->totem.config_version) return text;
  return config::set_config_version(text, before->totem.config_version + 1);
}

/// Returns whether the daemon reports a lower config_version than `text` has.
bool is_ahead_of_daemon(RingDaemon& daemon, const ConfigFile& file, const std::string& text) {
  const auto status = daemon.report("status");
  const auto parsed = config::parse_cluster_config(text, file.path);
  return status && parsed &&
         status->value("/configuration/version"_json_pointer, UINT64_MAX) < parsed->totem.config_version;
}

/// Restores the previous text after the cluster has rejected `text`, unless another process has changed the file.
/// Returns `cause`, with an explanation if the file was not restored.
UserMessage restore_file(const ConfigFile& file, const std::string& text, const UserMessage& cause) {
  const auto now = io::read_file(file.path, config::max_config_size);
  if (!now || *now != text) return msg::session::config_changed_concurrently(cause, file.path);
  const auto written = write(file.path, file.text);
  return written ? cause : msg::session::config_restore_failed(cause, file.path, written.error().reason);
}

}  // namespace

Result<ConfigFile> read_config_file(const io::Root& root) {
  const auto path = supervisor::config_path(root);
  if (!io::file_exists(path)) return fail(ErrorKind::not_found, msg::session::config_missing(path));
  auto text = io::read_file(path, config::max_config_size);
  auto plain = text ? config::normalize_text(*text, path) : std::move(text);  // what is put into it is plain
  if (!plain) return pass(plain.error());
  return ConfigFile{path, std::move(*plain), root};
}

Result<std::string> change_everywhere(const std::string& root, const ConfigFile& file, const std::string& text) {
  if (auto good = check(file, text); !good) return pass(good.error());
  auto daemon = RingDaemon::connect(root, reload_limit);
  if (!daemon && daemon.error().kind == ErrorKind::not_connected)
    return fail(ErrorKind::not_connected, msg::session::change_needs_running_cluster(daemon.error().reason));
  if (!daemon) return pass(daemon.error());
  const auto newer = with_next_version(file, text);
  if (!newer) return pass(newer.error());
  if (auto written = write(file.path, *newer); !written) return pass(written.error());
  auto done = (*daemon)->command("reload");
  // The edit has changed no setting. A version that was never in force would conflict with the cluster's next change.
  if (done && *newer != text && is_ahead_of_daemon(**daemon, file, *newer))
    if (auto written = write(file.path, text); !written) return pass(written.error());
  if (done) return done;
  const auto& error = done.error();
  if (error.kind == ErrorKind::timeout || error.kind == ErrorKind::not_connected)
    return fail(ErrorKind::timeout, msg::session::change_unconfirmed(error.reason, file.path));
  return fail(error.kind, restore_file(file, *newer, error.reason));
}

Status change_here(const ConfigFile& file, const std::string& text) {
  if (auto good = check(file, text); !good) return good;
  return write(file.path, text);
}

}  // namespace relevo::cli::session

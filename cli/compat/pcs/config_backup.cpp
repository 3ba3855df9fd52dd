// Creates the backup archive, and restores it to a running cluster or to the files of a stopped node.
#include "cli/compat/pcs/config_backup.hpp"

#include <unistd.h>

#include <filesystem>

#include <fmt/format.h>

#include "cli/admin/cib/old_configuration.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/session/secrets.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/output.hpp"
#include "cli/support/private_temp_dir.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/supervisor.hpp"
#include "common/witness/credentials.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/fence_devices_file.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::cli::pcs {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_backup_size = 256U << 20;

/// A file in the backup, and the permissions with which it is restored.
struct BackupFile {
  std::string path;  ///< without the --root prefix
  mode_t mode;
};

/// Returns the file that records which fence devices are distrusted.
std::string fence_devices_file() { return io::Root{""}.cib_file() + std::string(model::fence_devices_suffix); }

std::vector<BackupFile> backup_files() {
  const io::Root top{""};
  return {{top.cluster_conf(), 0644},
          {top.corosync_conf(), 0644},
          {top.authkey(), 0400},
          {top.corosync_authkey(), 0400},
          {"/etc/default/sbd", 0644},
          {"/etc/sysconfig/sbd", 0644},
          {"/etc/modules-load.d/relevo-softdog.conf", 0644},
          {"/etc/relevo/arbiter.token", 0600},
          {fmt::format("{}/{}", top.config_dir(), witness::credentials_file), 0600},
          {fmt::format("{}/{}", top.config_dir(), witness::ca_file), 0600},
          {fmt::format("{}/{}{}", top.config_dir(), witness::credentials_file, witness::previous_suffix), 0600},
          {fmt::format("{}/{}{}", top.config_dir(), witness::ca_file, witness::previous_suffix), 0600},
          {top.cib_file(), 0640},
          {fence_devices_file(), 0640}};
}

Status write_with_parents(const std::string& path, const std::string& content, mode_t mode) {
  if (auto made = io::make_directories(fs::path(path).parent_path().string()); !made) return made;
  return io::write_file_durably(path, content, mode);
}

Status copy_secret_keys(const io::Root& from, const io::Root& to) {
  return secrets::load_keys(from).and_then([&](const secrets::Keys& keys) { return secrets::save_keys(to, keys); });
}

/// Returns a session with the cluster, or nullopt if the cluster is not running on this node.
Result<std::optional<Session>> running_cluster(const Arguments& arguments) {
  auto session = Session::open(arguments);
  if (session) return std::optional(std::move(*session));
  if (session.error().kind == ErrorKind::not_connected) return std::optional<Session>();
  return pass(session.error());
}

/// Copies this node's files into `dir` and returns their number. The CIB of a running cluster is read live.
Result<int> collect(const Arguments& arguments, const std::string& dir) {
  const auto root = io::find_root(arguments.root).prefix;
  auto running = running_cluster(arguments);
  if (!running) return pass(running.error());
  int count = 0;
  for (const auto& [path, mode] : backup_files()) {
    const bool is_live = *running && path == io::Root{""}.cib_file();
    if (!is_live && !io::file_exists(root + path)) continue;
    const auto content = is_live ? Result<std::string>((*running)->document().text()) : io::read_file(root + path);
    if (!content) return pass(content.error());
    if (auto ok = write_with_parents(dir + path, *content, 0600); !ok) return pass(ok.error());
    ++count;
  }
  if (auto ok = copy_secret_keys({root}, {dir}); !ok) return pass(ok.error());
  return count;
}

Result<std::string> read_archive(const Arguments& arguments) {
  if (!arguments.empty()) return io::read_file(arguments.words.front(), max_backup_size);
  if (::isatty(STDIN_FILENO) != 0) return fail(ErrorKind::invalid, msg::pcs::backup_not_given());
  return io::read_file("/dev/stdin", max_backup_size);
}

/// Replaces the configuration section of the running cluster's CIB. cluster.conf and authkey are not restored.
Status restore_in_cluster(Session& session, const Arguments& arguments, const std::string& dir) {
  const auto text = io::read_file(dir + io::Root{""}.cib_file());
  if (!text) return fail(ErrorKind::invalid, msg::pcs::backup_without_cib());
  const auto document = cib::Document::parse(*text);
  if (!document) return in_context(document.error(), msg::pcs::backup_cib_invalid());
  const auto keys = secrets::load_keys({dir});
  if (!keys) return pass(keys.error());
  if (!keys->empty() && !arguments.plan)
    if (auto shared = session::share_secret_keys(session, *keys); !shared) return shared;
  const auto operations = [&] {
    return std::vector<cib::Operation>{{cib::Verb::replace, "configuration", xml::print(document->configuration())}};
  };
  auto done = cib_admin::commit_old_configuration(session, {operations, manifest::Origin::backup}, arguments);
  if (!done || arguments.plan) return done;
  fmt::print(stderr, "{}\n", msg::pcs::cib_restored());
  const auto current = io::read_file(io::find_root(arguments.root).cluster_conf());
  const auto saved = io::read_file(dir + io::Root{""}.cluster_conf());
  if (current && saved && *current != *saved) print_warning(msg::pcs::cluster_conf_not_restored());
  return done;
}

/// With its record of the witness, the node could claim the vote for the old CIB of the backup.
Status forget_witness_state(const io::Root& root) {
  for (const auto& path : {root.run_dir() + "/witness-vote", root.state_dir() + "/witness"})
    if (std::error_code error; !fs::remove(path, error) && error) return fail(msg::supervisor::remove_failed(path));
  // A power loss must not bring the record back.
  return io::file_exists(root.state_dir()) ? io::make_durable(root.state_dir()) : Status();
}

/// Returns the text of the backup's CIB with the state of the CIB on this node's disk, which may be missing.
std::string with_stored_state(const io::Root& root, const std::string& text) {
  const auto saved = cib::Document::parse(text);
  // The resource manager reports a damaged CIB when it starts.
  if (!saved) return text;
  const auto restored = saved->clone();
  for (const auto& warning :
       manifest::keep_present_state(session::read_stored_cib(root), restored, manifest::Origin::whole_cluster))
    print_warning(warning);
  return xml::equal(saved->configuration(), restored.configuration()) ? text : restored.disk_text();
}

/// Writes the files of the backup to this node. With --plan, only lists them.
Status restore_files(const Arguments& arguments, const std::string& dir) {
  const auto root = io::find_root(arguments.root);
  if (!arguments.plan)
    if (auto ok = copy_secret_keys({dir}, root); !ok) return ok;
  int count = 0;
  for (const auto& [path, mode] : backup_files()) {
    if (!io::file_exists(dir + path)) continue;
    if (count == 0 && !arguments.plan)
      if (auto ok = forget_witness_state(root); !ok) return ok;
    // This node's own verdicts are newer, and may distrust a device that the backup still trusts.
    if (path == fence_devices_file() && io::file_exists(root.prefix + path)) continue;
    auto content = io::read_file(dir + path);
    if (!content) return pass(content.error());
    if (path == io::Root{""}.cib_file()) content = with_stored_state(root, *content);
    if (arguments.plan)
      fmt::print("Would restore {}{}\n", root.prefix, path);
    else if (auto ok = write_with_parents(root.prefix + path, *content, mode); !ok)
      return ok;
    ++count;
  }
  if (count == 0) return fail(ErrorKind::invalid, msg::pcs::not_a_backup());
  if (arguments.plan) {
    fmt::print("Nothing was changed.\n");
    return {};
  }
  // The old signature does not match the restored CIB. An unsigned CIB counts as installed by the administrator.
  std::error_code ignored;
  if (io::file_exists(dir + io::Root{""}.cib_file())) fs::remove(root.cib_file() + ".sig", ignored);
  fmt::print(stderr, "{}\n", msg::pcs::files_restored(count));
  return {};
}

}  // namespace

Status config_backup(const Arguments& arguments) {
  if (arguments.words.size() > 1) return usage_error("config backup");
  if (auto ok = need_live(arguments); !ok) return ok;
  PrivateTempDir dir;
  if (auto ok = dir.check(); !ok) return ok;
  const auto count = collect(arguments, dir.path());
  if (!count) return pass(count.error());
  if (*count == 0) return fail(ErrorKind::not_found, msg::pcs::nothing_to_back_up());
  const auto content = dir.to_archive();
  if (!content) return pass(content.error());
  if (arguments.empty()) {
    fmt::print("{}", *content);
    return {};
  }
  return io::write_file_durably(archive_name(arguments.words.front()), *content, 0600);
}

Status config_restore(const Arguments& arguments) {
  if (arguments.words.size() > 1) return usage_error("config restore");
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto archive = read_archive(arguments);
  if (!archive) return pass(archive.error());
  PrivateTempDir dir, archive_dir;
  for (const auto* one : {&dir, &archive_dir})
    if (auto ok = one->check(); !ok) return ok;
  const auto file = archive_dir.path() + "/archive";
  if (auto ok = write_with_parents(file, *archive, 0600); !ok) return ok;
  const auto unpacked = run_tool("tar", {"--extract", "--no-same-owner", "--file", file, "--directory", dir.path()});
  if (!unpacked) return fail(ErrorKind::invalid, msg::pcs::backup_not_extractable());
  auto running = running_cluster(arguments);
  if (!running) return pass(running.error());
  if (!*running) return restore_files(arguments, dir.path());
  if (arguments.has("--local")) return fail(ErrorKind::invalid, msg::pcs::restore_local_while_running());
  return restore_in_cluster(**running, arguments, dir.path());
}

}  // namespace relevo::cli::pcs

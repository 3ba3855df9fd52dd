// `relevo cluster destroy` on this node.
#include "cli/supervisor/destroy.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <filesystem>

#include "cli/supervisor/release_guards.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/supervisor/stop.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/supervisor.hpp"
#include "common/witness/credentials.hpp"

namespace relevo::cli::supervisor {
namespace {

namespace fs = std::filesystem;

/// Moves a file or a directory. Errors: it cannot be copied. The source is then unchanged.
Status move_to_backup(const std::string& from, const std::string& to) {
  std::error_code error, ignored;
  if (!fs::exists(from, error)) return {};
  fs::rename(from, to, error);
  if (!error) return {};
  // rename(2) fails across file systems.
  fs::copy(from, to, fs::copy_options::recursive | fs::copy_options::overwrite_existing, error);
  if (error) {
    fs::remove(to, ignored);  // a truncated copy
    return fail(msg::supervisor::backup_failed(from, to, error.message()));
  }
  fs::remove_all(from, ignored);
  return {};
}

/// Moves the node's state, keys and configuration to the directory `destroyed`, so that an accidental destroy can be
/// recovered from. The configuration files are moved last. If the command is interrupted before that, the node still
/// counts as configured, and the next run adds to the same backup.
Status back_up_cluster_files(const io::Root& root) {
  const auto backup_dir = root.state_dir() + "/destroyed";
  const std::vector<std::string> configs = {root.cluster_conf(), root.corosync_conf()};
  std::error_code error;
  const auto backup_path = [&](const std::string& from) {
    const auto to = backup_dir + "/" + fs::path(from).filename().string();
    // Both keys have the file name `authkey`. Relevo's key is moved first.
    return from == root.corosync_authkey() && fs::exists(to, error) ? backup_dir + "/corosync-authkey" : to;
  };
  // With its old record of the witness, a recovered node could claim a vote that it no longer has.
  for (const auto& file : {root.run_dir() + "/witness-vote", root.state_dir() + "/witness"}) fs::remove(file, error);
  std::vector<std::string> all;
  for (const auto& entry : fs::directory_iterator(root.state_dir(), error))
    // `prepared` holds the files of a pending cluster setup (cli/hostd/helper/staging.cpp).
    // `migration-pacemaker` lists the units that a migration has masked, and the masks stay.
    // `saved-files` has the edits that `relevo service sync` has displaced, and the next destroy would delete them.
    if (const auto name = entry.path().filename();
        name != "prepared" && name != "destroyed" && name != "migration-pacemaker" && name != "saved-files")
      all.push_back(entry.path().string());
  for (const std::string name : {witness::credentials_file, witness::ca_file})
    for (const auto& variant : {name, name + witness::previous_suffix})
      if (const auto file = fs::path(root.config_dir()) / variant; fs::exists(file, error))
        all.push_back(file.string());
  for (const auto& file : {root.authkey(), root.corosync_authkey(), configs[0], configs[1]})
    if (fs::exists(file, error)) all.push_back(file);
  if (all.empty()) return {};
  // The complete backup of an earlier destroy is replaced. It has a configuration file and no `incomplete` file.
  const auto incomplete = backup_dir + "/incomplete";
  const bool is_complete = !fs::exists(incomplete, error) &&
                           std::any_of(configs.begin(), configs.end(),
                                       [&](const auto& file) { return fs::exists(backup_path(file), error); });
  if (is_complete) fs::remove_all(backup_dir, error);
  if (auto made = io::make_directories(backup_dir, 0700); !made) return made;
  if (auto marked = io::write_file_durably(incomplete, "", 0600); !marked) return marked;
  for (const auto& path : all)
    if (auto moved = move_to_backup(path, backup_path(path)); !moved) return moved;
  for (const auto& file : configs)
    if (fs::exists(file, error)) return fail(ErrorKind::permission, msg::supervisor::remove_failed(file));
  fs::remove(incomplete, error);
  return {};
}

/// Takes a lock that serializes destroy commands. relevo-hostd may repeat its request while the first is still running.
io::Fd acquire_destroy_lock(const io::Root& root) {
  (void)io::make_directories(root.run_dir(), 0755);
  io::Fd lock(::open((root.run_dir() + "/destroy.lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (lock.valid()) (void)::flock(lock.get(), LOCK_EX);
  return lock;
}

}  // namespace

int destroy_local_node(const io::Root& root) {
  const auto destroy_lock = acquire_destroy_lock(root);
  if (any_daemon(what_runs(root))) {
    print_line("Shutting down the cluster on this node...");
    const auto code = stop_local_node(root, false);
    // The stop may have failed only because another command stopped the cluster at the same time.
    if (code != exit_ok && any_daemon(what_runs(root))) return code;
  }
  // A guard that cannot be released stays, with a warning. That is safe, so the node can still leave.
  (void)release_guards(root);
  print_line("Removing all cluster configuration files...");
  if (auto disabled = ServiceManager::select(root)->set_enabled(false); !disabled) return print_error(disabled.error());
  if (auto moved = back_up_cluster_files(root); !moved) return print_error(moved.error());
  say("A backup of the removed files is kept in {}/destroyed until the next 'relevo cluster destroy'.",
      root.state_dir());
  return exit_ok;
}

}  // namespace relevo::cli::supervisor

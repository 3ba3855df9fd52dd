// Writes the files of a change after an undo record, which has the previous text of each file.
#include "cli/admin/sbd/node_files.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "cli/admin/sbd/cluster.hpp"
#include "common/config/edit/config_version.hpp"
#include "common/config/edit/fencing.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/io/config_file.hpp"

namespace relevo::cli::sbd_admin {
namespace {

namespace fs = std::filesystem;

std::string undo_path(const io::Root& root) { return root.run_dir() + "/sbd-undo"; }

/// Creates or replaces a file. It keeps the mode of an existing file, and follows a symbolic link.
Status replace_file(const std::string& path, std::string_view text) {
  std::error_code error;
  const auto file = fs::weakly_canonical(path, error);
  if (error) return fail(msg::general::context(path, error.message()));
  if (auto made = io::make_directories(file.parent_path()); !made) return made;
  const auto mode = fs::status(file, error).permissions() & fs::perms::all;
  return io::write_file_durably(file, text, error ? 0644 : static_cast<mode_t>(mode));
}

Result<std::string> edited_settings(const io::Root& root, const sbd::Variables& changes) {
  const auto names = sbd::variable_names();
  for (const auto& [name, value] : changes)
    if (std::ranges::count(names, name) == 0) return fail(ErrorKind::invalid, msg::sbd_command::request_invalid());
  const auto text = sbd::read_config_text(root);
  if (!text) return pass(text.error());
  auto edited = sbd::with_variables(*text, changes);
  if (const auto valid = sbd::parse_config(edited); !valid) return in_context(valid.error(), sbd::config_path(root));
  return edited;
}

/// Returns the new text of each file, by its path.
Result<std::map<std::string, std::string>> edited_files(const io::Root& root, const FileChange& change) {
  std::map<std::string, std::string> files;
  if (!change.variables.empty()) {
    const auto text = edited_settings(root, change.variables);
    if (!text) return pass(text.error());
    files[sbd::config_path(root)] = *text;
  }
  if (change.loads_softdog_at_boot) files[root.prefix + "/etc/modules-load.d/relevo-softdog.conf"] = "softdog\n";
  if (!change.enabled) return files;
  const auto cluster = read_cluster(root);
  if (!cluster) return pass(cluster.error());
  if (cluster->live) return fail(msg::sbd_command::running_elsewhere());
  // With a higher version, a node that misses this change adopts it when it joins.
  auto text = config::set_watchdog_fencing(cluster->file.text, *change.enabled);
  if (text) text = config::set_config_version(*text, cluster->config.totem.config_version + 1);
  if (!text) return pass(text.error());
  files[cluster->file.path] = *text;
  return files;
}

}  // namespace

Status change_local_files(const io::Root& root, const std::string& id, const FileChange& change) {
  const auto files = edited_files(root, change);
  if (!files) return pass(files.error());
  Writer undo;
  undo.text(id);
  for (const auto& [path, text] : *files) {
    const auto previous = io::read_file(path);
    if (!previous && previous.error().kind != ErrorKind::not_found) return pass(previous.error());
    undo.text(path);
    undo.boolean(previous.has_value());
    undo.text(previous.value_or(""));
  }
  if (auto made = io::make_directories(root.run_dir()); !made) return made;
  if (auto saved = io::write_file_durably(undo_path(root), as_text(undo.view()), 0600); !saved) return saved;
  for (const auto& [path, text] : *files)
    if (auto written = replace_file(path, text); !written) return written;
  return {};
}

Status restore_local_files(const io::Root& root, const std::string& id) {
  const auto record = io::read_file(undo_path(root));
  if (!record) return record.error().kind == ErrorKind::not_found ? Status() : pass(record.error());
  Reader undo(as_bytes(*record));
  if (undo.text() != id) return {};
  while (undo.left() > 0) {
    const auto path = undo.text();
    const bool existed = undo.boolean();
    const auto text = undo.text();
    if (!undo.ok()) return fail(msg::sbd_command::request_invalid());
    std::error_code error;
    if (!existed && io::file_exists(path) && !fs::remove(path, error))
      return fail(msg::general::context(path, error.message()));
    if (existed && io::read_file(path) != text)
      if (auto written = replace_file(path, text); !written) return written;
  }
  return {};
}

}  // namespace relevo::cli::sbd_admin

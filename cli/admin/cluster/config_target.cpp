// Chooses between a plain file and a change on all nodes.
#include "cli/admin/cluster/config_target.hpp"

#include "cli/session/user_file.hpp"
#include "cli/support/output.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/normalize_text.hpp"
#include "common/config/options.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cluster_config.hpp"

namespace relevo::cli::cluster_admin {
namespace {

Result<session::ConfigFile> read_named_file(const std::string& path) {
  auto text = io::read_file(path, config::max_config_size);
  if (text) text = config::normalize_text(*text, path);
  if (!text) return pass(text.error());
  return session::ConfigFile{path, *text};
}

Status write_named_file(const std::string& path, const std::string& text) {
  if (const auto syntax = config::parse_sections(text, path); !syntax) return pass(syntax.error());
  if (auto written = session::write_user_file(path, text, 0644); !written) return written;
  if (const auto usable = config::parse_cluster_config(text, path); !usable)
    print_warning(msg::cluster_config::file_not_usable(usable.error().reason));
  return {};
}

/// Only the running daemon distributes a change. Nodes whose files differ but have the same version cannot join.
Status change_cluster_config(const ConfigTarget& target, const session::ConfigFile& file, const std::string& text) {
  const auto done = session::change_everywhere(target.root, file, text);
  if (done) {
    print_line(*done);
    say("No restart is required.");
    return {};
  }
  if (done.error().kind != ErrorKind::not_connected || !target.force) return pass(done.error());
  if (auto changed = session::change_here(file, text); !changed) return changed;
  say("Changed {} on this node only. Copy the file to all other nodes before you start the cluster on any node.",
      file.path);
  return {};
}

}  // namespace

Result<ParsedConfig> read_config(const ConfigTarget& target) {
  const auto file =
      target.file.empty() ? session::read_config_file(io::find_root(target.root)) : read_named_file(target.file);
  if (!file) return pass(file.error());
  auto sections = config::parse_sections(file->text, file->path);
  if (!sections) return pass(sections.error());
  return ParsedConfig{*file, std::move(*sections)};
}

Status write_config(const ConfigTarget& target, const session::ConfigFile& file, const std::string& text) {
  if (text == file.text) return {};
  auto done = target.file.empty() ? change_cluster_config(target, file, text) : write_named_file(file.path, text);
  if (done) warn_about_ignored_options(file.text, text);
  return done;
}

void warn_about_ignored_options(const std::string& before, const std::string& after) {
  const auto old_config = config::parse_cluster_config(before, ""),
             new_config = config::parse_cluster_config(after, "");
  if (!new_config) return;
  for (const auto& [key, value] : new_config->raw) {
    const auto* row = config::find_raw_option(key);
    if (row == nullptr || row->use != config::Use::accepted) continue;
    // `cluster setup` writes these options by default.
    if (row->key == "cluster_uuid" || row->key == "timestamp" || value == "aes256" || value == "sha256") continue;
    if (!old_config || !old_config->raw.contains(key) || old_config->raw.at(key) != value)
      print_warning(msg::cluster_config::option_without_effect(key, row->why));
  }
}

}  // namespace relevo::cli::cluster_admin

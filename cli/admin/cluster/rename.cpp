// Checks that a name can be changed on this node, and writes the configuration.
#include "cli/admin/cluster/rename.hpp"

#include "cli/admin/cluster/config_options.hpp"
#include "cli/supervisor/running.hpp"
#include "common/config/edit/section_options.hpp"
#include "common/message/codes/cluster_config.hpp"

namespace relevo::cli::cluster_admin {

Status write_renamed_config(const ConfigTarget& target, const ParsedConfig& file, const std::string& text) {
  if (!target.file.empty() || text == file.text) return write_config(target, file, text);
  if (supervisor::any_daemon(supervisor::what_runs(io::find_root(target.root))))
    return fail(msg::cluster_config::rename_needs_stop());
  if (config::sections_at(file.sections, "nodelist.node").size() > 1 && !target.force)
    return fail(msg::cluster_config::rename_is_local());
  return session::change_here(file, text);
}

Status rename_cluster(const ConfigTarget& target, const std::string& name) {
  if (auto valid = check_config_value(name); !valid) return valid;
  const auto file = read_config(target);
  if (!file) return pass(file.error());
  if (target.file.empty() && !config::sections_at(file->sections, "quorum.device.net").empty())
    return fail(msg::cluster_config::rename_with_device());
  const auto text = config::set_options(file->text, "totem", {{"cluster_name", name}});
  return text ? write_renamed_config(target, *file, *text) : pass(text.error());
}

}  // namespace relevo::cli::cluster_admin

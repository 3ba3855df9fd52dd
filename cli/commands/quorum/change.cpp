// Applies an edit of the quorum section to a file or to the cluster.
#include "cli/commands/quorum/change.hpp"

#include "cli/commands/quorum/edits.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/config/cluster_config.hpp"
#include "common/message/codes/quorum_command.hpp"

namespace relevo::cli::quorum {
namespace {

void warn_if_both_nodes_are_needed(const std::string& path, const std::string& text) {
  const auto config = config::parse_cluster_config(text, path);
  if (!config || config->nodes.size() != 2) return;
  if (config->quorum.two_node || config->quorum.auto_tie_breaker || config->quorum.device.configured) return;
  say("Warning: the cluster now has two nodes and no quorum device. If one node fails, the other loses quorum. "
      "To prevent this, configure fencing, and run 'relevo crm corosync set quorum.two_node 1' and "
      "'relevo membership reload'.");
}

}  // namespace

std::vector<Option> target_options(const char* force_help) {
  return {root_option,
          {"--corosync_conf FILE", "Edit FILE instead of the live cluster configuration"},
          {"--force", force_help},
          {"--skip-offline", "Ignored; offline nodes do not prevent the change"}};
}

cluster_admin::ConfigTarget target_of(const Arguments& args) {
  return {.root = args.value("root"), .file = args.value("corosync_conf"), .force = args.has("force")};
}

int change_quorum(const cluster_admin::ConfigTarget& target, const QuorumEdit& edit) {
  const auto file = cluster_admin::read_config(target);
  if (!file) return print_error(file.error());
  auto text = edit(*file);
  // A cluster does not get two_node automatically. Without fencing, that option lets both nodes run a resource.
  if (text && !target.file.empty()) text = with_adjusted_two_node(*text);
  if (!text) return print_error(text.error());
  if (const auto done = cluster_admin::write_config(target, *file, *text); !done) {
    const bool is_stopped = done.error().kind == ErrorKind::not_connected;
    return print_error(done.error(), is_stopped ? msg::quorum_command::cluster_not_running_hint() : UserMessage());
  }
  warn_if_both_nodes_are_needed(file->path, *text);
  return exit_ok;
}

}  // namespace relevo::cli::quorum

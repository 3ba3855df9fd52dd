// Selects the fencing of a new cluster. This is the only code that enables watchdog fencing without being asked to.
#include "cli/admin/sbd/new_nodes.hpp"

#include <unistd.h>

#include "cli/admin/sbd/checks.hpp"
#include "cli/admin/sbd/node_requests.hpp"
#include "cli/admin/sbd/report.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "cli/admin/sbd/watchdogs.hpp"
#include "cli/session/fencing_layout.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/fencing.hpp"
#include "common/message/codes/sbd.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/io/config_file.hpp"

namespace relevo::cli::sbd_admin {
namespace {

bool has_three_votes(const config::ClusterConfig& config) {
  std::uint64_t votes = 0;
  for (const auto& node : config.nodes) votes += node.votes;
  return votes >= 3;
}

/// Returns the nodes that have no watchdog, if no node has another problem.
std::vector<std::string> nodes_for_softdog(const NodeReports& reports) {
  std::vector<std::string> nodes;
  for (const auto& [node, report] : reports) {
    if (report.lacks_watchdog)
      nodes.push_back(node);
    else if (!report.problem.empty())
      return {};
  }
  return nodes;
}

bool accepts_softdog(const std::vector<std::string>& nodes) {
  return ::isatty(STDIN_FILENO) == 1 && ::isatty(STDOUT_FILENO) == 1 &&
         says_yes(
             fmt::format("No watchdog was found on {}.\nThe softdog kernel module can replace it, but cannot reset "
                         "a node whose kernel hangs.\nUse softdog for fencing? [y/N] ",
                         join(nodes, ", ")));
}

/// Returns the reports if the new cluster can use watchdog fencing. It loads softdog only after all other checks.
Result<NodeReports> find_watchdogs(const io::Root& root, const config::ClusterConfig& config,
                                   const NodeChanges& changes, FencingChoice choice) {
  if (const auto layout = session::check_fencing_layout(config, 0); !layout) return pass(layout.error());
  auto reports = inspect_nodes(root, changes, Inspection::probe);
  if (!reports) return reports;
  if (const auto nodes = nodes_for_softdog(*reports); !nodes.empty()) {
    const bool loads = choice == FencingChoice::softdog ||
                       (choice == FencingChoice::automatic && owns_kernel(root) && accepts_softdog(nodes));
    if (!loads) return fail(msg::sbd_command::watchdog_missing(join(nodes, ", ")));
    reports = inspect_nodes(root, changes, Inspection::softdog);
    if (!reports) return reports;
  }
  if (const auto safe = check_settings(config, cib::Document(), *reports); !safe) return pass(safe.error());
  return reports;
}

/// Returns the settings that a new node takes from an existing one. The watchdog and the slot name are its own.
sbd::Variables inherited_variables(sbd::Variables existing) {
  sbd::Variables variables;
  for (const auto& name : sbd::variable_names()) variables[name] = existing[name];
  variables["SBD_WATCHDOG_DEV"] = sbd::Config{}.watchdog_device;
  variables["SBD_OPTS"] = "";
  return variables;
}

}  // namespace

Result<FencingChoice> parse_fencing_choice(const std::string& value) {
  if (value == "auto") return FencingChoice::automatic;
  if (value == "none") return FencingChoice::none;
  if (value == "watchdog") return FencingChoice::watchdog;
  if (value == "softdog") return FencingChoice::softdog;
  return in_context({msg::sbd::choice_invalid(value, "auto, none, watchdog, softdog"), ErrorKind::invalid},
                    "--fencing");
}

Status create_with_fencing(const io::Root& root, const std::string& text, const std::string& watchdog_text,
                           FencingChoice choice, const std::function<Status(const std::string& text)>& create) {
  const auto config = config::parse_cluster_config(watchdog_text, "cluster.conf");
  if (!config) return pass(config.error());
  if (choice == FencingChoice::none || (choice == FencingChoice::automatic && !has_three_votes(*config)))
    return create(text);
  NodeChanges changes;
  for (const auto& node : config->nodes) changes[node.name] = default_variables(*config);
  const auto reports = find_watchdogs(root, *config, changes, choice);
  if (!reports) {
    if (choice != FencingChoice::automatic) return pass(reports.error());
    auto created = create(text);
    if (created) say("Note: {}", msg::sbd_command::not_enabled_by_setup(reports.error().reason));
    return created;
  }
  if (const auto current = sbd::read_config(root); current && !current->devices.empty())
    print_warning(msg::sbd_command::devices_dropped(join(current->devices, ", ")));
  const auto create_enabled = [&] { return config::set_watchdog_fencing(watchdog_text, true).and_then(create); };
  if (auto created = change_nodes(root, file_changes(changes, *reports), create_enabled); !created) return created;
  print_expected_timing(*config, *reports);
  for (const auto& warning : warnings_about(*config, cib::Document(), *reports)) print_warning(warning);
  return {};
}

Status add_with_fencing(const io::Root& root, const JoiningNode& node, const std::function<Status()>& add) {
  if (!is_enabled(root) && node.words.empty()) return add();
  const auto cluster = read_active_cluster(root);
  const auto cib = cluster ? read_cib(*cluster) : pass(cluster.error());
  const auto config = cib ? config::parse_cluster_config(node.config_text, cluster->file.path) : pass(cib.error());
  if (!config) return pass(config.error());
  const auto local = inspect_local_node(root, {}, Inspection::devices);
  const auto changes = parse_settings(node.words, {node.name}, inherited_variables(local.variables));
  const auto level = !node.probes ? Inspection::unused : local.uses_softdog ? Inspection::softdog : Inspection::probe;
  const auto reports = changes ? inspect_nodes(root, *changes, level) : pass(changes.error());
  if (!reports) return pass(reports.error());
  auto compared = *reports;
  compared.emplace(cluster->live->local_node, local);
  if (auto safe = check_settings(*config, *cib, compared); !safe) return safe;
  for (const auto& warning : warnings_about(*config, *cib, *reports)) print_warning(warning);
  return change_nodes(root, file_changes(*changes, *reports), add);
}

Status verify_started(const io::Root& root) {
  if (!is_enabled(root) || !read_active_cluster(root)) return {};
  // A node with a start delay is not expected to be armed yet.
  if (const auto settings = sbd::read_config(root);
      settings && (settings->delays_start_by_msgwait || settings->start_delay > 0s))
    return {};
  return wait_for_watchdogs(root, [](const auto&, const auto& state) { return is_ready(state.mode); });
}

}  // namespace relevo::cli::sbd_admin

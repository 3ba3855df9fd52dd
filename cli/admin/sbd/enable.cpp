// The SBD file is written first. It has no effect until cluster.conf is reloaded or the cluster starts.
#include "cli/admin/sbd/enable.hpp"

#include <algorithm>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/sbd/checks.hpp"
#include "cli/admin/sbd/node_requests.hpp"
#include "cli/admin/sbd/pause.hpp"
#include "cli/admin/sbd/report.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/fencing.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/io/config_file.hpp"
#include "resmgr/edit/removal.hpp"

namespace relevo::cli::sbd_admin {
namespace {

/// Makes all daemons read their SBD files again, or stop using them.
Status reload_settings(const Cluster& cluster, bool enabled) {
  auto text = config::set_watchdog_fencing(cluster.file.text, enabled);
  if (text && enabled && cluster.is_enabled())
    text = config::set_fencing_option(*text, "sbd_version", std::to_string(cluster.config.totem.config_version + 1));
  return reload_with(cluster, text);
}

Status change_stopped_cluster(const Cluster& cluster, FileChanges files, bool enabled) {
  for (auto& [node, change] : files) change.enabled = enabled;
  return change_nodes(cluster.root, files, [] { return Status(); });
}

Status wait_until_in_use(const Cluster& cluster, const NodeReports& reports) {
  const auto uses_settings = [&reports](const std::string& node, const watchdog::NodeState& state) {
    const auto report = reports.find(node);
    if (state.mode != watchdog::Mode::armed || report == reports.end()) return is_ready(state.mode);
    // A node reports that it is armed before its promise has reached the others. Until then, they cannot fence it.
    if (!state.fence_wait) return false;
    const auto disks = report->second.headers.size();
    return state.disks == disks && state.usable_disks == disks && state.timeout >= report->second.timeout();
  };
  // A node that was armed before needs a moment to disarm, and reports its previous settings until then.
  return wait_for_watchdogs(cluster.root, uses_settings, cluster.is_enabled() ? 2s : 0s).and_then([&cluster] {
    return wait_for_resource_manager(cluster);
  });
}

Status change_running_cluster(const Cluster& cluster, const FileChanges& files, const NodeReports& reports) {
  bool reloaded = false;
  auto done = change_nodes(cluster.root, files, [&] {
    auto result = reload_settings(cluster, true);
    reloaded = result.has_value();
    return reloaded ? wait_until_in_use(cluster, reports) : result;
  });
  if (done || !reloaded) return done;
  const auto now = read_cluster(cluster.root);
  const auto reverted = now ? reload_settings(*now, cluster.is_enabled()) : pass(now.error());
  const auto outcome =
      reverted ? msg::sbd_command::settings_restored() : msg::sbd_command::restore_failed(reverted.error().reason);
  return fail(join_messages({done.error().reason, outcome}, "\n"));
}

/// Warns about arguments that have no effect, and about disks that the new settings drop.
void warn_about_arguments(const Cluster& cluster, const std::vector<std::string>& words,
                          const sbd::Variables& variables) {
  const auto settings = sbd::config_of(variables).value_or(sbd::Config{});
  for (const auto& warning : settings.warnings) print_warning(warning);
  const auto sets_timeout = [](const std::string& word) { return word.starts_with("SBD_WATCHDOG_TIMEOUT="); };
  if (!settings.devices.empty() && std::ranges::any_of(words, sets_timeout))
    print_warning(msg::sbd_command::header_overrides_timeout());
  if (const auto current = sbd::read_config(cluster.root);
      current && !current->devices.empty() && settings.devices.empty())
    print_warning(msg::sbd_command::devices_dropped(join(current->devices, ", ")));
}

/// Without SBD, fence_sbd would still report success for a message that no node reads.
Status delete_sbd_devices(const Cluster& cluster, const FenceDevices& devices, const DisableOptions& options) {
  auto ids = devices.disk;
  ids.insert(ids.end(), devices.watchdog.begin(), devices.watchdog.end());
  if (ids.empty()) return {};
  if (!options.deletes_devices || !cluster.live) return fail(msg::sbd_command::devices_depend_on_sbd(join(ids, ", ")));
  cib_admin::EditOptions target;
  target.root = cluster.root.prefix;
  return cib_admin::run_edit(target, [&ids](const edit::EditContext& context) { return edit::remove(context, ids); });
}

}  // namespace

Result<NodeReports> check_changes(const Cluster& cluster, const NodeChanges& changes, Inspection level) {
  for (const auto& node : cluster.config.nodes)
    if (cluster.live && !cluster.is_member(node.name)) return fail(msg::sbd_command::node_offline(node.name));
  const auto cib = read_cib(cluster);
  auto reports = cib ? inspect_nodes(cluster.root, changes, level) : pass(cib.error());
  if (!reports) return reports;
  for (const auto& [node, report] : *reports)
    if (report.running && !cluster.live) return fail(about_node(node, msg::sbd_command::running_elsewhere()));
  if (const auto safe = check_settings(cluster.config, *cib, *reports); !safe) return pass(safe.error());
  return reports;
}

Result<NodeReports> activate_changes(const Cluster& cluster, const NodeChanges& changes, Inspection level) {
  auto reports = check_changes(cluster, changes, level);
  if (!reports) return reports;
  print_on_interrupt(msg::sbd_command::interrupted());
  const auto files = file_changes(changes, *reports);
  auto done =
      cluster.live ? change_running_cluster(cluster, files, *reports) : change_stopped_cluster(cluster, files, true);
  if (!done) return pass(done.error());
  return reports;
}

Status apply_changes(const Cluster& cluster, const NodeChanges& changes, Inspection level) {
  const auto reports = activate_changes(cluster, changes, level);
  const auto cib = reports ? read_cib(cluster) : pass(reports.error());
  if (!cib) return pass(cib.error());
  if (const auto now = read_active_cluster(cluster.root)) {
    say("Watchdog fencing is enabled. No restart is required.");
    print_node_table(*now, *cib);
  } else {
    print_expected_timing(cluster.config, *reports);
  }
  for (const auto& warning : warnings_about(cluster.config, *cib, *reports)) print_warning(warning);
  return {};
}

Status enable(const io::Root& root, const std::vector<std::string>& words, bool probes) {
  const auto cluster = read_cluster(root);
  const auto changes = cluster ? parse_settings(words, cluster->node_names(), default_variables(cluster->config))
                               : pass(cluster.error());
  if (!changes) return pass(changes.error());
  warn_about_arguments(*cluster, words, changes->begin()->second);
  return apply_changes(*cluster, *changes, probes ? Inspection::probe : Inspection::unused);
}

Status disable_everywhere(const Cluster& cluster) {
  if (cluster.live)
    return reload_settings(cluster, false).and_then([&] {
      return wait_for_watchdogs(cluster.root,
                                [](const auto&, const auto& state) { return state.mode == watchdog::Mode::disabled; });
    });
  FileChanges files;
  for (const auto& node : cluster.config.nodes) files[node.name] = {};
  return change_stopped_cluster(cluster, files, false);
}

Status disable(const io::Root& root, const DisableOptions& options) {
  const auto cluster = read_cluster(root);
  if (!cluster) return pass(cluster.error());
  if (!cluster->is_enabled()) {
    say("Watchdog fencing is already disabled.");
    return {};
  }
  const auto cib = read_cib(*cluster);
  if (!cib) return pass(cib.error());
  const auto devices = fence_devices(*cib);
  const bool has_other_device = !devices.other.empty();
  if (!has_other_device && !options.allows_no_fencing) return fail(msg::sbd_command::disable_needs_force());
  if (auto possible = cluster->live ? check_can_disarm(*cluster) : Status(); !possible) return possible;
  if (auto deleted = delete_sbd_devices(*cluster, devices, options); !deleted) return deleted;
  if (auto done = disable_everywhere(*cluster); !done) return done;
  say("Watchdog fencing is disabled. No restart is required.");
  if (!has_other_device) print_warning(msg::sbd_command::no_fencing_remains());
  return {};
}

}  // namespace relevo::cli::sbd_admin

// Inspects the configuration, the disks and the watchdog of this node.
#include "cli/admin/sbd/node_report.hpp"

#include "cli/admin/sbd/cluster.hpp"
#include "cli/admin/sbd/devices.hpp"
#include "cli/admin/sbd/watchdogs.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/sbd/io/config_file.hpp"

namespace relevo::cli::sbd_admin {
namespace {

/// Returns whether the local membership daemon uses the watchdog at `path`.
bool is_used_by_daemon(const io::Root& root, const Result<Cluster>& cluster, const std::string& path) {
  if (!cluster || !cluster->live) return false;
  const auto mode = cluster->state_of(cluster->live->local_node).mode;
  const auto current = sbd::read_config(root);
  return mode != watchdog::Mode::disabled && mode != watchdog::Mode::failed && current &&
         is_same_watchdog(root, current->watchdog_device, path);
}

Status inspect_watchdog(const io::Root& root, const Result<Cluster>& cluster, Inspection level, NodeReport& report) {
  const auto path = report.settings().watchdog_device;
  if (path.empty()) return {};
  if (level == Inspection::softdog && !io::file_exists(root.prefix + path))
    if (auto loaded = load_softdog(root); !loaded) return loaded;
  const auto info = describe_watchdog(root, path);
  report.lacks_watchdog = !info && info.error().kind == ErrorKind::not_found;
  if (!info) return pass(info.error());
  report.grade = info->grade;
  report.uses_softdog = info->driver == "Software Watchdog";
  report.may_reset_late = watchdog::may_reset_late(info->driver);
  if (level < Inspection::unused || is_used_by_daemon(root, cluster, path)) return {};
  if (auto unused = check_watchdog_free(root, path); !unused || level < Inspection::probe) return unused;
  const auto granted = probe_watchdog(root, path, report.timeout());
  if (!granted) return pass(granted.error());
  report.granted = *granted;
  return {};
}

Status inspect_settings(const io::Root& root, const sbd::Variables& changes, NodeReport& report) {
  const auto text = sbd::read_config_text(root);
  if (!text) return pass(text.error());
  const auto variables = sbd::parse_variables(sbd::with_variables(*text, changes));
  if (const auto valid = variables.and_then(sbd::config_of); !valid)
    return in_context(valid.error(), sbd::config_path(root));
  report.variables = *variables;
  return {};
}

Status inspect_disks(NodeReport& report) {
  const auto settings = report.settings();
  for (const auto& path : settings.devices) {
    const auto content = read_device(path);
    if (!content) return pass(content.error());
    if (const auto safe = sbd::check_timeouts(content->header.timeouts); !safe) return in_context(safe.error(), path);
    report.headers.push_back(content->header);
  }
  return {};
}

}  // namespace

std::chrono::seconds NodeReport::timeout() const {
  if (granted) return granted->timeout;
  return headers.empty() ? settings().watchdog_timeout : headers.front().timeouts.watchdog;
}

UserMessage about_node(const std::string& node, const UserMessage& message) {
  return message.argument("host") == verbatim(node) ? message : msg::general::context(node, message);
}

NodeReport inspect_local_node(const io::Root& root, const sbd::Variables& changes, Inspection level) {
  const auto cluster = read_cluster(root);
  NodeReport report{.running = cluster && cluster->live, .enabled = cluster && cluster->is_enabled()};
  report.active = report.running && is_ready(cluster->state_of(cluster->live->local_node).mode);
  auto usable = inspect_settings(root, changes, report);
  if (usable && level >= Inspection::devices) usable = inspect_disks(report);
  if (usable && level >= Inspection::devices) usable = inspect_watchdog(root, cluster, level, report);
  if (!usable) report.problem = usable.error().reason;
  return report;
}

}  // namespace relevo::cli::sbd_admin

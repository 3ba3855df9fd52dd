// Derives new settings from the current ones, and applies them with apply_changes().
#include "cli/admin/sbd/reconfigure.hpp"

#include <sys/stat.h>

#include <algorithm>

#include "cli/admin/sbd/checks.hpp"
#include "cli/admin/sbd/confirm.hpp"
#include "cli/admin/sbd/devices.hpp"
#include "cli/admin/sbd/enable.hpp"
#include "cli/admin/sbd/node_requests.hpp"
#include "cli/admin/sbd/pause.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/sbd.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/io/config_file.hpp"
#include "common/sbd/io/disk.hpp"

namespace relevo::cli::sbd_admin {
namespace {

using Paths = std::vector<std::string>;

bool is_same_disk(const std::string& first, const std::string& second) {
  struct stat a{};
  struct stat b{};
  return ::stat(first.c_str(), &a) == 0 && ::stat(second.c_str(), &b) == 0 && S_ISBLK(a.st_mode) &&
         a.st_rdev == b.st_rdev;
}

Status initialize_blank_devices(const Paths& paths, const NodeReport& local, bool initializes) {
  Paths blank;
  for (const auto& path : paths) {
    const auto content = read_device(path);
    if (content) continue;
    if (content.error().kind != ErrorKind::not_found) return pass(content.error());
    blank.push_back(path);
  }
  if (blank.empty()) return {};
  if (auto unused = check_unused(blank); !unused) return unused;
  if (auto agreed = confirm(msg::sbd_command::overwrite_warning(join(blank, ", ")), initializes, "--force"); !agreed)
    return agreed;
  return initialize_devices(blank, local.headers.empty() ? sbd::Timeouts{} : local.headers.front().timeouts);
}

Status write_timeouts(const Paths& paths, const sbd::Timeouts& timeouts) {
  for (const auto& path : paths) {
    const auto disk = sbd::Disk::open(path);
    if (auto written = disk ? disk->set_timeouts(timeouts) : pass(disk.error()); !written) return written;
  }
  return {};
}

/// Rewrites the headers during a pause, because the nodes must not fence each other with different timeouts.
Status change_headers(const Cluster& cluster, const NodeChanges& changes, NodeReports reports,
                      const sbd::Timeouts& timeouts) {
  const auto local = reports.at(cluster.live->local_node);
  const auto paths = local.settings().devices;
  if (auto safe = sbd::check_timeouts(timeouts); !safe) return safe;
  for (auto& [node, report] : reports)
    for (auto& header : report.headers) header.timeouts = timeouts;
  const auto cib = read_cib(cluster);
  if (auto safe = cib ? check_settings(cluster.config, *cib, reports) : pass(cib.error()); !safe) return safe;
  auto changed = with_fencing_paused(cluster.root, [&] {
    auto written =
        change_nodes(cluster.root, file_changes(changes, reports), [&] { return write_timeouts(paths, timeouts); });
    if (!written)
      if (const auto restored = write_timeouts(paths, local.headers.front().timeouts); !restored)
        print_warning(msg::sbd_command::restore_failed(restored.error().reason));
    return written;
  });
  const auto now = changed ? read_active_cluster(cluster.root) : pass(changed.error());
  return now ? apply_changes(*now, changes) : pass(now.error());
}

}  // namespace

Status check_not_configured(const io::Root& root, const Paths& paths) {
  if (!is_enabled(root)) return {};
  const auto settings = sbd::read_config(root);
  if (!settings) return pass(settings.error());
  for (const auto& path : paths)
    if (std::ranges::any_of(settings->devices, [&path](const auto& device) { return is_same_disk(device, path); }))
      return fail(ErrorKind::exists, msg::sbd_command::device_configured(path));
  return {};
}

Status add_devices(const io::Root& root, const Paths& paths, bool initializes) {
  const auto cluster = read_active_cluster(root);
  const auto reports = cluster ? check_changes(*cluster, for_nodes(cluster->node_names())) : pass(cluster.error());
  if (!reports) return pass(reports.error());
  NodeChanges changes;
  for (const auto& [node, report] : *reports) {
    auto devices = report.settings().devices;
    devices.insert(devices.end(), paths.begin(), paths.end());
    if (auto valid = sbd::check_device_paths(devices); !valid) return valid;
    changes[node]["SBD_DEVICE"] = join(devices, ";");
  }
  if (auto ready = initialize_blank_devices(paths, reports->at(cluster->live->local_node), initializes); !ready)
    return ready;
  return apply_changes(*cluster, changes);
}

Status remove_devices(const io::Root& root, const Paths& paths) {
  const auto cluster = read_active_cluster(root);
  // The disk to remove has often failed, so only the settings are read.
  const auto reports =
      cluster ? inspect_nodes(root, for_nodes(cluster->node_names()), Inspection::settings) : pass(cluster.error());
  if (!reports) return pass(reports.error());
  NodeChanges changes;
  for (const auto& [node, report] : *reports) {
    if (!report.problem.empty()) return fail(about_node(node, report.problem));
    auto devices = report.settings().devices;
    for (const auto& path : paths)
      if (std::erase(devices, path) == 0)
        return fail(ErrorKind::not_found, msg::sbd_command::device_not_configured(path, node));
    if (devices.empty()) return fail(ErrorKind::invalid, msg::sbd_command::last_device());
    changes[node]["SBD_DEVICE"] = join(devices, ";");
  }
  return apply_changes(*cluster, changes);
}

Status reconfigure(const io::Root& root, std::map<std::string, std::string> options) {
  sbd::Variables variables;
  if (const auto device = options.extract("watchdog-device")) variables["SBD_WATCHDOG_DEV"] = device.mapped();
  if (options.contains("watchdog-timeout")) variables["SBD_WATCHDOG_TIMEOUT"] = options.at("watchdog-timeout");
  const auto dump_timeout = options.extract("crashdump-watchdog-timeout");
  if (dump_timeout) variables["SBD_TIMEOUT_ACTION"] = dump_timeout.mapped().empty() ? "" : "flush,crashdump";
  if (const auto valid = sbd::config_of(variables); !valid) return pass(valid.error());
  if (dump_timeout && !dump_timeout.mapped().empty() && !parse_uint(dump_timeout.mapped()))
    return fail(ErrorKind::invalid, msg::sbd::seconds_invalid(dump_timeout.mapped(), 0, sbd::max_timeout.count()));
  const auto cluster = read_active_cluster(root);
  if (!cluster) return pass(cluster.error());
  auto changes = for_nodes(cluster->node_names(), variables);
  auto reports = check_changes(*cluster, changes, Inspection::unused);
  if (!reports) return pass(reports.error());
  // Each node keeps its other options, such as its own slot name.
  for (auto& [node, report] : *reports)
    if (dump_timeout)
      changes[node]["SBD_OPTS"] = sbd::with_crashdump_timeout(report.variables["SBD_OPTS"], dump_timeout.mapped());
  const auto& headers = reports->at(cluster->live->local_node).headers;
  auto timeouts = headers.empty() ? sbd::Timeouts{} : headers.front().timeouts;
  for (const auto& [name, value] : options) {
    if (auto set = set_timeout(timeouts, name, value); !set) return set;
    if (headers.empty() && name != "watchdog-timeout")
      return fail(ErrorKind::invalid, msg::sbd_command::timeout_needs_device(name));
  }
  if (options.contains("watchdog-timeout") && !options.contains("msgwait-timeout"))
    timeouts.msgwait = 2 * timeouts.watchdog;
  if (headers.empty() || timeouts == headers.front().timeouts) return apply_changes(*cluster, changes);
  return change_headers(*cluster, changes, *reports, timeouts);
}

}  // namespace relevo::cli::sbd_admin

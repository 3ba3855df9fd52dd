// The refusals and warnings of the commands that enable or change watchdog fencing.
#include "cli/admin/sbd/checks.hpp"

#include <algorithm>
#include <set>

#include "cli/session/fencing_layout.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::sbd_admin {
namespace {

using Messages = std::vector<UserMessage>;

std::multiset<sbd::Uuid> uuids_of(const NodeReport& report) {
  std::multiset<sbd::Uuid> uuids;
  for (const auto& header : report.headers) uuids.insert(header.uuid);
  return uuids;
}

void check_disks(const NodeReports& reports, Messages& errors) {
  const auto& [first_node, first] = *reports.begin();
  const auto uuids = uuids_of(first);
  for (const auto& [node, report] : reports)
    if (uuids_of(report) != uuids) errors.push_back(msg::sbd_command::devices_differ(first_node, node));
  const auto paths = first.settings().devices;
  for (std::size_t i = 1; i < std::min(paths.size(), first.headers.size()); ++i) {
    const auto& header = first.headers[i];
    if (header.timeouts != first.headers[0].timeouts)
      errors.push_back(msg::sbd_command::headers_differ(paths[0], paths[i]));
    if (header.minor_version > 0 && uuids.count(header.uuid) > 1)
      errors.push_back(msg::sbd_command::device_has_two_paths(paths[i]));
  }
}

void check_slot_names(const NodeReports& reports, Messages& errors) {
  std::set<std::string> names;
  for (const auto& [node, report] : reports) {
    if (report.headers.empty()) continue;
    const auto configured = report.settings().node_name;
    const auto& name = configured.empty() ? node : configured;
    if (const auto valid = sbd::check_node_name(name); !valid) errors.push_back(valid.error().reason);
    if (!names.insert(to_lower(name)).second) errors.push_back(msg::sbd_command::slot_name_repeated(node, name));
  }
}

void check_properties(const config::ClusterConfig& config, const cib::Document& cib, const NodeReports& reports,
                      Messages& errors) {
  auto timeout = watchdog::minimum_timeout(watchdog::timers_of(config.totem));
  for (const auto& [node, report] : reports) timeout = std::max(timeout, report.timeout());
  for (const auto& error : cib::unsafe_watchdog_properties(cib, timeout, !reports.begin()->second.headers.empty()))
    errors.push_back(error);
}

}  // namespace

Status check_settings(const config::ClusterConfig& config, const cib::Document& cib, const NodeReports& reports) {
  Messages errors;
  for (const auto& [node, report] : reports)
    if (!report.problem.empty()) errors.push_back(about_node(node, report.problem));
  if (!errors.empty()) return fail(join_messages(errors, "\n"));
  if (const auto layout = session::check_fencing_layout(config, reports.begin()->second.headers.size()); !layout)
    errors.push_back(layout.error().reason);
  if (const auto devices = fence_devices(cib).disk; !devices.empty() && reports.begin()->second.headers.empty())
    errors.push_back(msg::sbd_command::devices_need_disks(join(devices, ", ")));
  check_disks(reports, errors);
  check_slot_names(reports, errors);
  check_properties(config, cib, reports, errors);
  return errors.empty() ? Status() : fail(join_messages(errors, "\n"));
}

Messages warnings_about(const config::ClusterConfig& config, const cib::Document& cib, const NodeReports& reports) {
  Messages warnings;
  const bool has_disks = !reports.begin()->second.headers.empty();
  const auto recommended = watchdog::recommended_timeout(watchdog::timers_of(config.totem));
  auto shortest = recommended;
  std::vector<std::string> best_effort;
  for (const auto& [node, report] : reports) {
    shortest = std::min(shortest, report.timeout());
    if (report.settings().watchdog_device.empty())
      warnings.push_back(msg::sbd_command::node_not_covered(node));
    else if (report.grade == watchdog::Grade::best_effort)
      best_effort.push_back(node);
  }
  if (!best_effort.empty()) warnings.push_back(msg::sbd_command::best_effort(join(best_effort, ", ")));
  if (shortest < recommended)
    warnings.push_back(msg::sbd_command::timeout_short(shortest.count(), recommended.count()));
  if (config.nodes.size() == 2 && config.quorum.auto_tie_breaker)
    warnings.push_back(msg::sbd_command::tie_breaker_risk());
  if (!cib::bool_option(cib, "stonith-enabled")) warnings.push_back(msg::sbd_command::fencing_disabled());
  if (!has_disks && cib::watchdog_timeout_property(cib) == Duration{})
    warnings.push_back(msg::sbd_command::property_zero());
  return warnings;
}

FenceDevices fence_devices(const cib::Document& cib) {
  FenceDevices devices;
  const auto now = io::local_now();
  const auto resources = cib.section("resources");
  for (const auto& primitive : edit::primitives_in(resources)) {
    const auto agent = edit::agent_of(primitive);
    if (!model::is_fence_class(agent.standard)) continue;
    const std::string id(xml::attribute_or(primitive, "id"));
    if (agent.type == "fence_sbd" || agent.type == "external/sbd")
      devices.disk.push_back(id);
    else if (agent.type == "fence_watchdog")
      devices.watchdog.push_back(id);
    else if (!scheduler::EvaluatedResource(primitive, now).is_disabled() && agent.type != "fence_kdump" &&
             !agent.type.starts_with("fence_heuristics"))
      devices.other.push_back(id);
  }
  return devices;
}

}  // namespace relevo::cli::sbd_admin

// Applies the rules of `pcs stonith sbd enable` to a migration, and adds those that concern the sbd daemon.
#include "cli/import/pacemaker/sbd_checks.hpp"

#include "cli/admin/sbd/checks.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/migrate.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"

namespace relevo::cli::migrate {
namespace {

bool has_watchdog_timeout(const cib::Document& cib) { return cib::watchdog_timeout_property(cib).value_or(0s) != 0s; }

}  // namespace

bool uses_sbd(const cib::Document& cib) {
  return cib::bool_option(cib, "have-watchdog") || has_watchdog_timeout(cib) ||
         !sbd_admin::fence_devices(cib).disk.empty();
}

Findings check_sbd(const config::ClusterConfig& config, const cib::Document& cib, const std::string& node,
                   const sbd_admin::NodeReport& report) {
  if (const auto safe = sbd_admin::check_settings(config, cib, {{node, report}}); !safe)
    return {{Severity::fail, safe.error().reason}};
  Findings out;
  auto variables = report.variables;
  if (!parse_bool(variables["SBD_SYNC_RESOURCE_STARTUP"]).value_or(true))
    out.push_back({Severity::fail, msg::migrate::sbd_not_synchronized(), msg::migrate::remedy_synchronize_sbd()});
  for (const auto& option : words(variables["SBD_OPTS"]))
    if (option.starts_with("-d") || option.starts_with("-w"))
      out.push_back(
          {Severity::fail, msg::migrate::sbd_device_in_options(option), msg::migrate::remedy_move_sbd_option()});
  if (out.empty()) out.push_back({Severity::pass, msg::migrate::sbd_supported()});
  const auto settings = report.settings();
  for (const auto& warning : settings.warnings) out.push_back({Severity::warn, warning, msg::migrate::remedy_none()});
  for (const auto& warning : sbd_admin::warnings_about(config, cib, {{node, report}}))
    out.push_back({Severity::warn, warning});
  return out;
}

Findings check_sbd_rollback(const cib::Document& cib, const sbd_admin::NodeReport& report, bool is_service_enabled) {
  Findings out;
  if (!report.problem.empty()) out.push_back({Severity::fail, report.problem});
  if (!is_service_enabled)
    out.push_back({Severity::fail, msg::migrate::sbd_service_disabled(), msg::migrate::remedy_enable_sbd_service()});
  const auto devices = sbd_admin::fence_devices(cib);
  if (!devices.disk.empty() || !devices.other.empty() || has_watchdog_timeout(cib)) return out;
  const auto disks = report.settings().devices;
  out.push_back({Severity::fail, msg::migrate::sbd_not_in_cib(),
                 verbatim(disks.empty() ? fmt::format("relevo property set stonith-watchdog-timeout={}",
                                                      2 * report.timeout().count())
                                        : "relevo stonith create sbd fence_sbd devices=" + join(disks, ","))});
  return out;
}

}  // namespace relevo::cli::migrate

// Queries the membership daemon, and asks it to reload its configuration.
#include "cli/admin/cluster/corosync_commands.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <cstdio>

#include "cli/reports/cfg_text.hpp"
#include "cli/reports/cmap.hpp"

namespace relevo::cli::cluster_admin {
namespace {

/// Prints `PROGRAM: MESSAGE` on standard error. Returns 1, which Corosync's tools use for every failure.
int report_tool_error(const char* program, const Error& error) {
  fmt::print(stderr, "{}: {}\n", program, error.reason);
  return 1;
}

}  // namespace

std::unique_ptr<RingDaemon> connect_as_cfgtool(const std::string& root) {
  auto daemon = RingDaemon::connect(root, std::chrono::seconds(60));
  if (daemon) return std::move(*daemon);
  // The numbers are those of CS_ERR_ACCESS and CS_ERR_LIBRARY.
  fmt::print(stderr, "Could not initialize corosync configuration API error {}\n",
             daemon.error().kind == ErrorKind::permission ? 11 : 2);
  report_tool_error("corosync-cfgtool", daemon.error());
  return nullptr;
}

std::unique_ptr<RingDaemon> connect_as_cmapctl(const std::string& root) {
  auto daemon = RingDaemon::connect(root);
  if (daemon) return std::move(*daemon);
  fmt::print(stderr, "Failed to initialize the cmap API. Error {}\n",
             daemon.error().kind == ErrorKind::permission ? "CS_ERR_ACCESS" : "CS_ERR_LIBRARY");
  report_tool_error("corosync-cmapctl", daemon.error());
  return nullptr;
}

int show_links(const LinksRequest& request) {
  const auto daemon = connect_as_cfgtool(request.root);
  if (!daemon) return 1;
  const auto report = daemon->report("status");
  if (!report) return report_tool_error("corosync-cfgtool", report.error());
  const auto text = reports::cfg_links(*report, request.brief, request.link);
  if (!text) return report_tool_error("corosync-cfgtool", text.error());
  fmt::print("{}", *text);
  return 0;
}

int reload_corosync_conf(const std::string& root) {
  const auto daemon = connect_as_cfgtool(root);
  if (!daemon) return 1;
  fmt::print("Reloading corosync.conf...\n");
  std::fflush(stdout);
  const auto done = daemon->command("reload");
  if (!done) {
    const int code = report_tool_error("corosync-cfgtool", done.error());
    if (const auto hint = refused_file_hint(done.error()); !hint.empty()) fmt::print(stderr, "{}\n", hint);
    return code;
  }
  if (!done->empty()) fmt::print(stderr, "{}\n", *done);
  fmt::print("Done\n");
  return 0;
}

int show_cmap_keys(const CmapRequest& request) {
  const auto daemon = connect_as_cmapctl(request.root);
  if (!daemon) return 1;
  const auto entries = reports::query_cmap(*daemon, request.statistics);
  if (!entries) return report_tool_error("corosync-cmapctl", entries.error());
  int code = 0;
  for (const auto& key : request.keys) {
    if (const auto found = entries->find(key); found != entries->end()) {
      fmt::print("{}", reports::cmap_line(key, found->second, request.quiet));
      continue;
    }
    fmt::print(stderr, "Can't get key {}. Error CS_ERR_NOT_EXIST\n", key);
    code = 1;
  }
  return code;
}

}  // namespace relevo::cli::cluster_admin

// Parses the cmap reports of the membership daemon, and formats their entries.
#include "cli/reports/cmap.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "common/message/codes/corosync_tool.hpp"

namespace relevo::cli::reports {

Result<CmapEntries> read_cmap(const nlohmann::json& report) {
  CmapEntries out;
  for (const auto& [key, entry] : report.items()) {
    if (!entry.is_object() || !entry.contains("type") || !entry["type"].is_string() || !entry.contains("value") ||
        !entry["value"].is_string())
      return fail(ErrorKind::invalid, msg::corosync_tool::cmap_entry_invalid(key));
    out[key] = {entry["type"].get<std::string>(), entry["value"].get<std::string>()};
  }
  return out;
}

Result<CmapEntries> query_cmap(RingDaemon& daemon, bool statistics) {
  return daemon.report(statistics ? "cmap-stats" : "cmap").and_then(read_cmap);
}

std::string cmap_line(const std::string& key, const CmapEntry& entry, bool value_only) {
  if (value_only) return entry.value + "\n";
  return fmt::format("{} ({}) = {}\n", key, entry.type, entry.value);
}

}  // namespace relevo::cli::reports

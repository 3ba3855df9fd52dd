// The parts of render(), and the JSON accessors that they share.
#pragma once

#include "cli/hostd/metrics/render/render.hpp"
#include "cli/hostd/metrics/render/writer.hpp"
#include "resmgr/status/pacemaker/cluster_status.hpp"

namespace relevo::cli::hostd::metrics {

/// Returns a member, or null if it is missing. A daemon of another release can omit any member.
inline const nlohmann::json& member(const nlohmann::json& object, const char* name) {
  static const nlohmann::json missing;
  const auto found = object.find(name);
  return found == object.end() ? missing : *found;
}
/// Returns a numeric or boolean member as a number, and otherwise 0.
inline double number_in(const nlohmann::json& object, const char* name) {
  const auto& value = member(object, name);
  return value.is_number() ? value.get<double>() : static_cast<double>(value == true);
}
/// Returns a string or numeric member as a label value, and otherwise an empty string.
inline std::string label_in(const nlohmann::json& object, const char* name) {
  const auto& value = member(object, name);
  if (value.is_number_integer()) return std::to_string(value.get<std::int64_t>());
  return value.is_string() ? value.get<std::string>() : std::string();
}

/// Writes `relevo_resource_*` and the series about the failovers and operations of resources.
void write_resource_series(Writer& out, const Scrape& scrape, const scheduler::ClusterState& cluster,
                           const status::ClusterStatus& status);
/// Writes `relevo_resource_check_*`.
void write_check_series(Writer& out, const Scrape& scrape, const scheduler::ClusterState& cluster);
/// Writes the `ha_cluster_*` series about the cluster.
void write_exporter_series(Writer& out, const Scrape& scrape, const scheduler::ClusterState& cluster,
                           const status::ClusterStatus& status);

}  // namespace relevo::cli::hostd::metrics

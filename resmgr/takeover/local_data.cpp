// Merges the paths of all nodes, applies relevo-local-files, and formats the rest.
#include "resmgr/takeover/local_data.hpp"

#include <fnmatch.h>

#include <algorithm>

#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/local_data.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::takeover {
namespace {

/// Returns whether the node is a member that has not published its own results, for example because it is down.
bool is_silent_node(const scheduler::ClusterState& cluster, const std::string& name) {
  const auto node = scheduler::find_node(cluster, name);
  return node && published_text(cluster.nodes[*node]).empty();
}

/// Returns whether many programs share the directory, so that it does not identify the data of one.
bool is_shared_directory(const std::string& path) {
  return std::ranges::count(path, '/') < 2 ||
         std::ranges::count(words("/usr/local /var/lib /var/local /var/opt /var/spool"), path) != 0;
}

std::string parent_of(const std::string& path) { return path.substr(0, path.rfind('/')); }

/// Returns the text with the wildcard `?` in place of each of `characters`.
std::string with_wildcards(std::string text, std::string_view characters) {
  std::ranges::replace_if(text, [&](char c) { return characters.find(c) != std::string_view::npos; }, '?');
  return text;
}

}  // namespace

std::vector<DataUnit> data_units(const scheduler::ClusterState& cluster) {
  std::vector<DataUnit> units;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!is_service(resource) || resource.agent_class != "systemd") continue;
    std::map<std::string, std::string> meta;
    for (const auto& [name, value] : scheduler::meta_attributes(cluster, index)) meta.emplace(name, value);
    if (meta[model::service_attribute].empty()) continue;
    const auto members = model::unit_members(resource.type, meta[model::units_attribute]);
    auto patterns = split(meta["relevo-local-files"], ',');
    std::erase(patterns, "");
    units.push_back({meta[model::service_attribute], std::string(resource.id), members.front(), members, patterns});
  }
  return units;
}

bool matches_local_files(const std::string& path, const std::vector<std::string>& patterns) {
  return std::ranges::any_of(patterns, [&](const std::string& typed) {
    std::string pattern(trim(typed));
    // The completion of a shell appends a slash to a directory.
    while (pattern.size() > 1 && pattern.ends_with('/')) pattern.pop_back();
    return !pattern.empty() && (pattern == "/" || ::fnmatch(pattern.c_str(), path.c_str(), FNM_LEADING_DIR) == 0);
  });
}

bool is_intended(const DataPath& data, const DataUnit& unit) {
  // With the slash, `DIRECTORY/*` covers the directory too.
  return matches_local_files(data.is_directory ? data.path + "/" : data.path, unit.patterns);
}

DataPaths published_data(const scheduler::ClusterState& cluster) {
  DataPaths all;
  for (const auto& node : cluster.nodes)
    for (const auto& one : decode_data_paths(published_text(node)))
      if (one.node == node.name || is_silent_node(cluster, one.node)) all.insert(one);
  return all;
}

DataPaths data_to_publish(const scheduler::ClusterState& cluster, const std::string& node, const DataPaths& stored) {
  auto all = published_data(cluster);
  std::erase_if(all, [&](const DataPath& one) { return one.node == node; });
  for (const auto& one : stored)
    if (one.node == node || is_silent_node(cluster, one.node)) all.insert(one);
  const auto units = data_units(cluster);
  DataPaths kept;
  for (const auto& one : all) {
    const auto unit = std::ranges::find(units, one.unit, &DataUnit::name);
    const bool is_redundant = one.node != node && all.contains({one.unit, node, one.path, one.is_directory});
    if (unit != units.end() && !is_intended(one, *unit) && !is_redundant) kept.insert(one);
  }
  return kept;
}

std::string printable_path(std::string path) {
  for (std::size_t i = 0; i < path.size(); ++i) {
    const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(path[at]); };
    if (byte(i) < 0x20 || byte(i) == 0x7f) path[i] = '?';
    if (byte(i) == 0xc2 && i + 1 < path.size() && byte(i + 1) >= 0x80 && byte(i + 1) < 0xa0)
      path[i] = path[i + 1] = '?';
  }
  return model::replace_invalid_bytes(std::move(path));
}

std::vector<std::string> displayed_paths(const std::vector<std::string>& paths) {
  std::set<std::string> distinct, merged;
  for (const auto& path : paths) distinct.insert(printable_path(path));
  for (const auto& path : distinct) {
    const auto parent = parent_of(path);
    const bool has_sibling = std::ranges::count(distinct, parent, parent_of) > 1;
    merged.insert(has_sibling && !is_shared_directory(parent) ? parent : path);
  }
  std::vector<std::string> outermost;
  for (const auto& path : merged)
    if (std::ranges::none_of(outermost, [&](const auto& other) { return is_at_or_below(path, other); }))
      outermost.push_back(path);
  return outermost;
}

std::string local_files_options(const std::vector<std::string>& paths, const std::vector<std::string>& patterns) {
  auto all = patterns;
  for (const auto& path : paths) {
    // The attribute separates its patterns with commas, and ignores the spaces around them.
    auto& pattern = all.emplace_back(with_wildcards(path, ",*[\\"));
    if (pattern.ends_with(' ')) pattern.back() = '?';
  }
  for (auto& pattern : all) {
    pattern = with_wildcards(printable_path(pattern), "'");
    const bool needs_quotes = pattern.find_first_of(" !\"#$&()*;<>?[\\]^`{|}~") != std::string::npos;
    pattern = needs_quotes ? fmt::format("--local-files '{}'", pattern) : fmt::format("--local-files {}", pattern);
  }
  return join(all, " ");
}

UserMessage LocalData::finding() const { return msg::local_data::found(service, join(paths, ", ")); }

UserMessage LocalData::remedy() const { return msg::local_data::remedy(service, local_files_options(paths, patterns)); }

std::vector<LocalData> local_data(const scheduler::ClusterState& cluster, const DataPaths& found) {
  std::vector<LocalData> services;
  if (found.empty()) return services;
  for (const auto& unit : data_units(cluster)) {
    auto service = std::ranges::find(services, unit.service, &LocalData::service);
    if (service == services.end()) service = services.insert(service, {unit.service});
    for (const auto& pattern : unit.patterns)
      if (std::ranges::count(service->patterns, pattern) == 0) service->patterns.push_back(pattern);
    std::vector<std::string> paths;
    for (const auto& one : found)
      if (one.unit == unit.name && !is_intended(one, unit)) paths.push_back(one.path);
    if (!paths.empty()) service->by_resource[unit.resource] = displayed_paths(paths);
    service->paths.insert(service->paths.end(), paths.begin(), paths.end());
  }
  std::erase_if(services, [](const LocalData& one) { return one.paths.empty(); });
  for (auto& service : services) service.paths = displayed_paths(service.paths);
  return services;
}

std::vector<LocalData> local_data(const scheduler::ClusterState& cluster) {
  return local_data(cluster, published_data(cluster));
}

}  // namespace relevo::takeover

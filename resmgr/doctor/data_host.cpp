// Resolves a path one component at a time.
#include "resmgr/doctor/data_host.hpp"

#include <algorithm>

#include "common/base/text.hpp"

namespace relevo::doctor {

std::optional<std::string> resolve_local_path(const DataHost& host, const std::string& path) {
  constexpr int max_links = 40;  // the limit of Linux
  if (!path.starts_with('/')) return std::nullopt;
  std::vector<std::string> pending;  // the next component is the last
  const auto prepend = [&](const std::string& text) {
    const auto names = split(text, '/');
    pending.insert(pending.end(), names.rbegin(), names.rend());
  };
  prepend(path);
  std::string resolved;
  for (int links = 0; !pending.empty();) {
    const auto name = std::move(pending.back());
    pending.pop_back();
    if (name == ".." && !resolved.empty()) resolved.erase(resolved.rfind('/'));
    if (name.empty() || name == "." || name == "..") continue;
    auto next = fmt::format("{}/{}", resolved, name);
    if (host.mounts.is_excluded(next)) return std::nullopt;
    const auto status = host.examine(next);
    if (status.kind != PathStatus::Kind::link) {
      resolved = std::move(next);
      continue;
    }
    if (++links > max_links) return std::nullopt;
    if (status.target.starts_with('/')) resolved.clear();
    prepend(status.target);
  }
  return resolved.empty() ? "/" : resolved;
}

}  // namespace relevo::doctor

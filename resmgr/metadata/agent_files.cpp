// Searches Relevo's agents first, then those of the distribution, and then Relevo's replacements for missing ones.
#include "resmgr/metadata/agent_files.hpp"

#include <unistd.h>

#include <fmt/format.h>

#include "common/io/installation.hpp"

namespace relevo::metadata {

std::vector<std::string> ocf_directories() {
  return {io::installation().agents, "/usr/lib/ocf", io::installation().agents + "/fallback"};
}

std::optional<std::string> find_ocf_agent(std::string_view provider, std::string_view type) {
  for (const auto& directory : ocf_directories())
    if (auto path = fmt::format("{}/resource.d/{}/{}", directory, provider, type); ::access(path.c_str(), X_OK) == 0)
      return path;
  return std::nullopt;
}

}  // namespace relevo::metadata

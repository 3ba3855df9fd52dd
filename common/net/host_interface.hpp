// The interface of a virtual IP on this host, if `relevo run` has set one. It replaces the parameter `nic`, so that a
// host can change it without quorum, and knows it before the first start.
#pragma once

#include <fstream>
#include <optional>
#include <string>

namespace relevo::net {

/// `folder` is the state directory of the agents.
[[nodiscard]] inline std::string host_interface_path(const std::string& folder, const std::string& resource) {
  return folder + "/nic-" + resource;
}

/// Returns an empty string if the host chooses the interface by the subnet, and nothing if `nic` applies.
[[nodiscard]] inline std::optional<std::string> read_host_interface(const std::string& folder,
                                                                    const std::string& resource) {
  std::ifstream file(host_interface_path(folder, resource));
  std::string name;
  if (!file) return std::nullopt;
  file >> name;
  return name;
}

}  // namespace relevo::net

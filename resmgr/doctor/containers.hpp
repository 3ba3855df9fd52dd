// Finds the container that a unit runs with Podman or Docker, and compares its image between the nodes.
#pragma once

#include "resmgr/doctor/service_host.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::doctor {

/// A `podman run` or `docker run` command.
struct Container {
  std::vector<std::string> engine;  ///< the program and its global options
  std::string image{};              ///< empty if the container runs from a directory
  bool uses_host_network = false;
};

/// Returns the container in the ExecStart= of a resource's unit, or nothing.
[[nodiscard]] std::optional<Container> find_container(const ServiceHost& host, const ResourceCheck& check,
                                                      const std::map<std::string, std::string>& environment = {});
/// Returns the ID of the unit's image on this host. It contacts no registry.
[[nodiscard]] Images inspect_images(const ServiceHost& host, const ResourceCheck& check, const Launch& launch);
/// Returns a message for each image that has different IDs on two nodes.
[[nodiscard]] std::vector<UserMessage> image_differences(const std::map<std::string, Images>& by_node);
/// Returns the same messages, each with its remedy.
[[nodiscard]] std::vector<UserMessage> image_problems(const std::map<std::string, Images>& by_node);

}  // namespace relevo::doctor

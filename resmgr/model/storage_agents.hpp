// The resource agents that provide storage.
#pragma once

#include <cstdint>
#include <string_view>

#include "resmgr/model/mirror_attributes.hpp"

namespace relevo::model {

/// The layers of a storage stack, in the order in which they usually start.
enum class StorageLayer : std::uint8_t { device, volume, file_system, none };

/// Returns whether an OCF agent of this type mounts a file system on its parameter `directory`.
[[nodiscard]] constexpr bool is_mount_agent(std::string_view type) {
  return type == "Filesystem" || type == mirror_mount_agent;
}

/// Returns the layer that an agent or a systemd unit provides, or `none` if it provides no storage.
[[nodiscard]] constexpr StorageLayer storage_layer(std::string_view type) {
  if (type == "iscsi" || type == "drbd" || type == "Raid1" || type == "mdraid") return StorageLayer::device;
  if (type == "LVM" || type == "LVM-activate" || type == "crypt" || type == "ZFS") return StorageLayer::volume;
  return is_mount_agent(type) || type.ends_with(".mount") ? StorageLayer::file_system : StorageLayer::none;
}

}  // namespace relevo::model

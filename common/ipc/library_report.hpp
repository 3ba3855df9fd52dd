// The reports that Corosync's libraries request from the membership daemon.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::ipc {

/// The name of the report whose answer is an encoded LibraryReport.
inline constexpr const char* library_report = "libraries";
/// This report is the same as `cmap`. The daemon then also sends each change in a `cmap` frame.
inline constexpr const char* cmap_watch_report = "cmap-watch";

/// A Totem ring with nodes that were not members before, or that have restarted.
struct Arrival {
  std::uint64_t ring = 0;  ///< the sequence number
  Duration age{};
  std::vector<NodeId> nodes;
  bool follows_departure = false;  ///< one of the nodes has left in the same membership change, or just before it
  bool operator==(const Arrival&) const = default;
};

/// A process in a group.
struct GroupProcess {
  std::string group;
  NodeId node;
  std::uint32_t pid = 0;
  bool operator==(const GroupProcess&) const = default;
};

/// What the libraries cannot learn from the events of their connection.
struct LibraryReport {
  std::map<NodeId, std::vector<Address>> addresses;  ///< resolved, in the order of the links
  std::vector<Arrival> arrivals;                     ///< the latest ones, oldest first
  std::vector<GroupProcess> processes;               ///< sorted by group
  std::map<NodeId, std::uint64_t> incarnations;      ///< of the other daemons; each start has another one
  std::vector<NodeId> members;
  Duration grace{};  ///< how long the DC waits after a node is lost
  bool operator==(const LibraryReport&) const = default;
};

[[nodiscard]] Bytes encode(const LibraryReport& report);
/// Accepts any bytes. Appended fields are ignored.
Result<LibraryReport> decode_library_report(BytesView bytes);

}  // namespace relevo::ipc

// The progress of `relevo cluster update`, which each node publishes in a private attribute. It is only displayed.
#pragma once

#include <optional>
#include <string>

#include "resmgr/client/client.hpp"

namespace relevo::status {

/// The name of the attribute.
inline constexpr const char* update_attribute = "relevo-update";

/// Its content, while an update is running or has stopped.
struct UpdateProgress {
  std::size_t updated = 0, nodes = 0;
  WallTime deadline{};        ///< the update then counts as stopped, even if its coordinator cannot report that
  std::string coordinator{};  ///< empty while the update restarts that node, and in a value of release 0.4.0

  /// Returns whether the update has neither reported a stop nor missed its deadline.
  [[nodiscard]] bool is_running(WallTime now) const { return deadline.seconds >= now.seconds; }
};

/// Returns the value of the attribute.
[[nodiscard]] std::string encode_update_progress(const UpdateProgress& progress);
/// Returns the progress that the nodes have published, if any.
[[nodiscard]] std::optional<UpdateProgress> read_update_progress(const resmgr::Snapshot& snapshot);

}  // namespace relevo::status

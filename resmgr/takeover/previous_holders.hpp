// Tells whether the start of a virtual IP takes it over from another node.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::takeover {

/// What has become of the node that held an address last.
enum class PreviousHolder : std::uint8_t {
  none,     ///< No node has just held the address, or it has just failed. An unrelated host may have it.
  stopped,  ///< The node has just removed the address.
  lost,     ///< The node has left without a stop. Its host can have the address until the lease ends.
};

/// Remembers the addresses of the nodes that leave, because a fence erases their history before the start.
class PreviousHolders {
 public:
  /// Call it after each change of the CIB. It reads the history of a node only when that node has left.
  /// If a node has just been lost, it returns the addresses that the CIB shows there.
  std::optional<std::vector<std::string>> observe(const cib::Document& cib, Instant now);
  /// Call it when this node may run resources again. Every absent node then counts as just lost, because it may have
  /// run them meanwhile. If there is one, it returns the addresses that lost nodes are known to have had.
  std::optional<std::vector<std::string>> on_rejoined();
  /// Returns whether a node has been lost and has not returned.
  [[nodiscard]] bool is_any_lost() const;
  /// Returns the previous holder for a start on `node`. A lost holder counts for one start only.
  [[nodiscard]] PreviousHolder take(const cib::Document& cib, const std::string& resource, const std::string& node,
                                    Instant now, WallTime wall);

 private:
  std::map<std::string, bool, std::less<>> absent_nodes_;  ///< by ID: whether the node was lost
  std::map<std::string, Instant, std::less<>> lost_at_;    ///< by resource
};

}  // namespace relevo::takeover

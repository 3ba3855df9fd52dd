// Stores the resources that absent nodes may keep running in a cluster without fencing.
//
// The status section is lost when all resource managers restart. With fencing, the absent nodes are then fenced.
// Without it, only this record keeps their unmanaged resources from starting a second time.
#pragma once

#include <cstddef>
#include <string>

#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// Follows the replicated state. The text has the `node_state` element of each such node.
class AbsentCopies {
 public:
  /// Takes the text from the disk, and adds its nodes to the status section of `cib` as lost.
  /// Returns false if the text is damaged.
  [[nodiscard]] bool restore(std::string text, cib::Document& cib);
  /// Returns whether the text has changed and must be stored. The replica must be in sync.
  [[nodiscard]] bool update(const Replica& replica);
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
  std::size_t members_ = 0;  ///< at the last update
  bool was_idle_ = false;
};

}  // namespace relevo::controller

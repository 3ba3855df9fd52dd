// What the resource manager writes into the journal: what changed from one configuration to the next, and events.
// What this host does not see comes from the others, by relevo-hostd.
#pragma once

#include <cstddef>
#include <string>

#include "resmgr/journal/journal.hpp"

namespace relevo::resmgr {

/// Used on the helper thread only.
class JournalFile {
 public:
  explicit JournalFile(std::string path);

  /// The configuration as it is on disk now: what changed since the last one is written down.
  /// `is_single_change`: see journal::change_entry().
  void changed_to(std::string cib, WallTime at, bool is_single_change = false);
  void add(const journal::Entry& entry);

 private:
  std::string path_;
  std::string last_;       ///< empty: not known yet
  std::size_t next_look_;  ///< how long the file is when it is looked at what of it is too old
};

}  // namespace relevo::resmgr

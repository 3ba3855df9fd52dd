// Kernel notifications about this host's files, interface carriers and addresses, so that the tracker need not poll.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "common/io/fd.hpp"
#include "common/io/loop.hpp"
#include "common/io/readable.hpp"

namespace relevo::agents::tracker {

/// Calls one callback for all changes. The callback does not learn what has changed.
class Watcher {
 public:
  /// `tell` is called when a watched object may have changed. It is also called for unrelated changes.
  /// `hears_addresses` adds address changes. It is optional because each lease renewal counts as such a change.
  Watcher(io::Loop& loop, bool hears_addresses, std::function<void()> tell);

  /// Watches a file for creation, deletion, replacement and writes, even if its parent directories do not exist yet.
  /// Call it again after each change, to follow new directories and links.
  /// Returns false if changes may be missed, for example on a network file system. The caller must then poll.
  bool hears_of_file(const std::string& path);
  /// Returns whether changes of an interface's carrier are reported.
  [[nodiscard]] bool hears_of_cables() const { return network_.ready != nullptr; }

 private:
  /// One source of events: the inotify descriptor or the netlink socket.
  struct Ear {
    explicit Ear(io::Loop& loop) : pause(loop) {}
    std::unique_ptr<io::Readable> ready;
    io::Timer pause;
    Instant heard{};  ///< the time of the last event
  };
  void listen(Ear& ear, io::Fd fd);
  void wait(Ear& ear);
  void forget_unused(const std::set<int>& watches);

  io::Loop& loop_;
  std::function<void()> tell_;
  Ear files_, network_;
  std::map<std::string, std::set<int>> watches_;  ///< inotify watch descriptors, by watched path
};

}  // namespace relevo::agents::tracker

// Kernel notifications about this host's files, interface carriers and addresses, so that the tracker need not poll.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "common/io/fd.hpp"
#include "common/io/loop.hpp"
#include "common/io/readable.hpp"

namespace relevo::agents::tracker {

/// Calls one callback for all changes. The callback does not learn what has changed.
class Watcher {
 public:
  /// `on_change` is called when a watched object may have changed. It is also called for unrelated changes.
  /// `watch_addresses` adds the addition and removal of addresses, but not the renewal of their lifetimes.
  Watcher(io::Loop& loop, bool watch_addresses, std::function<void()> on_change);

  /// Watches a file for creation, deletion, replacement and writes, even if its parent directories do not exist yet.
  /// Call it again after each change, to follow new directories and links.
  /// Returns false if changes may be missed, for example on a network file system. The caller must then poll.
  bool watch_file(const std::string& path);
  /// Returns whether changes of an interface's carrier are reported.
  [[nodiscard]] bool watches_carriers() const { return network_.ready != nullptr; }
  /// Returns whether an interface or a watched address may have changed since the last call.
  [[nodiscard]] bool take_network_change() { return std::exchange(network_.has_event, false) || !watches_carriers(); }

 private:
  /// One source of events: the inotify descriptor or the netlink socket.
  struct EventSource {
    explicit EventSource(io::Loop& loop) : pause(loop) {}
    std::unique_ptr<io::Readable> ready;
    io::Timer pause;
    Instant last_event{};  ///< the time of the last event
    bool has_event = false;
  };
  void attach(EventSource& source, io::Fd fd);
  void wait(EventSource& source);
  void remove_unused_watches(const std::set<int>& watches);

  io::Loop& loop_;
  std::function<void()> on_change_;
  EventSource files_, network_;
  std::map<std::string, std::set<int>> watches_;  ///< inotify watch descriptors, by watched path
};

}  // namespace relevo::agents::tracker

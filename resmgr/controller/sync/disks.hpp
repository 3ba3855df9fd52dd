// Which configuration is on which member's disk, and what goes to this node's disk next. It writes nothing itself.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/controller/replica/messages.hpp"

namespace relevo::controller {

class Disks {
 public:
  /// The configuration changed and is to be written.
  void changed(const cib::Version& version, Persist write);
  /// A configuration that others did not take over: goes to disk with the next write, before it.
  void set_apart(ApartFile file) { apart_ = std::move(file); }
  /// After a sync nobody's disk is known.
  void forget_members() {
    members_.clear();
    digests_.clear();
  }
  void depart(const groups::Member& member) { members_.erase(member); }

  /// Returns the Persist::change_number of the newest configuration.
  [[nodiscard]] std::uint64_t change_number() const { return change_number_; }
  /// The next write, unless one is under way, nothing is left to write, or the last one failed a moment ago.
  [[nodiscard]] std::optional<Persist> take_write(Instant now);
  /// A write ended: what to tell the others, nothing when it failed or was overtaken by a sync. What failed is written
  /// again.
  [[nodiscard]] std::optional<OnDisk> written(std::uint64_t ticket, const UserMessage& error, Instant now);
  /// Records that this process did not run for that long. That time does not count as a stall of the disk.
  void on_pause(Duration length) { began_ += length; }
  /// Why nothing gets on this node's disk: the last write failed, or takes far too long. Empty when all is well.
  [[nodiscard]] UserMessage trouble(Instant now) const;
  /// False: that member wrote something else under the same version.
  [[nodiscard]] bool heard(const groups::Member& from, const OnDisk& message);
  /// The version that all of `members` have on disk, if any.
  [[nodiscard]] std::optional<cib::Version> lowest(const std::vector<groups::Member>& members) const;

 private:
  struct Write {
    OnDisk what;
    Persist write;
  };
  std::optional<Write> next_, writing_;
  std::optional<ApartFile> apart_;
  UserMessage trouble_;
  Instant try_again_, began_;
  std::uint64_t last_ticket_ = 0, change_number_ = 0;
  std::map<cib::Version, std::string> digests_;  ///< of the configurations since the sync
  std::map<groups::Member, cib::Version> members_;
};

/// The version without its updates: what a disk holds.
[[nodiscard]] cib::Version on_disk(cib::Version version);

}  // namespace relevo::controller

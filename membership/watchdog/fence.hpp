// Establishes that one other node has reset or holds nothing.
#pragma once

#include <map>
#include <optional>
#include <string>
#include "membership/watchdog/deadline.hpp"
#include "membership/watchdog/disks.hpp"
#include "membership/watchdog/messages.hpp"
#include "membership/watchdog/voters.hpp"
#include "membership/watchdog/voucher.hpp"

namespace relevo::watchdog {

/// One pending FenceRequest.
///
/// It succeeds when the target cannot have obtained a proof for as long as it has promised. The voters must have been
/// silent during the same period, because the target could otherwise have used each of them in turn.
class Fence {
 public:
  /// Nothing is written to the disks during `delay`.
  Fence(const FenceRequest& request, Promise promise, std::string boot_id, Duration delay, Instant now);

  void on_report(NodeId from, const SilenceReport& report, Instant now);
  void on_report(const IdleReport& report);
  /// Queries the other nodes and writes to the disks. Returns the result when the request has ended.
  [[nodiscard]] std::optional<Status> advance(const Voters& voters, Voucher& voucher, Disks& disks, Instant now,
                                              Output& out, Deadline& next);
  /// Returns the promise that the target had made when the request began.
  [[nodiscard]] const Promise& promise() const { return promise_; }

 private:
  /// A voter measured `length` at some time between `asked` and `received`.
  struct Silence {
    Instant asked, received;
    Duration length;
    std::uint64_t rules;
  };
  void add_local_silences(const Voters& voters, const Voucher& voucher, Instant now);
  [[nodiscard]] bool was_cut_off_until(Instant end, const Voters& voters, const Disks& disks) const;
  [[nodiscard]] bool is_complete(const Voters& voters, const Disks& disks) const;
  [[nodiscard]] Duration wait_after_write(const Disks& disks) const;
  [[nodiscard]] Instant next_query() const;
  void write_once(Disks& disks);

  FenceRequest request_;
  Promise promise_;
  std::string boot_id_;
  Duration wait_;
  Instant begins_;
  Instant queried_ = long_ago;
  std::map<NodeId, Silence> silences_;
  bool writes_requested_ = false;
  bool holds_nothing_ = false;
};

}  // namespace relevo::watchdog

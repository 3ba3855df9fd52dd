// The ring number on disk: two small text files with a checksum, written in reserved blocks. Decides no ring.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/ids.hpp"
#include "common/base/note.hpp"
#include "common/base/result.hpp"
#include "common/io/fd.hpp"
#include "common/io/loop.hpp"

namespace relevo::membership {

/// How many ring numbers one write reserves. A restart goes on after the reserved ones, so none is used twice. A ring
/// takes 4 or so: a disk that fails is survived for more than a hundred rings. Not more, so that restarts do not outrun
/// the clock, which stands in for a lost disk.
constexpr std::uint64_t ring_block = 1024;

/// What stands in one of the files.
[[nodiscard]] std::string ring_file_text(NodeId node, std::uint64_t reserved);
/// Errors: anything but what ring_file_text wrote for this node.
Result<std::uint64_t> parse_ring_file(std::string_view text, NodeId node);

/// The two copies in the state folder: ringid_<node> and ringid_<node>.bak.
///
/// A third file, in /run, has the last number that was really used. A daemon that restarts during the same boot
/// continues there, so that no node has to write to its disk before the daemon can rejoin.
class RingStore {
 public:
  /// Without `run_dir`, every start continues after the reserved numbers.
  RingStore(io::Loop& loop, const std::string& state_dir, NodeId node, std::string run_dir = {});

  /// Reads both copies: the greatest number that may have been used before, 0 when neither is there or readable.
  /// Never fails: what is wrong is in `notes`.
  std::uint64_t load(Notes& notes);

  /// Rings about this number are known of, so one may be formed here soon: it is reserved beforehand where it is not.
  void expect(std::uint64_t seq);
  /// Whether `seq` is durable. Nearly always it is, thanks to the reservation: the next block is written by the helper thread
  /// when half of the last one is used, and again and again while that fails. Not where a member of an older
  /// release has taken the number of a node that is joining.
  [[nodiscard]] bool has(std::uint64_t seq);
  /// Makes sure that `seq` is durable before it returns. Errors: the reservation is used up and the disk does not take another;
  /// then no ring with this number may be used.
  Status store(std::uint64_t seq);
  /// The same by the helper thread; `done` is called from the loop.
  void store_later(std::uint64_t seq, std::function<void(const Status&)> done);
  /// Returns the highest number that is durable.
  [[nodiscard]] std::uint64_t reserved() const { return reserved_; }
  /// Sets the handler that the loop calls after each write that expect() or has() has started.
  void on_reservation(std::function<void()> handler) { on_reservation_ = std::move(handler); }
  /// What is wrong with the disk, and how many numbers are left; empty when nothing is.
  [[nodiscard]] const UserMessage& trouble() const { return trouble_; }

 private:
  struct Disk;
  void reserve_ahead(std::uint64_t upto);
  void on_reserved(std::uint64_t upto, const Status& written);
  void raise_reserved(std::uint64_t upto);
  /// Returns the last used number, if the file in /run belongs to this boot and to the reservation `reserved`.
  [[nodiscard]] std::optional<std::uint64_t> open_last_used(std::uint64_t reserved);
  void save_last_used();

  io::Loop& loop_;
  std::shared_ptr<Disk> disk_;  ///< shared with the helper thread
  std::uint64_t reserved_ = 0;  ///< durable: numbers up to here may be used
  bool reserving_ = false;
  std::uint64_t used_ = 0;  ///< the greatest number asked for
  UserMessage trouble_;
  io::Timer again_, slow_write_;
  std::string run_dir_, boot_id_;
  io::Fd last_used_file_;
  std::function<void()> on_reservation_ = [] {};
};

}  // namespace relevo::membership

// Reads and writes an SBD device with direct, synchronous I/O, so that no cache hides the writes of another node.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"
#include "common/io/fd.hpp"
#include "common/sbd/format.hpp"

namespace relevo::sbd {

/// An open block device. Every call can block for as long as the storage hangs, so a daemon needs one thread for each
/// device. Every error names the device.
class Disk {
 public:
  enum class Access {
    read,
    write,
    exclusive,  ///< like `write`, but fails if the device is mounted or belongs to another device
  };

  /// Opens a block device. It never opens another kind of file, because opening a watchdog would arm it.
  static Result<Disk> open(const std::string& path, Access access = Access::write);

  [[nodiscard]] const std::string& path() const { return path_; }

  /// Errors: not_found (no SBD signature), invalid (a damaged header, or a device that is too small), failed.
  Result<Header> read_header() const;
  /// Checks the header, and returns the allocated slots.
  Result<std::vector<Slot>> read_slots() const;
  /// Returns the index of a node's slot. Errors: not_found, and those of read_header().
  Result<std::size_t> slot_of(std::string_view node) const;
  /// Returns the index of a node's slot, and allocates one if necessary. An allocation sleeps for the allocate timeout,
  /// to detect another node that claims the same slot.
  Result<std::size_t> allocate(std::string_view node) const;

  /// Reads the mailbox of a slot, and fails unless the slot still belongs to `node`.
  Result<Mailbox> read_mailbox(std::size_t slot, std::string_view node) const;
  /// Writes one sector, and returns when the device has stored it.
  Status write_mailbox(std::size_t slot, const Mailbox& mailbox) const;

  /// Checks that the device is large enough for initialize().
  Status check_size() const { return check_size(Header{}); }
  /// Writes a header with a new UUID, and empty slots. This destroys the first 511 sectors.
  Status initialize(const Timeouts& timeouts) const;
  /// Changes the timeouts in the header, and keeps the UUID and the slots.
  Status set_timeouts(const Timeouts& timeouts) const;

 private:
  Disk(std::string path, io::Fd fd, std::uint32_t sector_size, std::uint64_t size)
      : path_(std::move(path)), fd_(std::move(fd)), sector_size_(sector_size), size_(size) {}
  Status check_size(const Header& header) const;
  Result<Bytes> read_sectors(std::size_t first, std::size_t count) const;
  Status write_sectors(std::size_t first, BytesView data) const;

  std::string path_;
  io::Fd fd_;
  std::uint32_t sector_size_;
  std::uint64_t size_;
};

}  // namespace relevo::sbd

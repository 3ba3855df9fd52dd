// Aligned sector I/O, slot allocation and initialization of an SBD device.
#include "common/sbd/io/disk.hpp"

#include <fcntl.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <span>

#include "common/io/blocking_wait.hpp"
#include "common/message/codes/sbd.hpp"

namespace relevo::sbd {
namespace {

/// Returns `size` bytes within `storage` that are aligned as direct I/O requires.
std::span<std::uint8_t> aligned_buffer(Bytes& storage, std::size_t size, std::size_t alignment) {
  storage.resize(size + alignment);
  void* start = storage.data();
  auto space = storage.size();
  return {static_cast<std::uint8_t*>(std::align(alignment, size, start, space)), size};
}

/// Describes a failed or incomplete read or write.
std::string transfer_error(ssize_t transferred) { return io::errno_text(transferred < 0 ? errno : EIO); }

}  // namespace

Result<Disk> Disk::open(const std::string& path, Access access) {
  const auto open_error = [&path] {
    const int error = errno;
    return fail(error == EBUSY ? msg::sbd::device_busy(path) : msg::sbd::open_failed(path, io::errno_text(error)));
  };
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return open_error();
  if (!S_ISBLK(status.st_mode)) return fail(ErrorKind::invalid, msg::sbd::not_a_block_device(path));
  const int mode = (access == Access::read ? O_RDONLY : O_RDWR) | (access == Access::exclusive ? O_EXCL : 0);
  io::Fd fd(::open(path.c_str(), mode | O_DIRECT | O_SYNC | O_CLOEXEC));
  int sector_size = 0;
  std::uint64_t size = 0;
  if (!fd.valid() || ::ioctl(fd.get(), BLKSSZGET, &sector_size) != 0 || ::ioctl(fd.get(), BLKGETSIZE64, &size) != 0)
    return open_error();
  return Disk(path, std::move(fd), static_cast<std::uint32_t>(sector_size), size);
}

Result<Bytes> Disk::read_sectors(std::size_t first, std::size_t count) const {
  Bytes storage;
  const auto buffer = aligned_buffer(storage, count * sector_size_, sector_size_);
  const auto offset = static_cast<off_t>(first) * sector_size_;
  const auto done = TEMP_FAILURE_RETRY(::pread(fd_.get(), buffer.data(), buffer.size(), offset));
  if (done != std::ssize(buffer)) return fail(msg::sbd::read_failed(path_, transfer_error(done)));
  return Bytes(buffer.begin(), buffer.end());
}

Status Disk::write_sectors(std::size_t first, BytesView data) const {
  Bytes storage;
  const auto buffer = aligned_buffer(storage, data.size(), sector_size_);
  std::ranges::copy(data, buffer.begin());
  const auto offset = static_cast<off_t>(first) * sector_size_;
  const auto done = TEMP_FAILURE_RETRY(::pwrite(fd_.get(), buffer.data(), buffer.size(), offset));
  if (done != std::ssize(buffer)) return fail(msg::sbd::write_failed(path_, transfer_error(done)));
  return {};
}

Status Disk::check_size(const Header& header) const {
  const auto needed = sector_count(header) * sector_size_;
  if (size_ < needed) return fail(ErrorKind::invalid, msg::sbd::device_too_small(path_, size_, needed));
  return {};
}

Result<Header> Disk::read_header() const {
  const auto sector = read_sectors(0, 1);
  if (!sector) return pass(sector.error());
  auto header = decode_header(*sector);
  if (!header) return in_context(header.error(), path_);
  if (const auto fits = check_size(*header); !fits) return pass(fits.error());
  return header;
}

Result<std::vector<Slot>> Disk::read_slots() const {
  const auto header = read_header();
  if (!header) return pass(header.error());
  const auto sectors = read_sectors(1, sector_count(*header) - 1);
  if (!sectors) return pass(sectors.error());
  return decode_slots(*sectors, sector_size_);
}

Result<std::size_t> Disk::slot_of(std::string_view node) const {
  const auto slots = read_slots();
  if (!slots) return pass(slots.error());
  const auto* slot = find_slot(*slots, node);
  if (slot == nullptr) return fail(ErrorKind::not_found, msg::sbd::slot_missing(path_, node));
  return slot->index;
}

Result<std::size_t> Disk::allocate(std::string_view node) const {
  if (const auto valid = check_node_name(node); !valid) return pass(valid.error());
  const auto header = read_header();
  if (!header) return pass(header.error());
  // Each lost race gives a slot to another node, so the number of slots limits the attempts.
  for (std::size_t attempt = 0; attempt <= header->slot_count; ++attempt) {
    const auto slots = read_slots();
    if (!slots) return pass(slots.error());
    if (const auto* slot = find_slot(*slots, node)) return slot->index;
    const auto index = first_free_slot(*slots);
    if (index >= header->slot_count) break;
    if (const auto written = write_sectors(name_sector(index), encode_slot_name(node, sector_size_)); !written)
      return pass(written.error());
    io::blocking_wait(header->timeouts.allocate);
  }
  return fail(msg::sbd::no_free_slot(path_, node));
}

Result<Mailbox> Disk::read_mailbox(std::size_t slot, std::string_view node) const {
  const auto sectors = read_sectors(name_sector(slot), 2);
  if (!sectors) return pass(sectors.error());
  const auto slots = decode_slots(*sectors, sector_size_);
  const auto* own = find_slot(slots, node);
  if (own == nullptr) return fail(ErrorKind::not_found, msg::sbd::slot_missing(path_, node));
  if (!own->mailbox) return in_context({msg::sbd::mailbox_damaged(), ErrorKind::invalid}, path_);
  return *own->mailbox;
}

Status Disk::write_mailbox(std::size_t slot, const Mailbox& mailbox) const {
  return write_sectors(mailbox_sector(slot), encode_mailbox(mailbox, sector_size_));
}

Status Disk::initialize(const Timeouts& timeouts) const {
  Header header{sector_size_, timeouts};
  if (auto fits = check_size(header); !fits) return fits;
  if (const auto done = ::getrandom(header.uuid.data(), header.uuid.size(), 0); done != std::ssize(header.uuid))
    return fail(msg::sbd::write_failed(path_, transfer_error(done)));
  // RFC 4122: the version and variant bits of a random UUID.
  header.uuid[6] = static_cast<std::uint8_t>((header.uuid[6] & 0x0fU) | 0x40U);
  header.uuid[8] = static_cast<std::uint8_t>((header.uuid[8] & 0x3fU) | 0x80U);
  // The header is written last, so that it never describes slots that still contain old data.
  if (auto cleared = write_sectors(0, Bytes(sector_count(header) * sector_size_)); !cleared) return cleared;
  return write_sectors(0, encode_header(header));
}

Status Disk::set_timeouts(const Timeouts& timeouts) const {
  auto header = read_header();
  if (!header) return pass(header.error());
  header->timeouts = timeouts;
  return write_sectors(0, encode_header(*header));
}

}  // namespace relevo::sbd

// The ring number on disk. A ring id must never come back, not even after a restart.
#include "membership/daemon/ring_store.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <mutex>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/totem/ring.hpp"

namespace relevo::membership {
namespace {

constexpr std::string_view first_line = "relevo ring number 1";

/// FNV-1a, 64 bits: against torn and damaged files, not against people.
std::uint64_t checksum(std::string_view text) {
  std::uint64_t hash = 0xcbf29ce484222325ULL;
  for (const char c : text) hash = (hash ^ static_cast<std::uint8_t>(c)) * 0x100000001b3ULL;
  return hash;
}

/// Always of one length, so that the file can be overwritten in its place.
std::string body(NodeId node, std::uint64_t reserved) {
  return fmt::format("{}\nnode {}\nreserved {:020}\n", first_line, node, reserved);
}

}  // namespace

std::string ring_file_text(NodeId node, std::uint64_t reserved) {
  const auto text = body(node, reserved);
  return fmt::format("{}checksum {:016x}\n", text, checksum(text));
}

Result<std::uint64_t> parse_ring_file(std::string_view text, NodeId node) {
  const auto lines = split(text, '\n');
  if (lines.size() < 3 || lines[0] != first_line)
    return fail(ErrorKind::invalid, msg::membership::ring_file_header_invalid());
  const auto parts = words(lines[2]);
  const auto reserved = parts.size() == 2 && parts[0] == "reserved" ? parse_uint(parts[1]) : std::nullopt;
  if (!reserved) return fail(ErrorKind::invalid, msg::membership::ring_file_line_invalid());
  if (text != ring_file_text(node, *reserved)) {
    return fail(ErrorKind::invalid, msg::membership::ring_file_checksum_invalid(node));
  }
  return *reserved;
}

/// The two copies. The loop and its helper thread both write: never a smaller number after a greater one.
struct RingStore::Disk {
  struct Copy {
    std::string path;
    bool is_good = false;  ///< holds `durable`
  };
  std::array<Copy, 2> copies;
  NodeId node;
  std::mutex mutex;
  std::uint64_t durable = 0;

  /// `seq` is durable afterwards, by a write that was under way already or by another. `upto`: how far all are.
  Status ensure(std::uint64_t seq, std::uint64_t& upto) {
    const bool is_there = [&] {
      const std::lock_guard lock(mutex);
      return seq <= durable;
    }();
    const auto written = is_there ? Status{} : write(seq + ring_block);
    const std::lock_guard lock(mutex);
    upto = durable;
    return seq <= durable ? Status{} : written;  // one copy is enough
  }

  /// Both copies hold `reserved` or more afterwards. A power cut can tear what is overwritten in its place, so that happens only to
  /// a copy whose twin is good.
  Status write(std::uint64_t reserved) {
    const std::lock_guard lock(mutex);
    const auto upto = std::max(reserved, durable);
    const auto text = ring_file_text(node, upto);
    const std::size_t first = copies[0].is_good && !copies[1].is_good ? 1 : 0;
    for (auto* copy : {&copies.at(first), &copies.at(1 - first)}) {
      if (copy->is_good && upto == durable) continue;
      copy->is_good = false;
      if (auto written = io::overwrite_durably(copy->path, text, 0600); !written) return written;
      if (upto > durable) copies[0].is_good = copies[1].is_good = false;
      durable = upto;
      copy->is_good = true;
    }
    return {};
  }
};

RingStore::RingStore(io::Loop& loop, const std::string& state_dir, NodeId node, std::string run_dir)
    : loop_(loop), disk_(std::make_shared<Disk>()), again_(loop), slow_write_(loop), run_dir_(std::move(run_dir)),
      boot_id_(io::boot_id()) {
  disk_->copies[0].path = fmt::format("{}/ringid_{}", state_dir, node);
  disk_->copies[1].path = disk_->copies[0].path + ".bak";
  disk_->node = node;
}

std::uint64_t RingStore::load(Notes& notes) {
  const std::lock_guard lock(disk_->mutex);
  std::array<std::uint64_t, 2> found{};
  bool damaged = false;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const auto& path = disk_->copies.at(i).path;
    const auto text = io::read_file(path, 4096);
    const auto value = text ? parse_ring_file(*text, disk_->node) : Result<std::uint64_t>(pass(text.error()));
    if (value) {
      found.at(i) = *value;
      continue;
    }
    damaged = true;
    if (!text && text.error().kind == ErrorKind::not_found) continue;
    notes.push_back({Level::warning, msg::membership::ring_file_ignored(path, value.error().reason)});
  }
  const auto greatest = disk_->durable = std::max(found[0], found[1]);
  for (std::size_t i = 0; i < found.size(); ++i) disk_->copies.at(i).is_good = greatest != 0 && found.at(i) == greatest;
  if (const auto used = open_last_used(greatest); used && found[0] == found[1]) {
    reserved_ = greatest;
    // Every start writes the files, so that a disk that has failed is reported at once. Nothing waits for this write.
    reserve_ahead(greatest + 1);
    return used_ = *used;
  }
  // One copy may be a block behind the other, which was lost.
  return greatest == 0 ? 0 : greatest + (damaged ? ring_block : 0);
}

std::optional<std::uint64_t> RingStore::open_last_used(std::uint64_t reserved) {
  if (run_dir_.empty()) return std::nullopt;
  const auto path = fmt::format("{}/ringid_{}.used", run_dir_, disk_->node);
  last_used_file_.reset(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  // A process that cannot update the file must not trust it, or its successor would use the same numbers again.
  if (!last_used_file_.valid()) return std::nullopt;
  const auto fields = words(io::read_file(path, 4096).value_or(""));
  // A process that ignores this file, such as one of an older release, always changes the reservation.
  if (fields.size() != 3 || fields[0] != boot_id_ || parse_uint(fields[1]) != reserved) return std::nullopt;
  const auto used = parse_uint(fields[2]);
  return used && *used > 0 && *used <= reserved ? used : std::nullopt;
}

void RingStore::save_last_used() {
  if (!last_used_file_.valid()) return;
  const auto text = fmt::format("{} {:020} {:020}\n", boot_id_, reserved_, used_);
  if (std::cmp_equal(::pwrite(last_used_file_.get(), text.data(), text.size(), 0), text.size())) return;
  std::ignore = ::ftruncate(last_used_file_.get(), 0);  // An outdated number must not stay there.
}

void RingStore::raise_reserved(std::uint64_t upto) {
  reserved_ = std::max(reserved_, upto);
  save_last_used();
}

void RingStore::expect(std::uint64_t seq) {
  static_assert(ring_block / 2 > totem::ring_seq_headroom, "a joining node would wait for a write that never starts");
  if (trouble_.empty() && seq + ring_block / 2 > reserved_) reserve_ahead(seq + ring_block);
}

bool RingStore::has(std::uint64_t seq) {
  used_ = std::max(used_, seq);
  save_last_used();
  if (seq > reserved_) return false;
  if (reserved_ - seq < ring_block / 2) reserve_ahead(reserved_ + ring_block);
  return true;
}

Status RingStore::store(std::uint64_t seq) {
  if (has(seq)) return {};
  std::uint64_t upto = 0;
  auto stored = disk_->ensure(seq, upto);
  if (stored) raise_reserved(upto);
  return stored;
}

void RingStore::store_later(std::uint64_t seq, std::function<void(const Status&)> done) {
  auto result = std::make_shared<Status>();
  auto upto = std::make_shared<std::uint64_t>(0);
  loop_.offload([result, upto, seq, disk = disk_] { *result = disk->ensure(seq, *upto); },
                [this, result, upto, done = std::move(done)] {
                  if (*result) raise_reserved(*upto);
                  done(*result);
                });
}

void RingStore::reserve_ahead(std::uint64_t upto) {
  if (reserving_) return;
  reserving_ = true;
  constexpr Duration slow = 2s;
  slow_write_.after(slow, [slow] { log::write(Level::warning, msg::membership::ring_store_slow(to_ms(slow))); });
  auto result = std::make_shared<Status>();
  loop_.offload([result, upto, disk = disk_] { *result = disk->write(upto); },
                [this, result, upto] {
                  on_reserved(upto, *result);
                  on_reservation_();
                });
}

void RingStore::on_reserved(std::uint64_t upto, const Status& written) {
  constexpr Duration retry = 10s;
  reserving_ = false;
  slow_write_.cancel();
  if (written) {
    raise_reserved(upto);
    if (!trouble_.empty()) log::write(Level::notice, msg::membership::ring_store_recovered());
    trouble_ = {};
    return;
  }
  const bool is_news = trouble_.empty();
  trouble_ = msg::membership::ring_store_failing(written.error().reason, reserved_ > used_ ? reserved_ - used_ : 0);
  if (is_news) log::write(Level::error, trouble_);
  again_.after(retry, [this, upto] { reserve_ahead(upto); });
}

}  // namespace relevo::membership

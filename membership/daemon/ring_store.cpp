// The ring number on disk. A ring id must never come back, not even after a restart.
#include "membership/daemon/ring_store.hpp"

#include <algorithm>
#include <array>
#include <mutex>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"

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

RingStore::RingStore(io::Loop& loop, const std::string& state_dir, NodeId node)
    : loop_(loop), disk_(std::make_shared<Disk>()), again_(loop) {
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
  // One copy may be a block behind the other, which was lost.
  return greatest == 0 ? 0 : greatest + (damaged ? ring_block : 0);
}

void RingStore::expect(std::uint64_t seq) {
  constexpr std::uint64_t a_few_rings = 64;
  if (trouble_.empty() && seq + a_few_rings > reserved_) reserve_ahead(seq + ring_block);
}

bool RingStore::has(std::uint64_t seq) {
  used_ = std::max(used_, seq);
  if (seq > reserved_) return false;
  if (reserved_ - seq < ring_block / 2) reserve_ahead(reserved_ + ring_block);
  return true;
}

Status RingStore::store(std::uint64_t seq) {
  if (has(seq)) return {};
  std::uint64_t upto = 0;
  auto stored = disk_->ensure(seq, upto);
  if (stored) reserved_ = std::max(reserved_, upto);
  return stored;
}

void RingStore::store_later(std::uint64_t seq, std::function<void(const Status&)> done) {
  auto result = std::make_shared<Status>();
  auto upto = std::make_shared<std::uint64_t>(0);
  loop_.offload([result, upto, seq, disk = disk_] { *result = disk->ensure(seq, *upto); },
                [this, result, upto, done = std::move(done)] {
                  if (*result) reserved_ = std::max(reserved_, *upto);
                  done(*result);
                });
}

void RingStore::reserve_ahead(std::uint64_t upto) {
  if (reserving_) return;
  reserving_ = true;
  auto result = std::make_shared<Status>();
  loop_.offload([result, upto, disk = disk_] { *result = disk->write(upto); },
                [this, result, upto] { on_reserved(upto, *result); });
}

void RingStore::on_reserved(std::uint64_t upto, const Status& written) {
  constexpr Duration retry = 10s;
  reserving_ = false;
  if (written) {
    reserved_ = std::max(reserved_, upto);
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

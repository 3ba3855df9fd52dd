// Bookkeeping of writes and of who has confirmed which version.
#include "resmgr/controller/sync/disks.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/message/codes/controller.hpp"
#include "resmgr/controller/replica/digest.hpp"

namespace relevo::controller {
namespace {
constexpr std::size_t remembered_digests = 256;
constexpr auto try_again_after = std::chrono::seconds(1);
constexpr auto stalls_after = std::chrono::seconds(5);
/// Bounds the memory that is held while the disk is slow or broken.
constexpr std::size_t most_superseded_bytes = 32U << 20;

/// `newer` is written instead of `older`. It carries the older text along, so that the history has every change.
void supersede(Persist& newer, Persist older) {
  auto texts = std::move(older.superseded);
  texts.push_back({std::move(older.cib), older.is_single_change, older.change_number});
  std::move(newer.superseded.begin(), newer.superseded.end(), std::back_inserter(texts));
  while (!texts.empty() && texts.size() * newer.cib.size() > most_superseded_bytes) {
    texts.erase(texts.begin());
    (texts.empty() ? newer.is_single_change : texts.front().is_single_change) = false;
  }
  newer.superseded = std::move(texts);
}
}  // namespace

cib::Version on_disk(cib::Version version) {
  version.num_updates = 0;
  return version;
}

void Disks::changed(const cib::Version& version, Persist write) {
  OnDisk what{on_disk(version), text_digest(write.cib)};
  write.is_single_change = !digests_.empty();  // a sync empties it, and may bring many changes at once
  write.change_number = ++change_number_;
  if (next_) supersede(write, std::move(next_->write));
  digests_[what.version] = what.digest;
  if (digests_.size() > remembered_digests) digests_.erase(digests_.begin());
  next_ = Write{std::move(what), std::move(write)};
}

std::optional<Persist> Disks::take_write(Instant now) {
  if (writing_ || !next_ || (!trouble_.empty() && now < try_again_)) return std::nullopt;
  writing_ = std::exchange(next_, std::nullopt);
  writing_->write.apart = std::exchange(apart_, std::nullopt);
  writing_->write.ticket = ++last_ticket_;
  began_ = now;
  return writing_->write;
}

std::optional<OnDisk> Disks::written(std::uint64_t ticket, const UserMessage& error, Instant now) {
  if (!writing_ || writing_->write.ticket != ticket) return std::nullopt;
  auto ended = std::exchange(writing_, std::nullopt);
  trouble_ = error;
  if (!error.empty()) {
    try_again_ = now + try_again_after;
    if (!apart_) apart_ = std::move(ended->write.apart);
    if (next_)
      supersede(next_->write, std::move(ended->write));
    else
      next_ = std::move(ended);
    return std::nullopt;
  }
  // A sync may have put another state in its place meanwhile: then the next write speaks for us.
  const auto known = digests_.find(ended->what.version);
  if (known == digests_.end() || known->second != ended->what.digest) return std::nullopt;
  return std::move(ended->what);
}

UserMessage Disks::trouble(Instant now) const {
  if (trouble_.empty() && writing_ && now > began_ + stalls_after) return msg::controller::write_stalled();
  return trouble_;
}

bool Disks::heard(const groups::Member& from, const OnDisk& message) {
  const auto known = digests_.find(message.version);
  if (known == digests_.end()) return true;
  if (known->second != message.digest) return false;
  members_[from] = std::max(members_[from], message.version);
  return true;
}

std::optional<cib::Version> Disks::lowest(const std::vector<groups::Member>& members) const {
  std::optional<cib::Version> low;
  for (const auto& member : members) {
    const auto found = members_.find(member);
    if (found == members_.end()) return std::nullopt;
    if (!low || found->second < *low) low = found->second;
  }
  return low;
}

}  // namespace relevo::controller

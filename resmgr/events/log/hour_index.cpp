// Groups the lines of a history by hour. It avoids parsing their JSON, because a history can have 100,000 lines.
#include "resmgr/events/log/hour_index.hpp"

#include <algorithm>
#include <limits>
#include <unordered_set>
#include <utility>

#include "common/base/text.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/events/log/merge.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::events {
namespace {

constexpr std::int64_t hour_seconds = 3600;

/// Returns the time of a line, or 0.
std::int64_t time_of(std::string_view line) {
  constexpr std::string_view begin = "{\"at\":";
  if (!line.starts_with(begin)) return 0;
  const auto digits = line.substr(begin.size());
  return parse_int(digits.substr(0, digits.find_first_not_of("0123456789"))).value_or(0);
}

/// Returns the member of a line that has its version or its mark, or an empty text.
std::string_view identity_of(std::string_view line) {
  for (const std::string_view member : {R"("version":")", R"("mark":")"})
    if (const auto at = line.find(member); at != std::string_view::npos)
      return line.substr(at, line.find('"', at + member.size()) - at);
  return {};
}

/// Returns whether an unmarked line contains an event that is true for the whole cluster.
bool has_cluster_wide_event(std::string_view line) {
  const auto read = decode(line);
  return !read.empty() && std::ranges::any_of(read[0].description, [&](const UserMessage& item) {
    return classify_unmarked_event(stored_text(read[0], item)) != UnmarkedEvent::node_local;
  });
}

using LinesByHour = std::map<std::int64_t, std::vector<std::string_view>>;

LinesByHour lines_by_hour(std::string_view text) {
  LinesByHour hours;
  for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
    const auto line = text.substr(0, end + 1);
    if (const auto time = time_of(line); time != 0 && line.ends_with("}\n")) hours[time / hour_seconds].push_back(line);
    text.remove_prefix(line.size());
  }
  return hours;
}

/// Returns the digest of one hour. The lines are sorted, because their order within a second differs between hosts.
/// Unmarked lines from the first release differ between hosts, so only their presence counts, as the digest "old".
std::string digest_of(std::vector<std::string_view> lines) {
  const auto unmarked = std::ranges::partition(lines, [](auto line) { return !identity_of(line).empty(); });
  if (unmarked.size() == lines.size()) return std::ranges::any_of(lines, has_cluster_wide_event) ? "old" : "";
  lines.erase(unmarked.begin(), unmarked.end());
  std::ranges::sort(lines);
  std::string all;
  for (const auto line : lines) all += line;
  return model::md5_hex(all);
}

}  // namespace

void HourIndex::update(const Reader& read, std::size_t unchanged, std::size_t size) {
  size_ = size;
  // A digest needs all lines of its hour. The start moves back until it cuts no hour, which normally takes one step.
  for (auto start = unchanged;;) {
    const auto text = read(start, size);
    const auto found = lines_by_hour(text);
    auto earliest = start;
    for (const auto& [number, hour] : hours_)
      if (hour.end > start || found.contains(number)) earliest = std::min(earliest, hour.begin);
    if (std::exchange(start, earliest) != earliest) continue;
    std::erase_if(hours_, [&](const auto& entry) { return entry.second.end > start; });
    const auto offset_of = [&](std::string_view line) {
      return start + static_cast<std::size_t>(line.data() - text.data());
    };
    for (const auto& [number, lines] : found) {
      Hour hour{offset_of(lines.front()), offset_of(lines.back()) + lines.back().size(), digest_of(lines), {}};
      for (const auto line : lines)
        if (const auto identity = identity_of(line); !identity.empty())
          hour.identities.push_back(std::hash<std::string_view>{}(identity));
      hours_[number] = std::move(hour);
    }
    return;
  }
}

std::int64_t HourIndex::kept_since(WallTime now) const {
  if (size_ <= min_kept_size || hours_.empty()) return 0;
  if (size_ < trimmed_log_size) return ((now.seconds - kept_seconds) / hour_seconds + 1) * hour_seconds;
  const auto first = std::ranges::min_element(hours_, {}, [](const auto& entry) { return entry.second.begin; });
  return (first->first + 1) * hour_seconds;
}

LogSummary HourIndex::summary(WallTime now, std::int64_t since) const {
  LogSummary known{std::max(kept_since(now), since / hour_seconds * hour_seconds), {}};
  for (auto one = hours_.lower_bound(known.since / hour_seconds); one != hours_.end(); ++one)
    if (!one->second.digest.empty()) known.hours[one->first] = one->second.digest;
  return known;
}

LogDelta HourIndex::delta_for(const Reader& read, const LogSummary& theirs, std::size_t max_bytes, WallTime now) const {
  const auto since = std::max(theirs.since, kept_since(now));
  LogDelta delta;
  for (auto one = hours_.rbegin(); one != hours_.rend() && one->first * hour_seconds >= since; ++one) {
    const auto& [number, hour] = *one;
    const auto known = theirs.hours.find(number);
    if (hour.digest.empty() || (known != theirs.hours.end() && known->second == hour.digest)) continue;
    const auto range = read(hour.begin, hour.end);
    auto found = lines_by_hour(range);
    std::string text;
    for (const auto line : found[number]) text += line;
    delta.has_more = !delta.text.empty() && delta.text.size() + text.size() > max_bytes;
    if (delta.has_more) break;
    delta.text.insert(0, text);
  }
  return delta;
}

std::size_t HourIndex::merge_offset(std::string_view theirs) const {
  auto oldest = std::numeric_limits<std::int64_t>::max();
  std::unordered_set<std::size_t> identities;
  for (const auto& [number, lines] : lines_by_hour(theirs))
    for (const auto line : lines) {
      oldest = std::min(oldest, (time_of(line) - match_seconds) / hour_seconds);
      identities.insert(std::hash<std::string_view>{}(identity_of(line)));
    }
  // The last hour is always included, so that the offset is the start of a line even if the last one is incomplete.
  auto one = hours_.lower_bound(hours_.empty() ? oldest : std::min(oldest, hours_.rbegin()->first));
  // A copy of an entry can be much older: clocks differ, and a returning host records the missed changes late. The
  // merge needs both copies to drop one, also if this history has both.
  const auto has_copy = [&](const auto& entry) {
    return std::ranges::any_of(entry.second.identities, [&](std::size_t hash) { return identities.contains(hash); });
  };
  for (auto included = hours_.end(); included != one; one = std::find_if(hours_.begin(), one, has_copy))
    while (included != one) {
      const auto& hashes = (--included)->second.identities;
      identities.insert(hashes.begin(), hashes.end());
    }
  auto offset = hours_.empty() ? 0 : size_;
  for (; one != hours_.end(); ++one) offset = std::min(offset, one->second.begin);
  return offset;
}

}  // namespace relevo::events

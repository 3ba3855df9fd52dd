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

/// Removes the lines that an earlier reply had. Its first line is sent again, so that a merge can order the lines of
/// one second. Returns whether that line is the last one now.
bool drop_sent_lines(std::vector<std::string_view>& lines, const std::string& resume_at, std::int64_t time) {
  const auto first_sent = std::ranges::find_if(
      lines, [&](std::string_view line) { return time_of(line) == time && resume_point(line) == resume_at; });
  if (first_sent == lines.end()) {  // a merge has replaced the line
    std::erase_if(lines, [&](std::string_view line) { return time_of(line) > time; });
    return false;
  }
  lines.erase(first_sent + 1, lines.end());
  return true;
}

}  // namespace

std::string resume_point(std::string_view delta) {
  const auto line = delta.substr(0, delta.find('\n'));
  return fmt::format("{} {}", time_of(line), model::md5_hex(line));
}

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
  const auto resume_time = parse_int(std::string_view(theirs.resume_at).substr(0, theirs.resume_at.find(' ')));
  LogDelta delta;
  bool has_new_line = false;
  for (auto one = hours_.rbegin(); one != hours_.rend() && one->first * hour_seconds >= since; ++one) {
    const auto& [number, hour] = *one;
    if (resume_time && number > *resume_time / hour_seconds) continue;
    const auto known = theirs.hours.find(number);
    if (hour.digest.empty() || (known != theirs.hours.end() && known->second == hour.digest)) continue;
    const auto range = read(hour.begin, hour.end);
    auto lines = std::move(lines_by_hour(range)[number]);
    bool is_repeated =
        resume_time && number == *resume_time / hour_seconds && drop_sent_lines(lines, theirs.resume_at, *resume_time);
    // One hour can be larger than any message between hosts. If it never arrived, each round would read it again.
    auto first = lines.end();
    for (auto size = delta.text.size(); first != lines.begin(); --first) {
      size += std::prev(first)->size();
      delta.has_more = has_new_line && size > max_bytes;
      if (delta.has_more) break;
      has_new_line = has_new_line || !is_repeated;
      is_repeated = false;
    }
    std::string text;
    for (; first != lines.end(); ++first) text += *first;
    delta.text.insert(0, text);
    if (delta.has_more) break;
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

// Merges histories. An event is identified by its mark and text, and a change by the resulting version and
// fingerprint. Of two lines with the same identity, every host keeps the one that is_preferred() prefers. The lines are
// copied unchanged, so all hosts end up with the same bytes.
//
// Hosts of release 00b17e40 merge by the same rules, but know only the stored sentences. The identity of a line and the
// preference must therefore not depend on its codes, or the hosts would exchange the same hour forever.
#include "resmgr/events/log/merge.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <tuple>
#include <vector>

#include "common/base/text.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/legacy_text.hpp"

namespace relevo::events {
namespace {

std::size_t next_line(std::string_view text, std::size_t from) {
  const auto end = text.find('\n', from);
  return end == std::string_view::npos ? text.size() : end + 1;
}

std::vector<std::string> stored_texts(const Entry& entry) {
  std::vector<std::string> sentences;
  sentences.reserve(entry.description.size());
  for (const auto& item : entry.description) sentences.push_back(stored_text(entry, item));
  return sentences;
}

/// One line of a history during a merge.
struct Line {
  std::string text;
  Entry entry;
  std::size_t position = 0;  ///< the order within a second: odd for local lines, even for lines inserted between them
  std::ptrdiff_t order = 0;  ///< the order among inserted lines with the same place
};

/// Returns the identity of an entry, or an empty string for an unmarked event.
std::string key_of(const Entry& entry) {
  if (!entry.version.empty()) return entry.version + " " + entry.fingerprint_after;
  return entry.event_id.empty() ? std::string() : entry.event_id + " " + join(stored_texts(entry), "\n");
}

/// Returns whether `a` is preferred to `b`, which records the same event or change.
///
/// An entry with undo patches wins. The other one is a combined change, which a host recorded after an absence.
/// Otherwise the earlier entry wins. The slowest clock thus supplies all timestamps, and intervals stay correct.
bool is_preferred(const Line& a, const Line& b) {
  return std::tuple(a.entry.undo.empty(), a.entry.at.seconds, a.entry.ms, std::string_view(a.text)) <
         std::tuple(b.entry.undo.empty(), b.entry.at.seconds, b.entry.ms, std::string_view(b.text));
}

bool has_codes(const Line& line) {
  static const auto member = fmt::format("\"{}\":[", codes_member);
  return line.text.find(member) != std::string::npos;
}

/// Adds the codes of `other` to the preferred line, if an earlier release wrote that one with the same sentences.
/// The result is preferred to both lines, so hosts of earlier releases adopt it too. Returns whether `line` has
/// changed.
bool adopt_codes(Line& line, const Line& other) {
  if (has_codes(line) || !has_codes(other)) return false;
  auto json = parse_json(line.text);
  const auto source = parse_json(other.text);
  if (!json.is_object() || !source.contains(codes_member) || !source.contains("what")) return false;
  if (!json.contains("what") || json["what"] != source["what"]) return false;
  json[codes_member] = source[codes_member];
  auto text = json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  if (text >= line.text) return false;
  line.text = std::move(text);
  return true;
}

/// Returns the members by which a merge identifies and prefers a long change, without parsing its JSON. A merge reads
/// whole hours, and a burst of such changes fills an hour with megabytes. A quote inside a string is escaped, so the
/// text of a member cannot occur there.
std::optional<Entry> skim_long_change(std::string_view line) {
  constexpr std::size_t long_line = 2048;
  constexpr std::string_view start = R"({"at":)";
  // A line that a crash has truncated is followed by the next one without a line break.
  if (line.size() < long_line || line.rfind(start) != 0 || !line.ends_with(R"("]})")) return std::nullopt;
  const auto value_of = [&](std::string_view member, char end) {
    const auto at = line.find(member);
    const auto rest = at == std::string_view::npos ? std::string_view() : line.substr(at + member.size());
    return rest.substr(0, rest.find(end));
  };
  const auto time = parse_int(value_of(start, ','));
  auto entry = event_entry({time.value_or(0)}, {});
  entry.version = value_of(R"(,"version":")", '"');
  entry.fingerprint_after = value_of(R"(,"to":")", '"');
  if (line.find(R"(,"undo":[")") != std::string_view::npos) entry.undo.emplace_back();
  if (!time || entry.version.empty() || entry.fingerprint_after.empty()) return std::nullopt;
  return entry;
}

/// Parses a history and drops truncated lines. Valid JSON in an unknown format may come from a later release. It is
/// kept, with the time of the preceding line.
std::vector<Line> read_lines(std::string_view text) {
  std::vector<Line> out;
  for (auto& line : split(text, '\n')) {
    if (auto change = skim_long_change(line)) {
      out.push_back({std::move(line), std::move(*change)});
      continue;
    }
    auto read = decode(line);
    if (read.empty() && parse_json(line).is_discarded()) continue;
    if (read.empty()) read.push_back(event_entry(out.empty() ? WallTime{} : out.back().entry.at, {}));
    out.push_back({std::move(line), std::move(read.front())});
  }
  return out;
}

/// Reduces the unmarked lines to the events that are true for the whole cluster. Node events are dropped while their
/// writer had no quorum, because a node that is cut off reports all others as lost.
void drop_unmarked_local_events(std::vector<Line>& lines) {
  bool is_cut_off = false;
  for (auto& line : lines) {
    if (!key_of(line.entry).empty()) continue;
    std::erase_if(line.entry.description, [&](const UserMessage& item) {
      if (item.is_any_of({msg::event::quorum_gained, msg::event::quorum_lost}))
        is_cut_off = item.is(msg::event::quorum_lost);
      const auto kind = classify_unmarked_event(stored_text(line.entry, item));
      return kind == UnmarkedEvent::node_local || (is_cut_off && kind == UnmarkedEvent::node_state);
    });
    line.text = encode(line.entry);
  }
  std::erase_if(lines, [](const Line& line) { return line.entry.description.empty() && line.entry.version.empty(); });
}

/// The local history, indexed for merging another host's lines into it.
class EventLogMerger {
 public:
  explicit EventLogMerger(std::string_view text) {
    std::size_t length = 0;
    for (auto& line : read_lines(text)) {
      line.position = 2 * lines_.size() + 1;
      if (const auto known = find(line.entry))
        keep_preferred(*known, std::move(line));
      else
        add(std::move(line));
    }
    for (const auto& line : lines_) length += line.text.size() + 1;
    has_changed_ = length != text.size();
  }

  /// Merges the lines of another host.
  void merge_from(std::string_view text) {
    auto theirs = read_lines(text);
    drop_unmarked_local_events(theirs);
    // A new line is inserted before the known line that follows it in the other history, so the loop runs backwards.
    auto before = 2 * lines_.size() + 2;
    std::ptrdiff_t order = 0;
    for (auto line = theirs.rbegin(); line != theirs.rend(); ++line) {
      const auto known = find(line->entry);
      if (known) {
        auto& own = lines_[*known];
        const auto time = own.entry.at.seconds;
        keep_preferred(*known, std::move(*line));
        // The line that follows it may have received its earlier time in a previous merge, and has then overtaken it.
        if (own.entry.at.seconds != time && own.position > before) {
          own.position = before;
          own.order = --order;
        } else {
          before = own.position & ~std::size_t{1};
        }
        continue;
      }
      if (key_of(line->entry).empty())
        drop_known(*line);
      else if (line->entry.version.empty())
        replace_unmarked(line->entry);
      if (line->entry.description.empty() && line->entry.version.empty()) continue;
      line->position = before;
      line->order = --order;
      add(std::move(*line));
      has_changed_ = true;
    }
  }

  [[nodiscard]] bool has_changed() const { return has_changed_; }

  std::string text() {
    std::sort(lines_.begin(), lines_.end(), [](const Line& a, const Line& b) {
      return std::tuple(a.entry.at.seconds, a.position, a.order) < std::tuple(b.entry.at.seconds, b.position, b.order);
    });
    std::string out;
    for (const auto& line : lines_)
      if (!line.text.empty()) out += line.text + "\n";
    return out;
  }

 private:
  [[nodiscard]] std::optional<std::size_t> find(const Entry& entry) const {
    const auto found = keys_.find(key_of(entry));
    return found == keys_.end() ? std::nullopt : std::optional(found->second);
  }

  void add(Line line) {
    if (auto key = key_of(line.entry); !key.empty()) keys_.emplace(std::move(key), lines_.size());
    if (line.entry.version.empty())
      for (auto& sentence : stored_texts(line.entry)) by_sentence_.emplace(std::move(sentence), lines_.size());
    lines_.push_back(std::move(line));
  }

  void keep_preferred(std::size_t known, Line line) {
    auto& own = lines_[known];
    if (is_preferred(line, own)) {
      std::swap(own.text, line.text);
      std::swap(own.entry, line.entry);
      has_changed_ = true;
    }
    if (adopt_codes(own, line)) has_changed_ = true;
  }

  /// Returns a line with the same sentence within a minute of `at`, or null. Each occurrence is matched only once.
  /// With `only_unmarked`, only unmarked lines match.
  Line* take_duplicate(const std::string& sentence, std::int64_t at, bool only_unmarked) {
    const auto [first, last] = by_sentence_.equal_range(sentence);
    for (auto one = first; one != last; ++one) {
      auto& line = lines_[one->second];
      if (std::abs(line.entry.at.seconds - at) > match_seconds || (only_unmarked && !line.entry.event_id.empty()))
        continue;
      by_sentence_.erase(one);
      return &line;
    }
    return nullptr;
  }

  /// Removes the sentences that this history already has from another host's unmarked line.
  void drop_known(Line& theirs) {
    const auto count = theirs.entry.description.size();
    std::erase_if(theirs.entry.description, [&](const UserMessage& item) {
      auto* own = take_duplicate(stored_text(theirs.entry, item), theirs.entry.at.seconds, false);
      // The earlier time is adopted. If it lies in another hour, that hour would otherwise always appear to be missing.
      if (own != nullptr && own->entry.event_id.empty() && theirs.entry.at.seconds < own->entry.at.seconds) {
        own->entry.at = theirs.entry.at;
        reencode(*own);
      }
      return own != nullptr;
    });
    if (theirs.entry.description.size() != count) theirs.text = encode(theirs.entry);
  }

  /// Removes the unmarked copies of an event for which another host has a marked line.
  void replace_unmarked(const Entry& theirs) {
    if (is_node_local_event(theirs)) return;
    for (const auto& sentence : stored_texts(theirs))
      if (auto* own = take_duplicate(sentence, theirs.at.seconds, true)) {
        std::erase_if(own->entry.description,
                      [&](const UserMessage& item) { return stored_text(own->entry, item) == sentence; });
        reencode(*own);
      }
  }

  void reencode(Line& line) {
    line.text = line.entry.description.empty() ? std::string() : encode(line.entry);
    has_changed_ = true;
  }

  std::vector<Line> lines_;
  std::map<std::string, std::size_t> keys_;
  std::multimap<std::string, std::size_t> by_sentence_;  ///< the line index of each event sentence
  bool has_changed_ = false;
};

}  // namespace

std::string merge(std::string_view own, std::string_view theirs) {
  EventLogMerger merger(own);
  merger.merge_from(theirs);
  return merger.has_changed() ? merger.text() : std::string(own);
}

std::string_view apply_retention(std::string_view text, WallTime now) {
  std::size_t cut = text.size() > max_log_size ? next_line(text, text.size() - trimmed_log_size) : 0;
  while (text.size() - cut > min_kept_size) {
    const auto end = next_line(text, cut);
    const auto line = decode(text.substr(cut, end - cut));
    if (!line.empty() && line.front().at.seconds >= now.seconds - kept_seconds) break;
    cut = end;
  }
  return text.substr(cut);
}

}  // namespace relevo::events

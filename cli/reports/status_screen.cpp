// Tries layouts from the longest to the shortest. The terminal wraps long lines, so that a command can be copied.
#include "cli/reports/status_screen.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::cli::reports {
namespace {

using ScreenLines = std::vector<std::string>;
using Severity = StatusEntry::Severity;

constexpr std::string_view full_status_hint = "Run 'relevo status --full' for all details.";

/// Returns the column after one byte of UTF-8. A character of three or more bytes may be twice as wide.
std::size_t column_after(std::size_t column, unsigned char byte) {
  constexpr std::size_t tab_width = 8;
  if (byte == '\t') return ((column / tab_width) + 1) * tab_width;
  if (byte >= 0xE0U) return column + 2;
  return (byte & 0xC0U) == 0x80U ? column : column + 1;
}

std::string text_of_lines(const ScreenLines& lines) { return lines.empty() ? "" : join(lines, "\n") + "\n"; }

/// Shortens a message to that many rows.
std::string clipped(std::string text, std::size_t rows, std::size_t columns) {
  if (screen_rows(text, columns) <= rows) return text;
  std::ranges::replace(text, '\n', ' ');
  constexpr std::string_view ellipsis = "...";
  std::size_t column = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    column = column_after(column, static_cast<unsigned char>(text[i]));
    if (column + ellipsis.size() > rows * columns) return text.substr(0, i).append(ellipsis);
  }
  return text;
}

/// The entries that share a line.
struct EntryGroup {
  std::vector<const StatusEntry*> members;
  Severity severity = Severity::none;

  /// Returns the line. If it would exceed that many rows, it counts the last names instead of listing them.
  [[nodiscard]] std::string headline(std::size_t rows, std::size_t columns) const {
    const auto& first = *members.front();
    auto line = fmt::format("{}: {}", first.title, first.state);
    if (members.size() == 1 && screen_rows(line, columns) <= rows) return line;
    std::string names = first.name;
    for (std::size_t shown = 1; shown <= members.size(); ++shown) {
      if (shown > 1) names += ", " + members[shown - 1]->name;
      const auto others = members.size() - shown;
      auto longer = fmt::format("{}{}: {}", names, others == 0 ? "" : fmt::format(" and {} more", others), first.state);
      if (shown == 1 || screen_rows(longer, columns) <= rows) line = std::move(longer);
    }
    return clipped(std::move(line), rows, columns);
  }

  /// Returns the details of the members, the most urgent first. Below a shared line, each one names its entry.
  [[nodiscard]] ScreenLines details() const {
    auto sorted = members;
    std::ranges::stable_sort(sorted, std::ranges::greater(), &StatusEntry::severity);
    ScreenLines lines;
    for (const auto* member : sorted)
      for (const auto& detail : member->details) {
        const bool needs_name = members.size() > 1 && !detail.starts_with(member->name + ":");
        lines.push_back(fmt::format("  {}{}", needs_name ? member->name + ": " : "", detail));
      }
    return lines;
  }
};

/// Merges the entries that have the same state, the most urgent first. Other resources precede the services, so that
/// a long list of services cannot displace a database.
std::vector<EntryGroup> grouped_entries(const std::vector<StatusEntry>& entries, bool merges_details) {
  std::vector<EntryGroup> groups;
  for (const auto& entry : entries) {
    auto group = std::ranges::find_if(groups, [&](const EntryGroup& one) {
      const auto& first = *one.members.front();
      return first.state == entry.state && first.is_service == entry.is_service &&
             (merges_details || (first.details.empty() && entry.details.empty()));
    });
    if (group == groups.end()) group = groups.emplace(groups.end());
    group->members.push_back(&entry);
    group->severity = std::max(group->severity, entry.severity);
  }
  std::ranges::stable_sort(groups, std::ranges::greater(), [](const EntryGroup& one) {
    return std::tuple(one.severity == Severity::error, !one.members.front()->is_service, one.severity);
  });
  return groups;
}

/// Returns all details and warnings, with shared lines for the entries that have no details.
std::string merged_text(const StatusSummary& summary, std::size_t columns) {
  ScreenLines lines;
  for (const auto& group : grouped_entries(summary.entries, false)) {
    lines.push_back(group.headline(SIZE_MAX / columns, columns));
    std::ranges::move(group.details(), std::back_inserter(lines));
  }
  return text_of_lines(lines) + text_of_lines(summary.warnings);
}

/// Selects what fits into a number of rows: the states first, then the warnings, and then the details.
class Selection {
 public:
  Selection(const StatusSummary& summary, std::size_t rows, std::size_t columns)
      : summary_(summary), groups_(grouped_entries(summary.entries, true)), free_rows_(rows), columns_(columns) {
    const auto kept_for_warnings = std::min(screen_rows(text_of_lines(summary.warnings), columns), rows / 3);
    select_headlines(rows - kept_for_warnings);
    const bool has_details = std::ranges::any_of(summary.entries, [](const auto& one) { return !one.details.empty(); });
    select_warnings(has_details ? std::max(kept_for_warnings, free_rows_ / 2) : free_rows_);
    select_details();
    select_warnings(free_rows_);
  }

  [[nodiscard]] std::string text() const {
    std::string text;
    for (const auto& block : blocks_) text += text_of_lines(block);
    return text + text_of_lines(warnings_);
  }

  /// Returns the sentence about what is not shown, or an empty string.
  [[nodiscard]] std::string omissions() const {
    std::size_t entries = 0, messages = summary_.warnings.size() - warnings_.size();
    for (std::size_t i = 0; i < groups_.size(); ++i) {
      if (i >= blocks_.size()) entries += groups_[i].members.size();
      messages += groups_[i].details().size() - (i < blocks_.size() ? blocks_[i].size() - 1 : 0);
    }
    ScreenLines parts;
    if (entries != 0) parts.push_back(fmt::format("{} {}", entries, entries == 1 ? "resource" : "resources"));
    if (messages != 0) parts.push_back(fmt::format("{} {}", messages, messages == 1 ? "message" : "messages"));
    return parts.empty() ? "" : fmt::format("Not shown: {}.\n", join(parts, " and "));
  }

 private:
  static constexpr std::size_t max_message_rows = 4;

  /// Appends the line if it takes at most `limit` rows.
  bool take(std::string line, ScreenLines& lines, std::size_t limit) {
    const auto rows = screen_rows(line, columns_);
    if (rows > std::min(limit, free_rows_)) return false;
    free_rows_ -= rows;
    lines.push_back(std::move(line));
    return true;
  }

  void select_headlines(std::size_t rows) {
    const auto rows_with = [&](std::size_t rows_each) {
      std::size_t sum = 0;
      for (const auto& group : groups_) sum += screen_rows(group.headline(rows_each, columns_), columns_);
      return sum;
    };
    // Long lists of names get at most half of the rows. One row is too short for a state with two host names.
    std::size_t rows_each = 6;
    while (rows_each > 2 && rows_with(rows_each) > rows / 2) --rows_each;
    if (rows_with(rows_each) > rows) rows_each = 1;
    for (std::size_t i = 0; i < groups_.size() && i < rows; ++i)
      take(groups_[i].headline(rows_each, columns_), blocks_.emplace_back(), rows);
  }

  void select_warnings(std::size_t rows) {
    const auto reserved = free_rows_ - std::min(rows, free_rows_);
    while (warnings_.size() < summary_.warnings.size()) {
      const auto limit = free_rows_ - reserved;
      // The first warning is shortened rather than omitted.
      const auto longest = warnings_.empty() ? std::clamp<std::size_t>(limit, 1, max_message_rows) : max_message_rows;
      if (!take(clipped(summary_.warnings[warnings_.size()], longest, columns_), warnings_, limit)) return;
    }
  }

  /// Each group gets its first detail before any group gets a second one.
  void select_details() {
    std::vector<std::pair<ScreenLines, ScreenLines*>> pending;
    for (const auto severity : {Severity::error, Severity::warning, Severity::note, Severity::none})
      for (std::size_t i = 0; i < blocks_.size(); ++i)
        if (groups_[i].severity == severity) pending.emplace_back(groups_[i].details(), &blocks_[i]);
    for (bool has_grown = true; std::exchange(has_grown, false);)
      for (auto& [details, block] : pending)
        if (const auto next = block->size() - 1; next < details.size())
          has_grown |= take(clipped(details[next], max_message_rows, columns_), *block, free_rows_);
  }

  const StatusSummary& summary_;
  std::vector<EntryGroup> groups_;
  std::size_t free_rows_, columns_;
  std::vector<ScreenLines> blocks_;  ///< the headline and the selected details of the first groups
  ScreenLines warnings_;
};

}  // namespace

std::size_t screen_rows(std::string_view text, std::size_t columns) {
  if (text.ends_with('\n'))
    text.remove_suffix(1);
  else if (text.empty())
    return 0;
  std::size_t rows = 1, column = 0;
  for (const char byte : text) {
    column = byte == '\n' ? 0 : column_after(column, static_cast<unsigned char>(byte));
    if (byte == '\n' || column > columns) ++rows;
    if (column > columns) column -= columns;
  }
  return rows;
}

std::string summary_text(const StatusSummary& summary) {
  ScreenLines lines;
  for (const auto& entry : summary.entries) {
    lines.push_back(fmt::format("{}: {}", entry.title, entry.state));
    for (const auto& detail : entry.details) lines.push_back("  " + detail);
  }
  return text_of_lines(lines) + text_of_lines(summary.warnings);
}

std::string screen_text(const StatusSummary& summary, std::string_view details, ScreenSize size) {
  constexpr std::size_t prompt_rows = 2, min_rows = 10, min_columns = 40;
  const auto rows = std::max(size.rows, min_rows) - prompt_rows, columns = std::max(size.columns, min_columns);
  const auto complete = summary_text(summary);
  if (auto text = fmt::format("{}\n{}\n{}\n", complete, details, full_status_hint); screen_rows(text, columns) <= rows)
    return text;
  std::string overview = "\n";
  for (const auto& line : summary.overview) overview += clipped(line, rows > min_rows ? 2 : 1, columns) + "\n";
  const auto ending = fmt::format("{}{}\n", overview, full_status_hint);
  for (const auto& start : {complete, merged_text(summary, columns)})
    if (screen_rows(start + ending, columns) <= rows) return start + ending;
  // One row is kept for the omissions.
  const Selection selection(summary, rows - std::min(rows - 1, screen_rows(ending, columns) + 1), columns);
  return fmt::format("{}{}{}{}\n", selection.text(), overview, selection.omissions(), full_status_hint);
}

}  // namespace relevo::cli::reports

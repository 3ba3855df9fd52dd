// Filters the dashboard rows, divides the screen among nodes, resources and events, and formats the lines.
#include "cli/commands/mon/layout.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ctime>

#include "common/base/text.hpp"

namespace relevo::cli::mon {
namespace {

constexpr std::size_t max_name_width = 24, state_width = 12, age_width = 7, min_events = 3;

bool matches_filter(const std::string& text, const std::string& filter) {
  return filter.empty() || text.find(filter) != std::string::npos;
}

std::vector<const status::NodeRow*> shown_nodes(const status::Dashboard& dashboard, const ViewState& view_state) {
  std::vector<const status::NodeRow*> rows;
  for (const auto& row : dashboard.nodes)
    if (matches_filter(row.name + row.state, view_state.filter)) rows.push_back(&row);
  return rows;
}

std::vector<const status::ResourceRow*> shown_resources(const status::Dashboard& dashboard,
                                                        const ViewState& view_state) {
  std::vector<const status::ResourceRow*> rows;
  for (const auto& row : dashboard.resources)
    if (matches_filter(row.id + " " + row.node + " " + row.state + " " + row.detail.text(), view_state.filter))
      rows.push_back(&row);
  return rows;
}

std::string clock_text(std::int64_t at) {
  const std::time_t seconds = at;
  std::tm parts{};
  std::array<char, 16> text{};
  ::localtime_r(&seconds, &parts);
  std::strftime(text.data(), text.size(), "%H:%M:%S", &parts);
  return text.data();
}

/// Truncates the text to `width` bytes, and marks the truncation with `..`.
std::string truncate_text(std::string text, std::size_t width) {
  if (text.size() <= width) return text;
  text.resize(width > 2 ? width - 2 : width);
  return width > 2 ? text + ".." : text;
}

/// Returns the width of a column: that of its longest value, between `min_width` and `max_name_width`.
template <class Rows, class Name>
std::size_t name_width(const Rows& rows, Name name, std::size_t min_width) {
  auto width = min_width;
  for (const auto* row : rows) width = std::max(width, name(*row).size());
  return std::min(width, max_name_width);
}

/// The visible range of a list.
struct Window {
  std::size_t first = 0, count = 0;
};
/// Returns a range of at most `max_rows` rows, centered on the cursor where possible.
Window window(std::size_t rows, std::size_t max_rows, std::optional<std::size_t> cursor) {
  if (rows <= max_rows) return {0, rows};
  const auto half = max_rows / 2;
  const auto at = cursor.value_or(0);
  return {std::min(at > half ? at - half : 0, rows - max_rows), max_rows};
}

}  // namespace

std::string wrap_lines(const std::string& text, std::size_t width) {
  constexpr std::size_t min_width = 20;
  width = std::max(width, min_width);
  std::vector<std::string> lines;
  for (auto line : split(text, '\n')) {
    const auto indent = std::min(line.find_first_not_of(' '), width / 4) + 2;
    while (line.size() > width) {
      const auto space = line.rfind(' ', width);
      const bool has_space = space != std::string::npos && space > indent;
      lines.push_back(line.substr(0, has_space ? space : width));
      line = std::string(indent, ' ') + line.substr(has_space ? space + 1 : width);
    }
    lines.push_back(std::move(line));
  }
  return join(lines, "\n");
}

std::string age_text(std::int64_t seconds) {
  if (seconds < 0) return "now";
  if (seconds < 100) return fmt::format("{} s", seconds);
  if (seconds < std::int64_t{100} * 60) return fmt::format("{} min", seconds / 60);
  if (seconds < std::int64_t{48} * 3600) return fmt::format("{} h", seconds / 3600);
  return fmt::format("{} d", seconds / 86400);
}

std::size_t count_rows(const status::Dashboard& dashboard, const ViewState& view_state) {
  return shown_nodes(dashboard, view_state).size() + shown_resources(dashboard, view_state).size();
}

Selection selected(const status::Dashboard& dashboard, const ViewState& view_state) {
  const auto nodes = shown_nodes(dashboard, view_state);
  if (view_state.cursor < nodes.size()) return {nodes[view_state.cursor]->full_name, {}};
  const auto resources = shown_resources(dashboard, view_state);
  const auto at = view_state.cursor - nodes.size();
  return at < resources.size() ? Selection{{}, resources[at]->id} : Selection{};
}

std::vector<Line> draw(const status::Dashboard& dashboard, const ViewState& view_state, std::size_t width,
                       std::size_t height) {
  const auto nodes = shown_nodes(dashboard, view_state);
  const auto resources = shown_resources(dashboard, view_state);
  std::vector<Line> lines;
  const auto name = dashboard.cluster.empty() ? std::string() : dashboard.cluster + "   ";
  lines.push_back({fmt::format("{}{}   {} of {} nodes   quorum: {}   fencing: {}   {}", name, dashboard.state,
                               dashboard.online, dashboard.nodes.size(), dashboard.quorate ? "yes" : "NO",
                               dashboard.fencing ? "on" : "off", clock_text(view_state.now)),
                   dashboard.row_style});

  // Nodes get up to a third of the screen. Resources get the rest, except for a few lines of recent events.
  const auto max_node_rows = std::max<std::size_t>(3, height / 3);
  const auto node_window = window(nodes.size(), max_node_rows,
                                  view_state.cursor < nodes.size() ? std::optional(view_state.cursor) : std::nullopt);
  const auto node_names = name_width(nodes, [](const status::NodeRow& r) -> const std::string& { return r.name; }, 8);
  lines.push_back(
      {fmt::format("{:<{}}  {:<{}} RESOURCES", "NODE", node_names, "STATE", state_width), status::RowStyle::heading});
  for (auto i = node_window.first; i < node_window.first + node_window.count; ++i)
    lines.push_back({fmt::format("{:<{}}  {:<{}} {:>9}", truncate_text(nodes[i]->name, node_names), node_names,
                                 nodes[i]->state, state_width, nodes[i]->running),
                     nodes[i]->row_style, i == view_state.cursor});
  if (node_window.count < nodes.size())
    lines.back().text += fmt::format("   (and {} more)", nodes.size() - node_window.count);

  // Two more lines hold the headings of the resources and the events. Events also fill any unused lines.
  const auto used = lines.size() + 2;
  const auto left = height > used ? height - used : 1;
  const auto events =
      std::min(dashboard.events.size(), std::max(min_events, left > resources.size() ? left - resources.size() : 0));
  const auto max_rows = std::max<std::size_t>(1, left > events ? left - events : 1);
  const auto at = view_state.cursor >= nodes.size() ? std::optional(view_state.cursor - nodes.size()) : std::nullopt;
  const auto part = window(resources.size(), max_rows, at);
  const auto names = name_width(resources, [](const status::ResourceRow& r) -> const std::string& { return r.id; }, 8);
  const auto node_width =
      name_width(resources, [](const status::ResourceRow& r) -> const std::string& { return r.node; }, 6);
  auto heading = fmt::format("{:<{}}  {:<{}}  {:<{}} {:<{}} DETAILS", "RESOURCE", names, "NODE", node_width, "STATE",
                             state_width, "SINCE", age_width);
  if (part.count < resources.size())
    heading += fmt::format("   {}-{} of {}", part.first + 1, part.first + part.count, resources.size());
  lines.push_back({heading, status::RowStyle::heading});
  for (auto i = part.first; i < part.first + part.count; ++i) {
    const auto& row = *resources[i];
    lines.push_back(
        {fmt::format("{:<{}}  {:<{}}  {:<{}} {:<{}} {}", truncate_text(row.id, names), names,
                     row.node.empty() ? "-" : truncate_text(row.node, node_width), node_width, row.state, state_width,
                     row.since == 0 ? "" : age_text(view_state.now - row.since), age_width, row.detail),
         row.row_style, at == i});
  }
  lines.push_back({"RECENT EVENTS", status::RowStyle::heading});
  for (auto i = dashboard.events.size() - events; i < dashboard.events.size(); ++i)
    lines.push_back(
        {fmt::format("{}  {}", clock_text(dashboard.events[i].at), dashboard.events[i].text), status::RowStyle::plain});
  if (lines.size() > height) lines.resize(height);
  for (auto& line : lines) line.text = truncate_text(std::move(line.text), width);
  return lines;
}

}  // namespace relevo::cli::mon

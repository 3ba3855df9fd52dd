// Filters the dashboard rows, divides the screen among nodes, resources and events, and formats the lines.
#include "cli/console/picture.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ctime>

#include "common/base/text.hpp"

namespace relevo::cli::console {
namespace {

constexpr std::size_t widest_name = 24, state_width = 12, age_width = 7, least_events = 3;

bool passes(const std::string& text, const std::string& filter) {
  return filter.empty() || text.find(filter) != std::string::npos;
}

std::vector<const NodeRow*> shown_nodes(const Board& board, const Look& look) {
  std::vector<const NodeRow*> rows;
  for (const auto& row : board.nodes)
    if (passes(row.name + row.state, look.filter)) rows.push_back(&row);
  return rows;
}

std::vector<const ResourceRow*> shown_resources(const Board& board, const Look& look) {
  std::vector<const ResourceRow*> rows;
  for (const auto& row : board.resources)
    if (passes(row.id + " " + row.node + " " + row.state + " " + row.what, look.filter)) rows.push_back(&row);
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
std::string cut(std::string text, std::size_t width) {
  if (text.size() <= width) return text;
  text.resize(width > 2 ? width - 2 : width);
  return width > 2 ? text + ".." : text;
}

/// Returns the width of a column: that of its longest value, between `least` and `widest_name`.
template <class Rows, class Name>
std::size_t name_width(const Rows& rows, Name name, std::size_t least) {
  auto width = least;
  for (const auto* row : rows) width = std::max(width, name(*row).size());
  return std::min(width, widest_name);
}

/// The visible range of a list.
struct Window {
  std::size_t first = 0, count = 0;
};
/// Returns a range of at most `room` rows, centered on the cursor where possible.
Window window(std::size_t rows, std::size_t room, std::optional<std::size_t> cursor) {
  if (rows <= room) return {0, rows};
  const auto half = room / 2;
  const auto at = cursor.value_or(0);
  return {std::min(at > half ? at - half : 0, rows - room), room};
}

}  // namespace

std::string wrap_lines(const std::string& text, std::size_t width) {
  constexpr std::size_t narrowest = 20;
  width = std::max(width, narrowest);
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

std::size_t count_rows(const Board& board, const Look& look) {
  return shown_nodes(board, look).size() + shown_resources(board, look).size();
}

Selection selected(const Board& board, const Look& look) {
  const auto nodes = shown_nodes(board, look);
  if (look.cursor < nodes.size()) return {nodes[look.cursor]->full_name, {}};
  const auto resources = shown_resources(board, look);
  const auto at = look.cursor - nodes.size();
  return at < resources.size() ? Selection{{}, resources[at]->id} : Selection{};
}

std::vector<Line> draw(const Board& board, const Look& look, std::size_t width, std::size_t height) {
  const auto nodes = shown_nodes(board, look);
  const auto resources = shown_resources(board, look);
  std::vector<Line> lines;
  const auto name = board.cluster.empty() ? std::string() : board.cluster + "   ";
  lines.push_back({fmt::format("{}{}   {} of {} nodes   quorum: {}   fencing: {}   {}", name, board.state, board.online,
                               board.nodes.size(), board.quorate ? "yes" : "NO", board.fencing ? "on" : "off",
                               clock_text(look.now)),
                   board.tone});

  // Nodes get up to a third of the screen. Resources get the rest, except for a few lines of recent events.
  const auto node_room = std::max<std::size_t>(3, height / 3);
  const auto node_window =
      window(nodes.size(), node_room, look.cursor < nodes.size() ? std::optional(look.cursor) : std::nullopt);
  const auto node_names = name_width(nodes, [](const NodeRow& r) -> const std::string& { return r.name; }, 8);
  lines.push_back({fmt::format("{:<{}}  {:<{}} RUNS", "NODE", node_names, "STATE", state_width), Tone::heading});
  for (auto i = node_window.first; i < node_window.first + node_window.count; ++i)
    lines.push_back({fmt::format("{:<{}}  {:<{}} {:>4}", cut(nodes[i]->name, node_names), node_names, nodes[i]->state,
                                 state_width, nodes[i]->running),
                     nodes[i]->tone, i == look.cursor});
  if (node_window.count < nodes.size())
    lines.back().text += fmt::format("   (and {} more)", nodes.size() - node_window.count);

  // Two more lines hold the headings of the resources and the events. Events also fill any unused lines.
  const auto used = lines.size() + 2;
  const auto left = height > used ? height - used : 1;
  const auto events =
      std::min(board.events.size(), std::max(least_events, left > resources.size() ? left - resources.size() : 0));
  const auto room = std::max<std::size_t>(1, left > events ? left - events : 1);
  const auto at = look.cursor >= nodes.size() ? std::optional(look.cursor - nodes.size()) : std::nullopt;
  const auto part = window(resources.size(), room, at);
  const auto names = name_width(resources, [](const ResourceRow& r) -> const std::string& { return r.id; }, 8);
  const auto places = name_width(resources, [](const ResourceRow& r) -> const std::string& { return r.node; }, 6);
  auto heading = fmt::format("{:<{}}  {:<{}}  {:<{}} {:<{}} WHAT", "RESOURCE", names, "NODE", places, "STATE",
                             state_width, "SINCE", age_width);
  if (part.count < resources.size())
    heading += fmt::format("   {}-{} of {}", part.first + 1, part.first + part.count, resources.size());
  lines.push_back({heading, Tone::heading});
  for (auto i = part.first; i < part.first + part.count; ++i) {
    const auto& row = *resources[i];
    lines.push_back({fmt::format("{:<{}}  {:<{}}  {:<{}} {:<{}} {}", cut(row.id, names), names,
                                 row.node.empty() ? "-" : cut(row.node, places), places, row.state, state_width,
                                 row.since == 0 ? "" : age_text(look.now - row.since), age_width, row.what),
                     row.tone, at == i});
  }
  lines.push_back({"LAST", Tone::heading});
  for (auto i = board.events.size() - events; i < board.events.size(); ++i)
    lines.push_back({fmt::format("{}  {}", clock_text(board.events[i].at), board.events[i].text), Tone::plain});
  if (lines.size() > height) lines.resize(height);
  for (auto& line : lines) line.text = cut(std::move(line.text), width);
  return lines;
}

}  // namespace relevo::cli::console

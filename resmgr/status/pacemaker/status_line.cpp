// Builds the lines of the status text, and prints them as plain text.
#include "resmgr/status/pacemaker/status_line.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::status {

bool natural_less(std::string_view a, std::string_view b) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  std::size_t i = 0, j = 0;
  while (i < a.size() && j < b.size()) {
    if (is_digit(a[i]) && is_digit(b[j])) {
      const auto digits = [&](std::string_view text, std::size_t& at) {
        while (at + 1 < text.size() && text[at] == '0' && is_digit(text[at + 1])) ++at;
        const auto begin = at;
        while (at < text.size() && is_digit(text[at])) ++at;
        return text.substr(begin, at - begin);
      };
      const auto x = digits(a, i), y = digits(b, j);
      if (x != y) return x.size() != y.size() ? x.size() < y.size() : x < y;
      continue;
    }
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
    if (lower(a[i]) != lower(b[j])) return lower(a[i]) < lower(b[j]);
    ++i;
    ++j;
  }
  return a.size() - i < b.size() - j;
}

StatusLine list_item(std::size_t depth, std::string text, LineStyle style) {
  return {LineKind::item, depth, std::move(text), style};
}

StatusLine node_list_item(std::size_t depth, std::string text, std::vector<std::string> nodes, LineStyle style) {
  std::sort(nodes.begin(), nodes.end(), natural_less);
  return {LineKind::item, depth, std::move(text), style, std::move(nodes), true};
}

void add_title(StatusLines& out, std::string title) {
  out.emplace_back();
  out.push_back({LineKind::title, 0, std::move(title)});
}

void add_section(StatusLines& out, std::string title, const StatusLines& items) {
  if (items.empty()) return;
  add_title(out, std::move(title));
  out.insert(out.end(), items.begin(), items.end());
}

std::string content_of(const StatusLine& line) {
  return line.lists_nodes ? line.text + " [ " + join(line.nodes, " ") + " ]" : line.text;
}

std::string plain_text(const StatusLine& line) {
  if (line.kind == LineKind::paragraph) return line.text;
  if (line.kind == LineKind::title) return line.text + ":";
  return std::string(2 * line.depth, ' ') + "* " + content_of(line);
}

std::string plain_text(const StatusLines& lines) {
  std::string text;
  for (const auto& line : lines) text.append(plain_text(line)).push_back('\n');
  return text;
}

}  // namespace relevo::status

// Records line edits, and applies them in one pass over the original text.
#include "common/config/edit/editor.hpp"

#include <algorithm>
#include <utility>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/config/normalize_text.hpp"

namespace relevo::config {

Editor::Editor(Section root, std::vector<std::string> lines) : root_(std::move(root)), lines_(std::move(lines)) {}

Result<Editor> Editor::parse(std::string_view text, std::string_view file) {
  auto root = parse_sections(text, file);
  if (!root) return pass(root.error());
  const auto normalized = normalize_text(text, file);
  if (!normalized) return pass(normalized.error());
  // The parser numbers the lines of the normalized text. The original can be edited only if it has the same lines.
  // Zero bytes indicate UTF-16, into which no ASCII line can be inserted.
  const bool has_same_lines = text.find('\0') == std::string_view::npos &&
                              std::ranges::count(text, '\n') == std::ranges::count(*normalized, '\n');
  return Editor(std::move(*root), split(has_same_lines ? text : std::string_view(*normalized), '\n'));
}

void Editor::assert_exists(std::size_t number) const {
  RELEVO_ASSERT(number >= 1 && number <= lines_.size(), "number={} lines={}", number, lines_.size());
}

const std::string& Editor::line(std::size_t number) const {
  assert_exists(number);
  return lines_[number - 1];
}

std::string Editor::indent(std::size_t number) const {
  const auto& written = line(number);
  return written.substr(0, written.find_first_not_of(" \t"));
}

void Editor::insert_before(std::size_t number, const std::vector<std::string>& lines) {
  assert_exists(number);
  auto& inserted = inserted_before_[number];
  inserted.insert(inserted.end(), lines.begin(), lines.end());
}

void Editor::prepend(const Section& section, const std::vector<std::string>& lines) {
  insert_before(section.line + 1, lines);
}

void Editor::append(const Section& section, const std::vector<std::string>& lines) {
  insert_before(section.closing_line, lines);
}

void Editor::replace(std::size_t number, const std::string& text) {
  insert_before(number, {text});
  erase(number);
}

void Editor::erase(std::size_t number) {
  assert_exists(number);
  erased_.insert(number);
}

void Editor::erase(const Section& section) {
  for (auto number = section.line; number <= section.closing_line; ++number) erase(number);
}

std::string Editor::text() const {
  std::vector<std::string> out;
  for (std::size_t number = 1; number <= lines_.size(); ++number) {
    if (const auto found = inserted_before_.find(number); found != inserted_before_.end())
      out.insert(out.end(), found->second.begin(), found->second.end());
    if (!erased_.contains(number)) out.push_back(lines_[number - 1]);
  }
  return join(out, "\n");
}

std::vector<const Section*> find_sections(const Section& parent, std::string_view name) {
  std::vector<const Section*> out;
  for (const auto& section : parent.sections)
    if (section.name == name) out.push_back(&section);
  return out;
}

const Section* find_section(const Section& parent, std::string_view name) {
  const auto found = find_sections(parent, name);
  return found.empty() ? nullptr : found.front();
}

std::string option_of(const Section& section, std::string_view key) {
  std::string value;
  for (const auto& entry : section.entries)
    if (entry.key == key && !entry.value.empty()) value = entry.value;
  return value;
}

}  // namespace relevo::config

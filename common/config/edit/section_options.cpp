// Finds sections by path, and replaces, inserts and deletes their option lines.
#include "common/config/edit/section_options.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/edit/editor.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::config {
namespace {

constexpr std::string_view indent_step = "    ";

/// Appends lines to the last section with this path, and indents them. Creates the section if there is none.
void append_lines(Editor& editor, const std::string& path, std::vector<std::string> lines) {
  if (path.empty()) return editor.insert_before(editor.last_line(), lines);
  for (auto& line : lines) line.insert(0, indent_step);
  if (const auto found = sections_at(editor.root(), path); !found.empty()) {
    const auto& section = *found.back();
    for (auto& line : lines) line.insert(0, editor.indent(section.line));
    const bool follows_options = !section.entries.empty() && !lines.front().ends_with('{');
    return editor.insert_before(follows_options ? section.entries.back().line + 1 : section.closing_line, lines);
  }
  auto names = split(path, '.');
  lines.insert(lines.begin(), names.back() + " {");
  lines.emplace_back("}");
  names.pop_back();
  append_lines(editor, join(names, "."), std::move(lines));
}

/// Replaces or deletes the options that the section already has. Returns whether that leaves the section empty.
bool change_entries(Editor& editor, const Section& section, const OptionValues& values) {
  std::size_t erased = 0;
  for (const auto& entry : section.entries) {
    const auto value = values.find(entry.key);
    if (value == values.end()) continue;
    if (value->second.empty()) {
      editor.erase(entry.line);
      ++erased;
    } else {
      editor.replace(entry.line, fmt::format("{}{}: {}", editor.indent(entry.line), entry.key, value->second));
    }
  }
  return erased == section.entries.size() && section.sections.empty();
}

}  // namespace

std::vector<const Section*> sections_at(const Section& root, std::string_view path) {
  if (path.empty()) return {&root};
  const auto dot = path.find('.');
  std::vector<const Section*> out;
  for (const auto* child : find_sections(root, path.substr(0, dot))) {
    const auto found = sections_at(*child, dot == std::string_view::npos ? "" : path.substr(dot + 1));
    out.insert(out.end(), found.begin(), found.end());
  }
  return out;
}

OptionValues options_at(const Section& root, std::string_view path) {
  OptionValues out;
  for (const auto* section : sections_at(root, path))
    for (const auto& entry : section->entries)
      if (!entry.value.empty() || !out.contains(entry.key)) out[entry.key] = entry.value;
  return out;
}

Result<std::string> set_options(std::string_view text, const std::string& path, const NamedValues& values) {
  if (values.empty()) return std::string(text);
  // A new top-level section is inserted before the last line, which must therefore be empty.
  auto editor =
      Editor::parse(std::string(text) + (text.ends_with('\n') ? "" : "\n"), msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  const OptionValues wanted(values.begin(), values.end());
  const auto present = options_at(editor->root(), path);
  std::vector<std::string> added;
  for (const auto& [name, value] : wanted)
    if (!value.empty() && !present.contains(name)) added.push_back(fmt::format("{}: {}", name, value));
  for (const auto* section : sections_at(editor->root(), path))
    if (change_entries(*editor, *section, wanted) && added.empty()) editor->erase(*section);
  if (!added.empty()) append_lines(*editor, path, std::move(added));
  return editor->text();
}

}  // namespace relevo::config

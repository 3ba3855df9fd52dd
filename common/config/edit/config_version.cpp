// Replaces or inserts the `config_version` line.
#include "common/config/edit/config_version.hpp"

#include <set>

#include "common/config/edit/editor.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::config {
namespace {

/// Adds the numbers of all `config_version` lines in a section and its subsections to `lines`.
void collect_version_lines(const Section& section, std::set<std::size_t>& lines) {
  for (const auto& entry : section.entries)
    if (entry.key == "config_version") lines.insert(entry.line);
  for (const auto& inner : section.sections) collect_version_lines(inner, lines);
}

}  // namespace

Result<std::string> set_config_version(std::string_view text, std::uint64_t version) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  const auto option = fmt::format("config_version: {}", version);
  std::set<std::size_t> lines;
  collect_version_lines(editor->root(), lines);
  if (!lines.empty())
    editor->replace(*lines.begin(), editor->indent(*lines.begin()) + option);
  else if (const auto* totem = find_section(editor->root(), "totem"))
    editor->prepend(*totem, {"    " + option});
  return editor->text();
}

}  // namespace relevo::config

// Adds, changes and removes the `fencing` section.
#include "common/config/edit/fencing.hpp"

#include "common/config/edit/editor.hpp"

namespace relevo::config {

Result<std::string> set_fencing_option(std::string_view text, const std::string& name, const std::string& value) {
  auto editor = Editor::parse(text, "cluster.conf");
  if (!editor) return pass(editor.error());
  const auto sections = find_sections(editor->root(), "fencing");
  if (sections.size() == 1 && option_of(*sections.front(), name) == value) return editor->text();
  for (const auto* section : sections)
    for (const auto& entry : section->entries)
      if (entry.key == name) editor->erase(entry.line);
  if (value.empty()) return editor->text();
  const auto line = fmt::format("    {}: {}", name, value);
  if (sections.empty()) return fmt::format("{}\nfencing {{\n{}\n}}\n", editor->text(), line);
  editor->append(*sections.back(), {line});
  return editor->text();
}

Result<std::string> set_watchdog_fencing(std::string_view text, bool enabled) {
  if (enabled) return set_fencing_option(text, "watchdog", "yes");
  auto editor = Editor::parse(text, "cluster.conf");
  if (!editor) return pass(editor.error());
  for (const auto* section : find_sections(editor->root(), "fencing")) {
    editor->erase(*section);
    if (section->line > 1 && editor->line(section->line - 1).empty()) editor->erase(section->line - 1);
  }
  return editor->text();
}

}  // namespace relevo::config

// Replaces or inserts the `config_version` line.
#include "common/config/edit/config_version.hpp"

#include "common/config/edit/editor.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::config {

Result<std::string> set_config_version(std::string_view text, std::uint64_t version) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  const auto option = fmt::format("config_version: {}", version);
  const auto totems = find_sections(editor->root(), "totem");
  bool is_replaced = false;
  for (const auto* totem : totems)
    for (const auto& entry : totem->entries) {
      if (entry.key != "config_version") continue;
      editor->replace(entry.line, editor->indent(entry.line) + option);
      is_replaced = true;
    }
  if (!is_replaced && !totems.empty()) editor->prepend(*totems.front(), {"    " + option});
  return editor->text();
}

}  // namespace relevo::config

// Inserts an explicit `token` timeout as the first line of the totem section.
#include "cli/import/pacemaker/token.hpp"

#include <algorithm>

#include "common/config/edit/editor.hpp"
#include "common/message/codes/migrate.hpp"

namespace relevo::cli::migrate {

Result<std::string> with_explicit_token(const std::string& text, std::string_view file) {
  auto editor = config::Editor::parse(text, file);
  if (!editor) return pass(editor.error());
  const auto totem_sections = config::find_sections(editor->root(), "totem");
  if (totem_sections.empty()) return fail(ErrorKind::invalid, msg::migrate::totem_section_missing(file));
  const auto is_timer = [](const config::Entry& entry) {
    return entry.key == "token" || entry.key == "profile" || entry.key == "link_timeout";
  };
  for (const auto* totem : totem_sections)
    if (std::ranges::any_of(totem->entries, is_timer)) return text;
  editor->prepend(*totem_sections.back(), {"    token: 3000"});
  return editor->text();
}

}  // namespace relevo::cli::migrate

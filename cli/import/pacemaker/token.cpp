// Inserts an explicit `token` timeout as the first line of the totem section.
#include "cli/import/pacemaker/token.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/syntax.hpp"
#include "common/message/codes/migrate.hpp"

namespace relevo::cli::migrate {

Result<std::string> with_explicit_token(const std::string& text, std::string_view file) {
  const auto top = config::parse_sections(text, file);
  if (!top) return pass(top.error());
  std::size_t opening_line = 0;
  for (const auto& section : top->sections) {
    if (section.name != "totem") continue;
    const bool sets_timer = std::any_of(section.entries.begin(), section.entries.end(), [](const config::Entry& entry) {
      return entry.key == "token" || entry.key == "profile" || entry.key == "link_timeout";
    });
    if (sets_timer) return text;
    opening_line = section.line;
  }
  if (opening_line == 0) return fail(ErrorKind::invalid, msg::migrate::totem_section_missing(file));
  auto lines = split(text, '\n');
  lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(opening_line), "    token: 3000");
  return join(lines, "\n");
}

}  // namespace relevo::cli::migrate

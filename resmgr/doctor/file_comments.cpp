// Recognizes comments line by line, without knowing the format of the file.
#include "resmgr/doctor/file_comments.hpp"

#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

bool is_comment_line(std::string_view line) {
  // A script names its interpreter like this, and sudo and AppArmor include other files.
  if (line.starts_with("#!/") || line.starts_with("#include")) return false;
  // A line such as `//server/share` names a network file system, and `;;` ends a branch in a shell script.
  return line.starts_with('#') || (line.starts_with(';') && line != ";;") || line == "//" || line.starts_with("// ") ||
         line.starts_with("//\t");
}

/// Returns the line up to a comment at its end. Such a comment is a separate word outside of quotes, or follows the end
/// of a statement. A value such as `color #fff` is therefore kept.
std::string_view before_trailing_comment(std::string_view line) {
  char quote = 0, previous = 0;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    if (quote == 0 && at > 0 && (line[at - 1] == ' ' || line[at - 1] == '\t')) {
      const auto rest = line.substr(at);
      const bool follows_statement = previous == ';' || previous == '{' || previous == '}';
      if (rest.starts_with("# ") || (follows_statement && (c == '#' || rest.starts_with("//"))))
        return line.substr(0, at);
    }
    if (c == '\\')
      ++at;
    else if (c == quote)
      quote = 0;
    else if (quote == 0 && (c == '"' || c == '\''))
      quote = c;
    if (c != ' ' && c != '\t') previous = c;
  }
  return line;
}

}  // namespace

std::string without_comments(std::string_view text) {
  std::string settings;
  for (const auto& line : split(text, '\n')) {
    if (trim(line).empty() || is_comment_line(trim(line))) continue;
    // The indentation stays, because it has a meaning in YAML.
    const auto kept = before_trailing_comment(line);
    settings.append(kept.substr(0, kept.find_last_not_of(" \t") + 1)).push_back('\n');
  }
  return settings;
}

}  // namespace relevo::doctor

// Splits the lines of the mount table.
#include "common/base/mount_table.hpp"

#include <algorithm>

#include "common/base/text.hpp"

namespace relevo {

std::vector<Mount> parse_mount_table(std::string_view text) {
  std::vector<Mount> mounts;
  for (const auto& line : split(text, '\n')) {
    const auto fields = split(line, ' ');
    const auto separator = std::ranges::find(fields, "-");
    if (separator - fields.begin() < 6 || fields.end() - separator < 4) continue;
    mounts.push_back({fields[0], fields[1], fields[2], without_octal_escapes(fields[4]),
                      split(fields[5] + "," + separator[3], ','), separator[1], without_octal_escapes(separator[2])});
  }
  return mounts;
}

std::string without_octal_escapes(std::string_view field) {
  std::string out;
  for (std::size_t at = 0; at < field.size(); ++at) {
    const auto digits = field.substr(at + 1, 3);
    if (field[at] != '\\' || digits.size() < 3 || digits.find_first_not_of("01234567") != std::string_view::npos) {
      out += field[at];
      continue;
    }
    out += static_cast<char>((digits[0] - '0') * 64 + (digits[1] - '0') * 8 + (digits[2] - '0'));
    at += 3;
  }
  return out;
}

bool is_at_or_below(std::string_view path, std::string_view directory) {
  return path.starts_with(directory) &&
         (path.size() == directory.size() || directory == "/" || path[directory.size()] == '/');
}

}  // namespace relevo

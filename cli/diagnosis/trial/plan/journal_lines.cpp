// A line has the form `MONTH DAY TIME PROGRAM[PID]: MESSAGE`.
#include "cli/diagnosis/trial/plan/journal_lines.hpp"

#include <algorithm>

#include "common/base/text.hpp"

namespace relevo::cli::trial {
namespace {

/// The program decides, because the message of a service can contain any word.
bool is_about_journald(const std::string& line) {
  const auto fields = words(line);
  if (fields.size() < 5) return false;
  const auto program = fields[3].substr(0, fields[3].find_first_of("[:"));
  // systemd names the unit first, or after a verb such as "Started".
  const auto is_journal_unit = [](const std::string& word) { return word.starts_with("systemd-journal"); };
  return program == "systemd-journald" ||
         (program == "systemd" && std::any_of(fields.begin() + 4, fields.end(), is_journal_unit));
}

}  // namespace

std::vector<std::string> shown_journal_lines(std::string_view output) {
  constexpr std::size_t max_length = 400, max_lines = 100;
  std::vector<std::string> lines;
  for (auto& line : split(output, '\n')) {
    std::ranges::replace_if(line, [](unsigned char c) { return c < ' ' || c > '~'; }, '?');
    if (!line.empty() && lines.size() < max_lines && !is_about_journald(line))
      lines.push_back(line.substr(0, max_length));
  }
  return lines;
}

}  // namespace relevo::cli::trial

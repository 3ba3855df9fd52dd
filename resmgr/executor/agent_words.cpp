// Parses the lines that agents write to standard error. Most come from ocf_log: `Dec 21 05:12:50 ERROR: the text`.
#include "resmgr/executor/agent_words.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "common/base/text.hpp"
#include "resmgr/executor/outcome.hpp"

namespace relevo::executor {
namespace {

constexpr std::size_t most_lines = 40;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Returns whether the line starts with the pattern `form`. In the pattern, `0` matches a digit, `_` a digit or a
/// space, and `a` any character. Other characters match themselves.
bool begins_like(std::string_view line, std::string_view form) {
  if (line.size() < form.size()) return false;
  for (std::size_t i = 0; i < form.size(); ++i) {
    const bool is_number = is_digit(line[i]) || (form[i] == '_' && line[i] == ' ');
    if (form[i] == '0' || form[i] == '_' ? !is_number : form[i] != 'a' && line[i] != form[i]) return false;
  }
  return true;
}

Note note_of(const std::string& who, std::string_view line) {
  constexpr std::array<std::pair<std::string_view, Level>, 6> words{{{"DEBUG:", Level::debug},
                                                                     {"INFO:", Level::info},
                                                                     {"NOTICE:", Level::notice},
                                                                     {"WARNING:", Level::warning},
                                                                     {"ERROR:", Level::warning},
                                                                     {"CRIT:", Level::warning}}};
  // An agent's errors are logged as warnings. Only the operation's result shows whether the resource has failed.
  if (line.starts_with(exit_reason_prefix))
    return Note{Level::warning,
                fmt::format("{}: {}", who, fit_for_document(trim(line.substr(exit_reason_prefix.size()))))};
  line = without_time(line);
  for (const auto& [word, level] : words)
    if (line.starts_with(word))
      return Note{level, fmt::format("{}: {}", who, fit_for_document(trim(line.substr(word.size()))))};
  return Note{Level::info, fmt::format("{}: {}", who, fit_for_document(line))};
}

}  // namespace

std::string_view without_time(std::string_view line) {
  for (const std::string_view form : {"aaa _0 00:00:00 ", "0000-00-00 00:00:00,000 "})
    if (begins_like(line, form)) return trim(line.substr(form.size()));
  return line;
}

Notes AgentWords::take(const std::string& resource, const std::string& task, bool recurring, std::string_view err) {
  const auto who = fmt::format("{} ({})", resource, task);
  Notes notes;
  std::size_t left_out = 0;
  std::string said;
  for (const auto& line : split(err, '\n')) {
    if (trim(line).empty()) continue;
    if (notes.size() >= most_lines) {
      ++left_out;
      continue;
    }
    notes.push_back(note_of(who, trim(line)));
    said += notes.back().text + "\n";
  }
  if (left_out > 0) notes.push_back(note(Level::info, "{}: {} more lines", who, left_out));
  if (!recurring) return notes;
  auto& before = said_[{resource, task}];
  if (before == said) return {};
  before = std::move(said);
  return notes;
}

}  // namespace relevo::executor

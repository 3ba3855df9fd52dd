// Parses the lines that agents write to standard error. Most come from ocf_log: `Dec 21 05:12:50 ERROR: the text`.
#include "resmgr/executor/agent_output.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "common/base/text.hpp"
#include "common/message/codes/executor.hpp"
#include "resmgr/executor/outcome.hpp"

namespace relevo::executor {
namespace {

constexpr std::size_t max_output_lines = 40;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Returns whether the line starts with the pattern `pattern`. In the pattern, `0` matches a digit, `_` a digit or a
/// space, and `a` any character. Other characters match themselves.
bool starts_with_pattern(std::string_view line, std::string_view pattern) {
  if (line.size() < pattern.size()) return false;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    const bool is_number = is_digit(line[i]) || (pattern[i] == '_' && line[i] == ' ');
    if (pattern[i] == '0' || pattern[i] == '_' ? !is_number : pattern[i] != 'a' && line[i] != pattern[i]) return false;
  }
  return true;
}

/// Returns the log level of a line, and its text without the timestamp and the level tag.
std::pair<Level, std::string_view> parse_line(std::string_view line) {
  constexpr std::array<std::pair<std::string_view, Level>, 6> level_tags{{{"DEBUG:", Level::debug},
                                                                          {"INFO:", Level::info},
                                                                          {"NOTICE:", Level::notice},
                                                                          {"WARNING:", Level::warning},
                                                                          {"ERROR:", Level::warning},
                                                                          {"CRIT:", Level::warning}}};
  // An agent's errors are logged as warnings. Only the operation's result shows whether the resource has failed.
  if (line.starts_with(exit_reason_prefix)) return {Level::warning, trim(line.substr(exit_reason_prefix.size()))};
  line = strip_timestamp(line);
  for (const auto& [tag, level] : level_tags)
    if (line.starts_with(tag)) return {level, trim(line.substr(tag.size()))};
  return {Level::info, line};
}

}  // namespace

std::string_view strip_timestamp(std::string_view line) {
  for (const std::string_view pattern : {"aaa _0 00:00:00 ", "0000-00-00 00:00:00,000 "})
    if (starts_with_pattern(line, pattern)) return trim(line.substr(pattern.size()));
  return line;
}

Notes AgentOutputFilter::filter(const std::string& resource, const std::string& task, bool recurring,
                                std::string_view err) {
  Notes notes;
  std::size_t omitted = 0;
  std::vector<UserMessage> output;
  for (const auto& line : split(err, '\n')) {
    if (trim(line).empty() || line.starts_with(encoded_reason_prefix)) continue;
    if (notes.size() >= max_output_lines) {
      ++omitted;
      continue;
    }
    const auto [level, text] = parse_line(trim(line));
    notes.push_back({level, msg::executor::agent_output(resource, task, fit_for_document(text))});
    output.push_back(notes.back().message);
  }
  if (omitted > 0) notes.push_back({Level::info, msg::executor::agent_output_omitted(resource, task, omitted)});
  if (task == "stop") last_output_.erase(resource);
  if (!recurring) return notes;
  auto& before = last_output_[resource][task];
  if (before == output) return {};
  before = std::move(output);
  return notes;
}

}  // namespace relevo::executor

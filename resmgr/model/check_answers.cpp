// Formats and parses the answers of failing health checks.
#include "resmgr/model/check_answers.hpp"

#include <algorithm>
#include <vector>

#include "common/base/text.hpp"

namespace relevo::model {
namespace {

constexpr char answer_separator = '|';

/// Returns the answer as one short line without the separator.
std::string storable_answer(std::string answer) {
  constexpr std::size_t max_length = 200;
  if (answer.size() > max_length) {
    // The CIB accepts only valid UTF-8, so the cut must not split a character.
    auto end = max_length;
    while (end > 0 && (static_cast<unsigned char>(answer[end]) & 0xC0U) == 0x80U) --end;
    answer.replace(end, std::string::npos, "...");
  }
  std::ranges::replace_if(answer, [](unsigned char c) { return c < ' ' || c == answer_separator; }, ' ');
  return answer;
}

}  // namespace

std::string check_number_key(std::size_t position) { return "#" + std::to_string(position + 1); }

std::string check_answers_text(const CheckAnswers& answers) {
  constexpr std::size_t max_size_with_answers = 32U << 10;
  std::string text;
  for (const auto& [check, answer] : answers) {
    if (!text.empty()) text += answer_separator;
    text += check + "=";
    if (text.size() < max_size_with_answers) text += storable_answer(answer);
  }
  return text.empty() ? "none" : text;
}

CheckAnswers read_check_answers(std::string_view text) {
  CheckAnswers answers;
  for (const auto& entry : split(text, answer_separator))
    if (const auto equals = entry.find('='); equals != std::string::npos)
      answers[entry.substr(0, equals)] = entry.substr(equals + 1);
  return answers;
}

}  // namespace relevo::model

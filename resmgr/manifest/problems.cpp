// Formats problems as `FILE:LINE: message`.
#include "resmgr/manifest/problems.hpp"

#include "common/message/codes/general.hpp"
#include "common/message/codes/manifest.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::manifest {

UserMessage Problems::at_line(std::size_t line, const UserMessage& message) const {
  return msg::general::context(line == 0 ? file_name_ : fmt::format("{}:{}", file_name_, line), message);
}

void Problems::error(std::size_t line, const UserMessage& message) {
  if (++error_count_ <= max_errors) errors_.emplace(line, at_line(line, message));
}

void Problems::warning(std::size_t line, const UserMessage& message) { warnings_.push_back(at_line(line, message)); }

void Problems::add(std::size_t line, const edit::EditResult& result) {
  for (const auto& message : result.errors) error(line, message);
  for (const auto& message : result.warnings) warning(line, message);
}

UserMessage Problems::suggestion(std::string_view word, const std::vector<std::string>& known) const {
  constexpr std::size_t max_word_bytes = 100;
  return error_count_ < max_errors && word.size() <= max_word_bytes ? edit::suggestion_suffix(word, known)
                                                                    : UserMessage();
}

tl::unexpected<Error> Problems::failure() const {
  std::vector<UserMessage> lines;
  lines.reserve(errors_.size() + 1);
  for (const auto& [line, message] : errors_) lines.push_back(message);
  if (error_count_ > max_errors) lines.push_back(msg::manifest::more_errors(error_count_ - max_errors));
  return fail(ErrorKind::invalid, join_messages(lines, "\n"));
}

}  // namespace relevo::manifest

// An encoded error starts with the ASCII record separator, as in a JSON text sequence (RFC 7464).
#include "cli/support/child_errors.hpp"

#include <unistd.h>

#include <cstdlib>

#include "common/base/text.hpp"
#include "common/message/codec.hpp"

namespace relevo::cli {
namespace {
constexpr char record_separator = '\x1e';
}

std::optional<std::string> encoded_error_line(const UserMessage& error) {
  const char* reader = std::getenv(error_reader_variable);
  if (reader == nullptr || reader != std::to_string(::getppid())) return std::nullopt;
  return record_separator + encode_message(error);
}

UserMessage decode_error_lines(std::string_view output) {
  std::vector<UserMessage> lines;
  for (const auto& line : split(output, '\n'))
    lines.push_back(line.starts_with(record_separator) ? decode_message(line.substr(1), line.substr(1))
                                                       : verbatim(line));
  return join_messages(lines, "\n");
}

}  // namespace relevo::cli

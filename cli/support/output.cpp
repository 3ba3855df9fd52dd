// Printing. Nothing here decides what is worth saying.
#include "cli/support/output.hpp"

#include <array>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "cli/support/child_errors.hpp"
#include "cli/support/exit_codes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"

namespace relevo::cli {
namespace {

void put(std::FILE* stream, std::string_view word, std::string_view text) {
  const auto line = fmt::format("{}{}\n", word, text);
  std::fwrite(line.data(), 1, line.size(), stream);
  std::fflush(stream);
}

}  // namespace

int print_error(const Error& error, const UserMessage& hint) {
  const auto encoded = encoded_error_line(error.reason);
  put(stderr, encoded ? "" : "Error: ", encoded.value_or(error.message));
  if (!hint.empty()) put(stderr, "Hint: ", hint.text());
  return exit_code_of(error.kind);
}

int print_usage_error(const UserMessage& message, const UserMessage& hint) {
  (void)print_error(Error(message), hint);
  return exit_usage;
}

UserMessage start_hint(const Error& error) {
  return error.kind == ErrorKind::not_connected ? msg::cli::start_hint() : UserMessage();
}

void print_warning(const UserMessage& message) { put(stderr, "Warning: ", message.text()); }

std::string ask(std::string_view question) {
  std::fwrite(question.data(), 1, question.size(), stdout);
  std::fflush(stdout);
  std::array<char, 300> line{};
  return std::string(std::fgets(line.data(), line.size(), stdin) == nullptr ? "" : trim(line.data()));
}

bool says_yes(std::string_view question) {
  const auto answer = ask(question);
  return answer == "yes" || answer == "y" || answer == "Y";
}

void print_line(std::string_view line) { put(stdout, "", line); }

void print_json(const nlohmann::json& document) {
  // Names and paths come from the system and may be no UTF-8: replaced, never thrown about.
  print_line(document.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
}

}  // namespace relevo::cli

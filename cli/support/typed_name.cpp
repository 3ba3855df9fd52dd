// Keeps the names for this process, and replaces them in a text.
#include "cli/support/typed_name.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace relevo::cli {
namespace {

std::map<std::string, std::string>& typed_names() {
  static std::map<std::string, std::string> names;
  return names;
}

/// Returns whether a command can follow the text `before`.
bool precedes_command(std::string_view before) {
  if (before.ends_with('\'') || before.ends_with("Usage: ") || before.ends_with("Example: ")) return true;
  const auto last = before.find_last_not_of(' ');
  return last == std::string_view::npos || before[last] == '\n';
}

bool starts_with_words(std::string_view text, std::string_view words) {
  return text.starts_with(words) &&
         (text.size() == words.size() || std::string_view(" '\n").find(text[words.size()]) != std::string_view::npos);
}

}  // namespace

void set_typed_name(std::string written, std::string typed) { typed_names()[std::move(written)] = std::move(typed); }

std::string with_typed_names(std::string_view text) {
  const auto& names = typed_names();
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    const auto matches = [&](const auto& name) { return starts_with_words(text.substr(at), name.first); };
    const auto name = precedes_command(text.substr(0, at)) ? std::ranges::find_if(names, matches) : names.end();
    if (name == names.end()) {
      result += text[at++];
    } else {
      result += name->second;
      at += name->first.size();
    }
  }
  return result;
}

}  // namespace relevo::cli

// Searches a text for `NAME=VALUE` with the name of a secret, and for `://USER:PASSWORD@`.
#include "resmgr/model/embedded_secrets.hpp"

#include <algorithm>

#include "resmgr/model/secret.hpp"

namespace relevo::model {
namespace {

/// Returns the length of the option value at the start of `text`.
std::size_t option_value_length(std::string_view text) {
  if (text.starts_with('"') || text.starts_with('\''))
    if (const auto close = text.find(text.front(), 1); close != std::string_view::npos) return close + 1;
  return std::min(text.find_first_of(", \t\n"), text.size());
}

}  // namespace

std::vector<std::string_view> find_embedded_secrets(std::string_view text) {
  std::vector<std::string_view> secrets;
  for (auto at = text.find_first_of("=:"); at != std::string_view::npos; at = text.find_first_of("=:")) {
    const auto before = text.substr(0, at);
    const bool is_option = text[at] == '=';
    std::size_t start = at + 1, length = 0;
    if (is_option && is_secret(before.substr(before.find_last_of(", \t\n;&?") + 1))) {
      length = option_value_length(text.substr(start));
    } else if (text.substr(at).starts_with("://")) {
      const auto authority = text.substr(at + 3, text.find_first_of("/ \t\n", at + 3) - at - 3);
      const auto colon = authority.find(':'), end = authority.rfind('@');
      if (end != std::string_view::npos && colon < end) {
        start = at + 3 + colon + 1;
        length = end - colon - 1;
      }
    }
    if (length > 0) secrets.push_back(text.substr(start, length));
    text.remove_prefix(start + length);
  }
  return secrets;
}

std::string replace_embedded_secrets(std::string_view text, std::string_view replacement) {
  std::string out;
  std::size_t copied = 0;
  for (const auto secret : find_embedded_secrets(text)) {
    const auto start = static_cast<std::size_t>(secret.data() - text.data());
    out.append(text.substr(copied, start - copied)).append(replacement);
    copied = start + secret.size();
  }
  return out.append(text.substr(copied));
}

}  // namespace relevo::model

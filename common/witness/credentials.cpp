// Both parsers accept what editors and consoles add: byte order marks, CRLF, comments and quotes.
#include "common/witness/credentials.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <vector>

#include "common/base/text.hpp"
#include "common/config/normalize_text.hpp"
#include "common/message/codes/witness_store.hpp"

namespace relevo::witness {
namespace {

constexpr std::string_view location_comment = "# Witness: ";

std::vector<std::string> lines_of(std::string_view text) {
  std::vector<std::string> lines;
  for (const auto& line : split(config::normalize_text(text, credentials_file).value_or(""), '\n'))
    if (const auto content = trim(line); !content.empty() && content[0] != '#' && content[0] != ';')
      lines.emplace_back(content);
  return lines;
}

std::string unquoted(std::string_view value) {
  value = trim(value.substr(0, std::min(value.find(" #"), value.find(" ;"))));
  const bool is_quoted = value.size() > 1 && (value[0] == '"' || value[0] == '\'') && value.back() == value[0];
  return std::string(is_quoted ? value.substr(1, value.size() - 2) : value);
}

bool is_printable(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

/// Parses `2027-01-31`, which may be followed by a time in UTC such as `T08%3A00%3A00Z`.
std::optional<WallTime> parse_expiry(std::string text) {
  while (text.find("%3a") != std::string::npos) text.replace(text.find("%3a"), 3, ":");
  text.resize(19);
  const auto field = [&](std::size_t at, std::size_t size) {
    return static_cast<int>(parse_uint(text.substr(at, size)).value_or(0));
  };
  const auto date = std::chrono::year(field(0, 4)) / field(5, 2) / field(8, 2);
  if (!date.ok()) return std::nullopt;
  const auto time = std::chrono::sys_days(date) + field(11, 2) * 3600s + field(14, 2) * 60s + field(17, 2) * 1s;
  return WallTime{time.time_since_epoch().count()};
}

}  // namespace

std::string with_location(std::string_view credentials, std::string_view location) {
  return fmt::format("{}{}\n{}", location_comment, location, credentials);
}

Status check_location(std::string_view credentials, std::string_view location) {
  const auto first_line = credentials.substr(0, credentials.find('\n'));
  if (!first_line.starts_with(location_comment) || trim(first_line.substr(location_comment.size())) == location)
    return {};
  return fail(ErrorKind::invalid, msg::witness_store::credentials_of_other_store(location));
}

Result<StoreFiles> select_files(std::string_view location,
                                const std::function<Result<std::string>(const std::string&)>& read) {
  const auto read_pair = [&](const std::string& suffix) -> Result<StoreFiles> {
    // A command replaces the credentials first, so in this order the old credentials never get the new CA.
    const auto ca = read(ca_file + suffix);
    if (!ca && ca.error().kind != ErrorKind::not_found) return pass(ca.error());
    const auto credentials = read(credentials_file + suffix);
    if (!credentials) return fail(msg::witness_store::credentials_unreadable(credentials.error().reason));
    if (const auto own = check_location(*credentials, location); !own) return pass(own.error());
    return StoreFiles{*credentials, ca.value_or("")};
  };
  auto installed = read_pair("");
  if (installed) return installed;
  const auto previous = read_pair(previous_suffix);
  return previous && !previous->credentials.empty() ? previous : installed;
}

Result<AccessKey> parse_access_key(std::string_view text) {
  std::map<std::string, AccessKey> profiles;
  std::string profile = "default";
  for (const auto& line : lines_of(text)) {
    if (line[0] == '[') profile = trim(std::string_view(line).substr(1, line.find(']') - 1));
    const auto equals = line.find('=');
    const auto names = words(to_lower(line.substr(0, equals)));  // the first word may be `export`
    if (equals == std::string::npos || names.empty()) continue;
    const auto value = unquoted(trim(std::string_view(line).substr(equals + 1)));
    if (names.back() == "aws_access_key_id") profiles[profile].id = value;
    if (names.back() == "aws_secret_access_key") profiles[profile].secret = value;
    if (names.back() == "aws_session_token") profiles[profile].session_token = value;
  }
  if (profiles.size() > 1 && !profiles.contains("default"))
    return fail(ErrorKind::invalid, msg::witness_store::several_profiles());
  auto key = profiles.size() == 1 ? profiles.begin()->second : profiles["default"];
  if (key.id.empty() || key.secret.empty() || !is_printable(key.id + key.session_token))
    return fail(ErrorKind::invalid, msg::witness_store::invalid_key_file());
  return key;
}

Result<SasToken> parse_sas_token(std::string_view text) {
  const auto lines = lines_of(text);
  SasToken token{lines.size() == 1 ? unquoted(lines[0]) : std::string()};
  token.query.erase(0, token.query.find('?') + 1);
  bool is_signed = false;
  for (const auto& field : split(token.query, '&')) {
    is_signed = is_signed || field.starts_with("sig=");
    if (field.starts_with("se=")) token.expires = parse_expiry(to_lower(field.substr(3, 40)));
  }
  if (!is_signed || !is_printable(token.query)) return fail(ErrorKind::invalid, msg::witness_store::invalid_sas_file());
  return token;
}

Result<Credentials> read_credentials(config::CredentialFormat format, std::string_view text) {
  switch (format) {
    case config::CredentialFormat::access_key:
      return parse_access_key(text).map([](const AccessKey& key) {
        return Credentials{
            fmt::format("[default]\naws_access_key_id = {}\naws_secret_access_key = {}\n{}", key.id, key.secret,
                        key.session_token.empty() ? "" : "aws_session_token = " + key.session_token + "\n")};
      });
    case config::CredentialFormat::sas_token:
      return parse_sas_token(text).map(
          [](const SasToken& token) { return Credentials{token.query + "\n", token.expires}; });
    case config::CredentialFormat::none:
      break;
  }
  return Credentials{};
}

}  // namespace relevo::witness

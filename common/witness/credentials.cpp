// Both parsers accept what editors and consoles add: byte order marks, CRLF, comments and quotes.
#include "common/witness/credentials.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <vector>

#include "common/base/text.hpp"
#include "common/config/normalize_text.hpp"
#include "common/config/saved_secret.hpp"
#include "common/message/codes/witness_store.hpp"
#include "common/witness/key_formats.hpp"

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

/// Returns the value of `NAME=TOKEN` or `export NAME="TOKEN"`, or else the whole line.
std::string_view without_variable(std::string_view line) {
  const auto equals = line.find('=');
  const auto name = line.substr(0, equals);
  // Of the fields of a token, only the signature and the response headers can contain `=`.
  if (equals == std::string_view::npos || name.find('?') != std::string_view::npos || name == "sig" ||
      name.starts_with("rsc"))
    return line;
  const auto value = config::without_quotes(trim(line.substr(equals + 1)));
  return value.find('=') < value.find('&') ? value : line;
}

using KeyMember = std::string AccessKey::*;

KeyMember aws_member(const std::string& name) {
  if (name == "aws_access_key_id") return &AccessKey::id;
  if (name == "aws_secret_access_key") return &AccessKey::secret;
  return name == "aws_session_token" ? &AccessKey::session_token : nullptr;
}

/// Recognizes names such as `Access key ID`, `secretKey` and `$Env:AWS_SESSION_TOKEN`.
KeyMember similar_member(const std::string& name) {
  auto letters = name.substr(name.find(':') + 1);
  std::erase_if(letters, [](char c) { return c == ' ' || c == '_'; });
  if (letters.starts_with("aws")) letters.erase(0, 3);
  if (letters == "accesskeyid" || letters == "accesskey") return &AccessKey::id;
  if (letters == "secretaccesskey" || letters == "secretkey") return &AccessKey::secret;
  return letters == "sessiontoken" ? &AccessKey::session_token : nullptr;
}

std::map<std::string, AccessKey> keys_by_profile(const Settings& settings, KeyMember (*member_of)(const std::string&)) {
  std::map<std::string, AccessKey> profiles;
  for (const auto& one : settings)
    if (const auto member = member_of(one.name)) profiles[one.profile].*member = one.value;
  return profiles;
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
  const auto lines = lines_of(text);
  const auto settings = lines.empty()               ? Settings()
                        : lines[0].starts_with('{') ? json_settings(join(lines, " "))
                        : is_csv_header(lines[0])   ? csv_settings(lines)
                                                    : ini_settings(lines);
  // The names of other tools must not compete with those of AWS in one file.
  auto profiles = keys_by_profile(settings, aws_member);
  if (profiles.empty()) profiles = keys_by_profile(settings, similar_member);
  if (profiles.size() > 1 && !profiles.contains("default"))
    return fail(ErrorKind::invalid, msg::witness_store::several_profiles());
  const auto profile = profiles.size() == 1 ? profiles.begin()->first : "default";
  auto key = profiles[profile];
  if (key.id.empty() || key.secret.empty() || !is_printable(key.id + key.session_token))
    return fail(ErrorKind::invalid, msg::witness_store::invalid_key_file());
  if (profile != "default" && std::ranges::any_of(settings, [&](const Setting& one) { return one.profile != profile; }))
    key.guessed_profile = profile;
  return key;
}

Result<SasToken> parse_sas_token(std::string_view text) {
  const auto lines = lines_of(text);
  const auto line = join(lines, ";");
  constexpr std::string_view connection_field = "SharedAccessSignature=";
  SasToken token;
  if (const auto at = line.find(connection_field); at != std::string::npos) {
    token.query = line.substr(at + connection_field.size());
    token.query = token.query.substr(0, token.query.find_first_of(";\"'"));
  } else if (line.find("AccountKey=") != std::string::npos) {
    return fail(ErrorKind::invalid, msg::witness_store::account_key_unsupported());
  } else if (lines.size() == 1) {
    token.query = without_variable(config::without_quotes(line));
  }
  token.query.erase(0, token.query.find('?') + 1);
  bool is_signed = false;
  for (const auto& field : split(token.query, '&')) {
    is_signed = is_signed || field.starts_with("sig=");
    // A token ends with the user delegation key that has signed it, whose expiry is `ske`.
    if (!field.starts_with("se=") && !field.starts_with("ske=")) continue;
    const auto end = parse_expiry(to_lower(field.substr(field.find('=') + 1, 40)));
    if (end && (!token.expires || *end < *token.expires)) token.expires = end;
  }
  if (!is_signed || !is_printable(token.query)) return fail(ErrorKind::invalid, msg::witness_store::invalid_sas_file());
  return token;
}

Result<Credentials> read_credentials(config::CredentialFormat format, std::string_view text) {
  switch (format) {
    case config::CredentialFormat::access_key:
      return parse_access_key(text).map([](const AccessKey& key) {
        Credentials out{
            fmt::format("[default]\naws_access_key_id = {}\naws_secret_access_key = {}\n{}", key.id, key.secret,
                        key.session_token.empty() ? "" : "aws_session_token = " + key.session_token + "\n")};
        out.is_temporary = !key.session_token.empty();
        if (!key.guessed_profile.empty())
          out.warnings.push_back(msg::witness_store::profile_guessed(key.guessed_profile));
        if (out.is_temporary)
          out.warnings.push_back(
              join_messages({msg::witness_store::key_temporary(), msg::witness_store::fix_key_temporary()}, ". "));
        return out;
      });
    case config::CredentialFormat::sas_token:
      return parse_sas_token(text).map([](const SasToken& token) {
        Credentials out{token.query + "\n", token.expires};
        if (!token.expires) out.warnings.push_back(msg::witness_store::expiry_unknown());
        return out;
      });
    case config::CredentialFormat::none:
      break;
  }
  return Credentials{};
}

}  // namespace relevo::witness

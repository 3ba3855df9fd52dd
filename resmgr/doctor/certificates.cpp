// Sources: RFC 7468 for PEM, RFC 5280 section 4.1 for the fields, and X.690 for their DER encoding.
#include "resmgr/doctor/certificates.hpp"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <chrono>

#include "common/base/text.hpp"
#include "resmgr/doctor/file_comments.hpp"

namespace relevo::doctor {
namespace {

constexpr std::string_view pem_begin = "-----BEGIN CERTIFICATE-----", pem_end = "-----END CERTIFICATE-----";

namespace der_tag {
constexpr unsigned char boolean = 0x01, utc_time = 0x17, generalized_time = 0x18, sequence = 0x30, version = 0xa0,
                        extensions = 0xa3;
}

struct DerValue {
  unsigned char tag = 0;
  std::string_view content{};
};

/// Returns the values that follow each other in `bytes`, up to the first malformed one.
std::vector<DerValue> der_values(std::string_view bytes) {
  constexpr std::size_t long_form = 0x80, max_length_bytes = 3;
  std::vector<DerValue> values;
  while (bytes.size() >= 2) {
    const auto tag = static_cast<unsigned char>(bytes[0]);
    std::size_t length = static_cast<unsigned char>(bytes[1]);
    bytes.remove_prefix(2);
    if (length >= long_form) {
      const auto count = length - long_form;
      if (count == 0 || count > max_length_bytes || count > bytes.size()) break;
      length = 0;
      for (const char byte : bytes.substr(0, count)) length = length << 8U | static_cast<unsigned char>(byte);
      bytes.remove_prefix(count);
    }
    if (length > bytes.size()) break;
    values.push_back({tag, bytes.substr(0, length)});
    bytes.remove_prefix(length);
  }
  return values;
}

/// Returns the members of the sequence with which `bytes` begins.
std::vector<DerValue> der_sequence(std::string_view bytes) {
  const auto values = der_values(bytes);
  return values.empty() || values[0].tag != der_tag::sequence ? std::vector<DerValue>() : der_values(values[0].content);
}

/// Reads `YYMMDDHHMMSSZ` or `YYYYMMDDHHMMSSZ`, and returns the seconds since 1970.
std::optional<std::int64_t> der_time(const DerValue& value) {
  if (value.tag != der_tag::utc_time && value.tag != der_tag::generalized_time) return std::nullopt;
  std::string digits(value.content);
  // A year of two digits is between 1950 and 2049.
  if (value.tag == der_tag::utc_time) digits.insert(0, digits < "50" ? "20" : "19");
  if (digits.size() != 15 || digits.find_first_not_of("0123456789") != 14 || digits.back() != 'Z') return std::nullopt;
  const auto number = [&](std::size_t at, std::size_t size) {
    return static_cast<unsigned>(parse_uint(digits.substr(at, size)).value_or(0));
  };
  const std::chrono::year_month_day date(std::chrono::year(static_cast<int>(number(0, 4))),
                                         std::chrono::month(number(4, 2)), std::chrono::day(number(6, 2)));
  const std::chrono::hours hours(number(8, 2));
  const std::chrono::minutes minutes(number(10, 2));
  const std::chrono::seconds seconds(number(12, 2));
  if (!date.ok() || hours.count() > 23 || minutes.count() > 59 || seconds.count() > 59) return std::nullopt;
  return (std::chrono::sys_days(date).time_since_epoch() + hours + minutes + seconds).count();
}

/// Returns whether the extension basicConstraints marks the subject as a certificate authority.
bool has_authority_flag(const DerValue& extensions) {
  constexpr std::string_view basic_constraints = "\x55\x1d\x13";
  if (extensions.tag != der_tag::extensions) return false;
  return std::ranges::any_of(der_sequence(extensions.content), [&](const DerValue& extension) {
    const auto parts = der_values(extension.content);
    if (parts.size() < 2 || parts.front().content != basic_constraints) return false;
    const auto flags = der_sequence(parts.back().content);
    return !flags.empty() && flags[0].tag == der_tag::boolean && flags[0].content == "\xff";
  });
}

/// Returns an empty string if the text is not valid base64.
std::string pem_content(std::string_view base64) {
  std::string bytes(base64.size(), '\0');
  std::size_t size = 0;
  if (::sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), base64.data(), base64.size(),
                          " \t\r\n", &size, nullptr, sodium_base64_VARIANT_ORIGINAL) != 0)
    return {};
  bytes.resize(size);
  return bytes;
}

std::string sha256_fingerprint(std::string_view bytes) {
  std::array<std::uint8_t, crypto_hash_sha256_BYTES> digest{};
  ::crypto_hash_sha256(digest.data(), reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size());
  return to_hex(digest.data(), digest.size());
}

/// Returns whether the service probably does not read the file. A certificate that only such a file names is unused.
bool is_unused_configuration(const std::string& path) {
  constexpr std::array endings{".bak",     ".backup", ".old",  ".orig",    ".save",    ".disabled",
                               ".example", ".sample", ".dist", ".default", ".template"};
  return path.find("-available/") != std::string::npos ||
         std::ranges::any_of(endings, [&](const char* ending) { return path.ends_with(ending); });
}

/// Splits a configuration at white space, and at the punctuation that can surround a path.
std::vector<std::string> configuration_words(const std::string& content) {
  if (content.find('\0') != std::string::npos || content.starts_with("-----BEGIN")) return {};
  auto text = without_comments(content);
  constexpr std::string_view punctuation = "\"';,=:<>(){}[]";
  std::ranges::replace_if(text, [&](char c) { return punctuation.find(c) != std::string_view::npos; }, ' ');
  return words(text);
}

/// Adds the paths that the words of one file could name.
void add_certificate_candidates(const CertificateHost& host, const std::vector<std::string>& all,
                                std::set<std::string> directories, std::set<std::string>& candidates) {
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& word = all[i];
    // HAProxy resolves relative paths against `crt-base`, and loads every file in a directory after `crt`.
    const bool follows_crt = i > 0 && all[i - 1] == "crt";
    if (i > 0 && all[i - 1] == "crt-base" && word.starts_with('/'))
      directories.insert(word.substr(0, word.find_last_not_of('/') + 1));
    std::vector<std::string> paths;
    if (word.starts_with('/') && !word.starts_with("//"))
      paths.push_back(word);
    else if (!word.starts_with('/') && (follows_crt || word.find_first_of("./") != std::string::npos))
      for (const auto& directory : directories) paths.push_back(fmt::format("{}/{}", directory, word));
    for (const auto& path : paths) {
      candidates.insert(path);
      if (!follows_crt) continue;
      for (const auto& entry : host.list(path))
        // These files belong to the certificate beside them.
        if (!entry.ends_with(".issuer") && entry.find("/.", entry.rfind('/')) == std::string::npos)
          candidates.insert(entry);
    }
  }
}

}  // namespace

std::optional<takeover::Certificate> read_pem_certificate(std::string_view text) {
  const auto begin = text.find(pem_begin);
  if (begin == std::string_view::npos) return std::nullopt;
  text.remove_prefix(begin + pem_begin.size());
  const auto end = text.find(pem_end);
  if (end == std::string_view::npos) return std::nullopt;
  const auto der = pem_content(text.substr(0, end));
  const auto parts = der_sequence(der);
  auto fields = parts.empty() ? parts : der_values(parts[0].content);
  if (!fields.empty() && fields[0].tag == der_tag::version) fields.erase(fields.begin());
  constexpr std::size_t issuer = 2, validity = 3, subject = 4;
  if (fields.size() <= subject) return std::nullopt;
  const auto times = der_values(fields[validity].content);
  if (times.size() != 2) return std::nullopt;
  const auto not_before = der_time(times[0]), not_after = der_time(times[1]);
  // A chain begins with the server's certificate. A single authority counts, because a self-signed certificate of a
  // server looks the same.
  const bool is_bundle = text.find(pem_begin) != std::string_view::npos &&
                         (has_authority_flag(fields.back()) || fields[issuer].content == fields[subject].content);
  if (!not_before || !not_after || is_bundle) return std::nullopt;
  return takeover::Certificate{"", "", sha256_fingerprint(der), *not_before, *not_after};
}

std::vector<takeover::Certificate> find_certificates(const CertificateHost& host, const std::set<std::string>& files,
                                                     const std::set<std::string>& directories) {
  std::set<std::string> candidates;
  for (const auto& file : files)
    if (!is_unused_configuration(file))
      add_certificate_candidates(host, configuration_words(host.read(file)), directories, candidates);
  std::vector<takeover::Certificate> found;
  for (const auto& path : candidates) {
    // Debian generates this certificate for each host.
    if (path.ends_with("/ssl-cert-snakeoil.pem")) continue;
    if (auto certificate = read_pem_certificate(host.read(path))) {
      certificate->path = path;
      found.push_back(std::move(*certificate));
    }
  }
  return found;
}

}  // namespace relevo::doctor

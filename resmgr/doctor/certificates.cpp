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

std::set<std::string> named_paths(const CertificateHost& host, const std::set<std::string>& files,
                                  const std::set<std::string>& directories) {
  std::set<std::string> candidates;
  for (const auto& file : files)
    if (!is_unused_configuration(file))
      add_certificate_candidates(host, configuration_words(host.read(file)), directories, candidates);
  return candidates;
}

/// Debian generates this certificate for each host.
bool is_snake_oil(const std::string& path) { return path.ends_with("/ssl-cert-snakeoil.pem"); }

struct ParsedCertificate {
  takeover::Certificate certificate;
  std::string key_sample;  ///< bytes of the public key that the file of its private key has too; can be empty
  bool is_authority = false;
};

/// Returns the start of the modulus of an RSA key, or of the first coordinate of another key.
std::string key_sample(const DerValue& key_info) {
  constexpr std::size_t sample_size = 24;
  const auto parts = der_values(key_info.content);
  if (parts.size() != 2 || parts[1].content.size() < sample_size + 2) return {};
  // The first byte of a bit string counts its unused bits.
  const auto bits = parts[1].content.substr(1);
  const auto numbers = der_sequence(bits);
  const bool is_rsa = numbers.size() == 2 && numbers[0].content.size() > 2 * sample_size;
  return std::string((is_rsa ? numbers[0].content : bits).substr(1, sample_size));
}

std::optional<ParsedCertificate> parse_certificate(std::string_view text) {
  const auto begin = text.find(pem_begin);
  if (begin == std::string_view::npos) return std::nullopt;
  text.remove_prefix(begin + pem_begin.size());
  const auto end = text.find(pem_end);
  if (end == std::string_view::npos) return std::nullopt;
  const auto der = pem_content(text.substr(0, end));
  const auto parts = der_sequence(der);
  auto fields = parts.empty() ? parts : der_values(parts[0].content);
  if (!fields.empty() && fields[0].tag == der_tag::version) fields.erase(fields.begin());
  constexpr std::size_t issuer = 2, validity = 3, subject = 4, public_key = 5;
  if (fields.size() <= subject) return std::nullopt;
  const auto times = der_values(fields[validity].content);
  if (times.size() != 2) return std::nullopt;
  const auto not_before = der_time(times[0]), not_after = der_time(times[1]);
  // A chain begins with the server's certificate. A single authority counts, because a self-signed certificate of a
  // server looks the same.
  const bool is_bundle = text.find(pem_begin) != std::string_view::npos &&
                         (has_authority_flag(fields.back()) || fields[issuer].content == fields[subject].content);
  if (!not_before || !not_after || is_bundle) return std::nullopt;
  return ParsedCertificate{{"", "", sha256_fingerprint(der), *not_before, *not_after},
                           fields.size() > public_key ? key_sample(fields[public_key]) : "",
                           has_authority_flag(fields.back())};
}

/// Returns bytes that contain the public part of the private key in a PEM file. They are empty if the key is encrypted
/// or lacks that part. Returns nothing if the file has no private key.
std::optional<std::string> public_part_of_key(std::string_view text) {
  constexpr std::string_view label_end = "PRIVATE KEY-----", ed25519_identifier = "\x06\x03\x2b\x65\x70";
  constexpr std::size_t ed25519_size = 48, min_size_with_public_part = 110;
  const auto begin = text.find(label_end);
  if (begin == std::string_view::npos || text.substr(0, begin).ends_with("OPENSSH ")) return std::nullopt;
  if (text.substr(0, begin).ends_with("ENCRYPTED ")) return std::string();
  text.remove_prefix(begin + label_end.size());
  // The headers of a key that is encrypted in the older format are not valid base64.
  auto der = pem_content(text.substr(0, text.find("-----END")));
  if (der.size() != ed25519_size || der.find(ed25519_identifier) == std::string::npos)
    return der.size() >= min_size_with_public_part ? der : std::string();
  std::array<unsigned char, crypto_sign_PUBLICKEYBYTES> public_key{};
  std::array<unsigned char, crypto_sign_SECRETKEYBYTES> secret_key{};
  const auto* seed = reinterpret_cast<const unsigned char*>(der.data()) + ed25519_size - crypto_sign_SEEDBYTES;
  ::crypto_sign_seed_keypair(public_key.data(), secret_key.data(), seed);
  return std::string(public_key.begin(), public_key.end());
}

}  // namespace

std::optional<takeover::Certificate> read_pem_certificate(std::string_view text) {
  const auto parsed = parse_certificate(text);
  return parsed ? std::optional(parsed->certificate) : std::nullopt;
}

std::vector<takeover::Certificate> find_certificates(const CertificateHost& host, const std::set<std::string>& files,
                                                     const std::set<std::string>& directories) {
  std::vector<takeover::Certificate> found;
  for (const auto& path : named_paths(host, files, directories))
    if (auto certificate = is_snake_oil(path) ? std::nullopt : read_pem_certificate(host.read(path))) {
      certificate->path = path;
      found.push_back(std::move(*certificate));
    }
  return found;
}

std::vector<takeover::Certificate> find_keyless_certificates(const CertificateHost& host,
                                                             const std::set<std::string>& files,
                                                             const std::set<std::string>& directories) {
  std::vector<ParsedCertificate> certificates;
  std::vector<std::string> keys;
  for (const auto& path : named_paths(host, files, directories)) {
    const auto text = host.read(path);
    auto key = public_part_of_key(text);
    if (auto parsed = parse_certificate(text)) {
      parsed->certificate.path = path;
      certificates.push_back(std::move(*parsed));
      // HAProxy also looks for the key beside its certificate.
      if (!key) key = public_part_of_key(host.read(path + ".key"));
    }
    if (key) keys.push_back(std::move(*key));
  }
  const auto may_match = [](const std::string& key, const ParsedCertificate& one) {
    return key.empty() || key.find(one.key_sample) != std::string::npos;
  };
  // A self-signed certificate of a server is often marked as an authority. A key without a certificate reveals it.
  const bool has_unused_key = std::ranges::any_of(keys, [&](const auto& key) {
    return std::ranges::none_of(certificates, [&](const auto& one) { return may_match(key, one); });
  });
  std::vector<takeover::Certificate> keyless;
  for (const auto& one : certificates)
    if ((!one.is_authority || has_unused_key) && !is_snake_oil(one.certificate.path) &&
        std::ranges::none_of(keys, [&](const auto& key) { return may_match(key, one); }))
      keyless.push_back(one.certificate);
  return keyless;
}

}  // namespace relevo::doctor

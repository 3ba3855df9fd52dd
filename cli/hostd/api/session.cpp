// The format of the session cookie: a nonce and an XChaCha20-Poly1305 ciphertext of a JSON array, in URL-safe base64.
#include "cli/hostd/api/session.hpp"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::hostd::api {
namespace {

constexpr std::string_view cookie_name = "__Host-relevo";
constexpr int cookie_alphabet = sodium_base64_VARIANT_URLSAFE_NO_PADDING;

std::string to_text(const Session& session) {
  return nlohmann::json{session.user,
                        session.id,
                        session.key_digest,
                        session.password_entered_at.seconds,
                        session.change_until.seconds,
                        session.expires_at.seconds}
      .dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::optional<Session> from_text(std::string_view text) {
  const auto json = parse_json(text);
  if (!json.is_array() || json.size() != 6) return std::nullopt;
  for (std::size_t i = 0; i < json.size(); ++i)
    if (i < 3 ? !json[i].is_string() : !json[i].is_number_integer()) return std::nullopt;
  const auto time = [&](std::size_t i) { return WallTime{json[i].get<std::int64_t>()}; };
  const auto text_at = [&](std::size_t i) { return json[i].get<std::string>(); };
  return Session{text_at(0), text_at(1), text_at(2), time(3), time(4), time(5)};
}

}  // namespace

std::optional<SessionKey> read_key(std::string_view hex) {
  SessionKey key{};
  std::size_t size = 0;
  if (hex.size() != 2 * key.size() ||
      sodium_hex2bin(key.data(), key.size(), hex.data(), hex.size(), nullptr, &size, nullptr) != 0 ||
      size != key.size())
    return std::nullopt;
  return key;
}

std::string digest_of(std::string_view page_key) {
  std::array<std::uint8_t, 32> digest{};
  const auto bytes = as_bytes(page_key);
  crypto_generichash(digest.data(), digest.size(), bytes.data(), bytes.size(), nullptr, 0);
  return to_hex(digest.data(), digest.size());
}

std::string encrypt_session(const Session& session, const SessionKey& key, const SessionNonce& nonce) {
  const auto text = to_text(session);
  const auto plain = as_bytes(text);
  Bytes encrypted(nonce.size() + plain.size() + crypto_aead_xchacha20poly1305_ietf_ABYTES);
  std::ranges::copy(nonce, encrypted.begin());
  crypto_aead_xchacha20poly1305_ietf_encrypt(encrypted.data() + nonce.size(), nullptr, plain.data(), plain.size(),
                                             nullptr, 0, nullptr, nonce.data(), key.data());
  std::string out(sodium_base64_encoded_len(encrypted.size(), cookie_alphabet), '\0');
  sodium_bin2base64(out.data(), out.size(), encrypted.data(), encrypted.size(), cookie_alphabet);
  out.pop_back();  // the terminating NUL
  return out;
}

std::optional<Session> decrypt_session(std::string_view encrypted, std::string_view page_key, const SessionKey& key,
                                       WallTime now) {
  constexpr std::size_t overhead = std::tuple_size_v<SessionNonce> + crypto_aead_xchacha20poly1305_ietf_ABYTES;
  if (encrypted.size() <= overhead) return std::nullopt;
  Bytes bytes(encrypted.size());
  std::size_t size = 0;
  if (sodium_base642bin(bytes.data(), bytes.size(), encrypted.data(), encrypted.size(), nullptr, &size, nullptr,
                        cookie_alphabet) != 0 ||
      size <= overhead)
    return std::nullopt;
  std::string plain(size - overhead, '\0');
  const auto* cipher = bytes.data() + std::tuple_size_v<SessionNonce>;
  if (crypto_aead_xchacha20poly1305_ietf_decrypt(reinterpret_cast<std::uint8_t*>(plain.data()), nullptr, nullptr,
                                                 cipher, size - std::tuple_size_v<SessionNonce>, nullptr, 0,
                                                 bytes.data(), key.data()) != 0)
    return std::nullopt;
  auto session = from_text(plain);
  if (!session || now >= session->expires_at) return std::nullopt;
  const auto digest = digest_of(page_key);
  if (digest.size() != session->key_digest.size() ||
      sodium_memcmp(digest.data(), session->key_digest.data(), digest.size()) != 0)
    return std::nullopt;
  return session;
}

std::string set_cookie(const std::string& encrypted) {
  return fmt::format("{}={}; Secure; HttpOnly; SameSite=Strict; Path=/{}", cookie_name, encrypted,
                     encrypted.empty() ? "; Max-Age=0" : "");
}

std::string_view find_cookie(std::string_view header) {
  while (!header.empty()) {
    const auto end = std::min(header.find(';'), header.size());
    const auto pair = trim(header.substr(0, end));
    if (pair.size() > cookie_name.size() && pair.starts_with(cookie_name) && pair[cookie_name.size()] == '=')
      return pair.substr(cookie_name.size() + 1);
    header.remove_prefix(std::min(end + 1, header.size()));
  }
  return {};
}

}  // namespace relevo::cli::hostd::api

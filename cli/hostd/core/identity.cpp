// Host keys, signatures and digests, implemented with libsodium.
#include "cli/hostd/core/identity.hpp"

#include <sodium.h>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {
namespace {

const unsigned char* as_unsigned(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }

std::string signed_text(std::string_view side, BytesView binding) {
  return "relevo host " + std::string(side) + std::string(as_text(binding));
}

}  // namespace

std::string new_secret() {
  std::array<std::uint8_t, 32> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return to_hex(bytes.data(), bytes.size());
}

Result<Identity> Identity::load(const std::string& path) {
  if (sodium_init() < 0) return fail(msg::hostd::libsodium_init_failed());
  Identity identity;
  if (io::file_exists(path)) {
    const auto text = io::read_file(path, 4096);
    if (!text) return pass(text.error());
    identity.secret_ = from_base64(*text);
    if (identity.secret_.size() != crypto_sign_SECRETKEYBYTES)
      return fail(ErrorKind::invalid, msg::hostd::host_key_invalid(path));
  } else {
    std::string key(crypto_sign_PUBLICKEYBYTES, '\0');
    identity.secret_.resize(crypto_sign_SECRETKEYBYTES);
    crypto_sign_keypair(reinterpret_cast<unsigned char*>(key.data()),
                        reinterpret_cast<unsigned char*>(identity.secret_.data()));
    if (auto written = io::write_file_durably(path, to_base64(identity.secret_), 0600); !written)
      return pass(written.error());
  }
  // libsodium stores the public key at the end of the secret key.
  identity.public_ =
      to_base64(std::string_view(identity.secret_).substr(crypto_sign_SECRETKEYBYTES - crypto_sign_PUBLICKEYBYTES));
  return identity;
}

std::string Identity::sign(std::string_view side, BytesView binding) const {
  const auto text = signed_text(side, binding);
  std::string proof(crypto_sign_BYTES, '\0');
  crypto_sign_detached(reinterpret_cast<unsigned char*>(proof.data()), nullptr, as_unsigned(text), text.size(),
                       as_unsigned(secret_));
  return to_base64(proof);
}

bool verify_signature(const std::string& key, std::string_view side, BytesView binding, const std::string& proof) {
  const auto raw_key = from_base64(key);
  const auto raw_proof = from_base64(proof);
  const auto text = signed_text(side, binding);
  return raw_key.size() == crypto_sign_PUBLICKEYBYTES && raw_proof.size() == crypto_sign_BYTES &&
         crypto_sign_verify_detached(as_unsigned(raw_proof), as_unsigned(text), text.size(), as_unsigned(raw_key)) == 0;
}

std::string fingerprint(const std::string& key) {
  const auto raw = from_base64(key);
  std::array<unsigned char, 16> hash{};
  crypto_generichash(hash.data(), hash.size(), as_unsigned(raw), raw.size(), nullptr, 0);
  std::string out;
  for (std::size_t i = 0; i < hash.size(); ++i)
    out += fmt::format("{}{:02X}", i != 0 && i % 2 == 0 ? "-" : "", hash[i]);
  return out;
}

std::string keyed_digest(const std::string& secret, const std::string& text) {
  std::array<unsigned char, crypto_generichash_KEYBYTES> key{};
  crypto_generichash(key.data(), key.size(), as_unsigned(secret), secret.size(), nullptr, 0);
  std::string out(crypto_generichash_BYTES, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(out.data()), out.size(), as_unsigned(text), text.size(),
                     key.data(), key.size());
  sodium_memzero(key.data(), key.size());
  return to_base64(out);
}

}  // namespace relevo::cli::hostd

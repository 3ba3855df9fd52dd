// The format of an encrypted value is `lrm://1/KEY_ID/BASE64`. The base64 text encodes the nonce and the ciphertext.
#include "resmgr/secrets/cipher.hpp"

#include <sodium.h>

#include <algorithm>
#include <charconv>
#include <optional>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/secret.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::secrets {
namespace {

constexpr std::size_t generation_digits = 8;
constexpr std::size_t key_id_digits = 16;
constexpr std::size_t nonce_bytes = crypto_secretbox_NONCEBYTES;
constexpr std::size_t overhead_bytes = nonce_bytes + crypto_secretbox_MACBYTES;
/// A value is padded with null bytes to a multiple of this size, which hides the length of a password.
constexpr std::size_t padding_bytes = 64;
constexpr int base64_variant = sodium_base64_VARIANT_URLSAFE_NO_PADDING;

bool is_hexadecimal(std::string_view text) {
  return text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

/// Returns the BLAKE2b hash of the parts. Each part has a length prefix, so different lists give different input.
KeyMaterial hash_of(std::initializer_list<std::string_view> parts) {
  std::string input;
  for (const auto part : parts) input.append(std::to_string(part.size())).append(":").append(part);
  KeyMaterial hash{};
  ::crypto_generichash(hash.data(), hash.size(), as_bytes(input).data(), input.size(), nullptr, 0);
  return hash;
}

/// Each parameter has its own key. A user who copies a ciphertext to another resource therefore cannot read it there.
KeyMaterial parameter_key(std::string_view key, std::string_view resource, std::string_view parameter) {
  return hash_of({key, "encryption", resource, parameter});
}

std::optional<std::string> open_box(const KeyMaterial& key, std::string_view base64) {
  Bytes box(std::min(base64.size(), max_value_bytes + overhead_bytes));
  std::size_t size = 0;
  if (box.empty() ||
      ::sodium_base642bin(box.data(), box.size(), base64.data(), base64.size(), nullptr, &size, nullptr,
                          base64_variant) != 0 ||
      size <= overhead_bytes)
    return std::nullopt;
  Bytes padded(size - overhead_bytes);
  if (::crypto_secretbox_open_easy(padded.data(), &box[nonce_bytes], size - nonce_bytes, box.data(), key.data()) != 0)
    return std::nullopt;
  return std::string(padded.begin(), std::ranges::find(padded, 0));
}

}  // namespace

std::string make_key(const Keys& existing, const KeyMaterial& random) {
  std::uint32_t generation = 0;
  if (!existing.empty()) {
    const auto digits = existing.rbegin()->substr(0, generation_digits);
    std::from_chars(digits.data(), digits.data() + digits.size(), generation, 16);
  }
  return fmt::format("{:08x}{}", generation + 1, to_hex(random.data(), random.size()));
}

bool is_key(std::string_view text) {
  return text.size() == generation_digits + 2 * sizeof(KeyMaterial) && is_hexadecimal(text);
}

std::string key_id(std::string_view key) { return to_hex(hash_of({key, "id"}).data(), key_id_digits / 2); }

Status check_value(std::string_view value) {
  if (value.empty()) return fail(ErrorKind::invalid, msg::secret::value_empty());
  if (value.size() > max_value_bytes)
    return fail(ErrorKind::invalid, msg::secret::value_too_long(max_value_bytes >> 10));
  if (value.find('\0') != std::string_view::npos) return fail(ErrorKind::invalid, msg::secret::value_has_null_byte());
  return {};
}

Result<std::string> encrypt(std::string_view key, std::string_view resource, std::string_view parameter,
                            std::string_view value) {
  if (auto ok = check_value(value); !ok) return pass(ok.error());
  Bytes padded(value.begin(), value.end());
  padded.resize((value.size() + padding_bytes - 1) / padding_bytes * padding_bytes);
  // The nonce depends on the key and on the value. It repeats only if the whole ciphertext repeats.
  const auto nonce = hash_of({key, "nonce", resource, parameter, value});
  Bytes box(overhead_bytes + padded.size());
  std::copy_n(nonce.begin(), nonce_bytes, box.begin());
  ::crypto_secretbox_easy(&box[nonce_bytes], padded.data(), padded.size(), nonce.data(),
                          parameter_key(key, resource, parameter).data());
  std::string base64(::sodium_base64_encoded_len(box.size(), base64_variant), '\0');
  ::sodium_bin2base64(base64.data(), base64.size(), box.data(), box.size(), base64_variant);
  base64.pop_back();  // the terminating null byte
  return fmt::format("{}{}/{}", model::encrypted_secret_prefix, key_id(key), base64);
}

Result<std::string> decrypt(const Keys& keys, std::string_view resource, std::string_view parameter,
                            std::string_view encrypted) {
  if (!encrypted.starts_with(model::encrypted_secret_prefix))
    return fail(ErrorKind::not_found, msg::secret::value_missing(resource, parameter));
  encrypted.remove_prefix(model::encrypted_secret_prefix.size());
  const auto id = encrypted.substr(0, key_id_digits);
  if (encrypted.find('/') == key_id_digits && is_hexadecimal(id)) {
    const auto key = std::find_if(keys.rbegin(), keys.rend(), [&](const auto& one) { return key_id(one) == id; });
    if (key == keys.rend()) return fail(ErrorKind::not_found, msg::secret::key_missing(parameter, id));
    if (auto value = open_box(parameter_key(*key, resource, parameter), encrypted.substr(key_id_digits + 1)))
      return std::move(*value);
  }
  return fail(ErrorKind::invalid, msg::secret::value_damaged(resource, parameter));
}

bool has_secrets(const std::map<std::string, std::string>& parameters) {
  return std::ranges::any_of(parameters, [](const auto& one) { return model::needs_decryption(one.second); });
}

Substitution substitute(const Keys& keys, std::string_view resource, std::map<std::string, std::string>& parameters) {
  Substitution result;
  for (auto& [name, value] : parameters) {
    if (!model::needs_decryption(value)) continue;
    const auto decrypted = decrypt(keys, model::primitive_id(resource), name, value);
    value = decrypted.value_or(std::string(model::secret_placeholder));
    if (decrypted) {
      // An agent may print the lines of a value separately, or without the surrounding white space.
      for (const auto& line : split(value, '\n')) result.values.emplace_back(trim(line));
    } else if (result.status) {
      result.status = pass(decrypted.error());
    }
  }
  return result;
}

std::string redact(std::string text, std::vector<std::string> values) {
  constexpr std::string_view mask = "***";
  std::erase(values, "");
  // The longest is replaced first, because one value may contain another.
  std::ranges::sort(values, [](const auto& a, const auto& b) { return a.size() > b.size(); });
  // A value of asterisks would also match the mask, and each such value would multiply the size of the text.
  std::erase_if(values, [&](const auto& value) { return mask.starts_with(value); });
  for (const auto& value : values)
    for (auto at = text.find(value); at != std::string::npos; at = text.find(value, at + mask.size()))
      text.replace(at, value.size(), mask);
  return text;
}

}  // namespace relevo::secrets

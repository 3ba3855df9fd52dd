// Issues, checks and revokes pcs login tokens. They are stored in the shared data as `token/HOST/NUMBER`.
#include "cli/hostd/tokens.hpp"

#include <sodium.h>

#include <array>

#include "cli/hostd/identity.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::int64_t token_seconds = std::int64_t{90} * 24 * 3600;
constexpr std::string_view token_prefix = "token/";
/// The limit for each issuing host. It bounds the size of the shared data when a script logs in repeatedly.
constexpr int most_tokens = 100;

std::string digest_of_token(std::string_view token) {
  std::array<std::uint8_t, 32> digest{};
  const auto bytes = as_bytes(token);
  crypto_generichash(digest.data(), digest.size(), bytes.data(), bytes.size(), nullptr, 0);
  return to_hex(digest.data(), digest.size());
}

std::int64_t end_of(const nlohmann::json& entry) {
  return static_cast<std::int64_t>(resmgr::number_of(entry, "until", 0));
}

/// Returns the entry name for a new token: the first unused or expired slot, or else the slot that expires first.
std::string place_for(const Book& book, const std::string& host, WallTime now) {
  std::string oldest;
  std::int64_t oldest_end = 0;
  for (int i = 1; i <= most_tokens; ++i) {
    auto name = fmt::format("{}{}/{}", token_prefix, host, i);
    const auto end = end_of(book.get(name));
    if (end <= now.seconds) return name;
    if (!oldest.empty() && end >= oldest_end) continue;
    oldest = std::move(name);
    oldest_end = end;
  }
  return oldest;
}

}  // namespace

std::string give_token(const Book& book, const BookWriter& write, const std::string& host, const std::string& user,
                       const std::string& address, WallTime now) {
  auto token = new_secret();
  write(place_for(book, host, now), {{"digest", digest_of_token(token)},
                                     {"user", user},
                                     {"address", address},
                                     {"until", static_cast<std::uint64_t>(now.seconds + token_seconds)}});
  return token;
}

std::optional<std::string> owner_of_token(const Book& book, std::string_view token, WallTime now) {
  const auto digest = digest_of_token(token);
  for (const auto& name : book.names(token_prefix)) {
    const auto& entry = book.get(std::string(token_prefix) + name);
    const auto known = resmgr::text_of(entry, "digest");
    if (known.size() == digest.size() && sodium_memcmp(known.data(), digest.data(), digest.size()) == 0 &&
        now.seconds < end_of(entry))
      return resmgr::text_of(entry, "user");
  }
  return std::nullopt;
}

nlohmann::json list_tokens(const Book& book, WallTime now) {
  auto out = nlohmann::json::object();
  for (const auto& name : book.names(token_prefix)) {
    const auto& entry = book.get(std::string(token_prefix) + name);
    if (now.seconds < end_of(entry))
      out[name] = {{"user", resmgr::text_of(entry, "user")},
                   {"address", resmgr::text_of(entry, "address")},
                   {"until", end_of(entry)}};
  }
  return out;
}

bool end_tokens(const Book& book, const BookWriter& write, const std::string& name) {
  bool found = name == "all";
  for (const auto& one : book.names(token_prefix)) {
    if (name != "all" && name != one) continue;
    write(std::string(token_prefix) + one, nullptr);
    found = true;
  }
  return found;
}

}  // namespace relevo::cli::hostd

// Formats and parses join tokens, and stores the unused ones.
#include "cli/hostd/daemon/join_tokens.hpp"

#include "cli/hostd/core/identity.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {
namespace {

/// Returns the map key for a secret. It is a digest, so that the duration of a lookup reveals nothing about any secret.
std::string token_map_key(const std::string& secret) { return keyed_digest("relevo invitation", secret); }

}  // namespace

std::string JoinToken::to_string() const { return fmt::format("{},{},{},{},{}", name, address, port, key, secret); }

Result<JoinToken> JoinToken::parse(const std::string& line) {
  const auto parts = split(trim(line), ',');
  const auto port = parts.size() == 5 ? parse_uint(parts[2]) : std::nullopt;
  if (!port || *port == 0 || *port > 65535 || parts[0].empty() || parts[1].empty() || parts[3].empty() ||
      parts[4].empty())
    return fail(ErrorKind::invalid, msg::hostd::join_token_invalid());
  return JoinToken{parts[0], parts[1], static_cast<std::uint16_t>(*port), parts[3], parts[4]};
}

std::string JoinTokenStore::add(const std::string& address, Instant now) {
  auto secret = new_secret();
  std::erase_if(pending_, [&](const auto& one) { return now >= one.second.expires_at; });
  pending_[token_map_key(secret)] = {address, now + lifetime};
  return secret;
}

std::optional<std::string> JoinTokenStore::consume(const std::string& secret, Instant now) {
  const auto found = pending_.find(token_map_key(secret));
  if (found == pending_.end()) return std::nullopt;
  const auto token = found->second;
  pending_.erase(found);
  return now < token.expires_at ? std::optional(token.address) : std::nullopt;
}

}  // namespace relevo::cli::hostd

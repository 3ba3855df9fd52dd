// Join tokens, and the exchange between the inviting host and the joining host.
#include "cli/hostd/daemon/join_tokens.hpp"

#include "cli/hostd/daemon/host.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration join_timeout = 15s;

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

void Host::create_join_token(const nlohmann::json& args, const Responder& responder) {
  auto address = text_of(args, "address", text_of(shared_store_.get("host/" + own_name()), "address"));
  if (address.empty()) address = settings_.name;
  if (!is_host_name(address)) return responder.end(error_reply(400, invalid_host_name_message(address)));
  const auto secret = join_tokens_.add(address, loop_.now());
  const JoinToken made{own_name(), address, own_port(), identity_.key(), secret};
  responder.end({200, {{"line", made.to_string()}}});
}

/// Runs on the joining host. Verifies the inviting host against the key in the token, and sends it the secret.
void Host::use_join_token(const nlohmann::json& args, const Responder& responder) {
  const auto token = JoinToken::parse(text_of(args, "line"));
  if (!token) return responder.end(error_reply(400, token.error().reason));
  const auto& from = *token;
  if (from.key == identity_.key()) return responder.end(error_reply(400, msg::hostd::join_token_from_this_host()));
  // Hosts that were cloned from one image have the same name. This host would overwrite the inviting host's entry.
  if (from.name == own_name()) return responder.end(error_reply(400, msg::hostd::duplicate_host_name(from.name)));
  peers_.request({from.name, from.address, from.port, from.key}, "invited",
                 {{"secret", from.secret}, {"name", own_name()}, {"port", own_port()}}, join_timeout,
                 {{}, [this, from, responder](const Reply& reply) {
                    if (!reply.ok()) return responder.end(reply);
                    merge_shared_store(text_of(reply.body, "text"));
                    if (name_of(from.key).empty())
                      write("host/" + from.name, {{"key", from.key}, {"address", from.address}, {"port", from.port}});
                    responder.end({200, {{"name", from.name}}});
                  }});
}

/// Runs on the inviting host. Consumes the token, trusts the joining host, and returns the shared data.
void Host::handle_join_token(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder) {
  const auto address = join_tokens_.consume(text_of(args, "secret"), loop_.now());
  const auto peer_name = text_of(args, "name");
  if (!peer_name.empty() && !is_host_name(peer_name))
    return responder.end(error_reply(400, invalid_host_name_message(peer_name)));
  if (!address || peer_name.empty()) return responder.end(error_reply(401, msg::hostd::join_token_expired()));
  if (name_of(identity_.key()).empty())
    write("host/" + settings_.name, {{"key", identity_.key()}, {"address", *address}, {"port", own_port()}});
  if (name_of(from.key).empty())
    write("host/" + peer_name,
          {{"key", from.key}, {"address", from.address}, {"port", resmgr::number_of(args, "port", default_port)}});
  responder.end({200, {{"text", shared_store_.text()}}});
}

}  // namespace relevo::cli::hostd

// Applies a token request to the shared data, and distributes the change.
#include "cli/hostd/daemon/api_token_requests.hpp"

#include "cli/hostd/daemon/api_tokens.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/http_api.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr const char* default_token_lifetime = "90d";

/// Sends the shared data to all hosts. The answer names those that have not confirmed it.
template <class Answer>
void distribute(Replicator& replicator, Answer answer, const Respond<Answer>& respond) {
  replicator.sync_once([answer = std::move(answer), respond](ByHost<Reply> replies) mutable {
    std::erase_if(replies, [](const auto& reply) { return reply.second.ok(); });
    answer.unreachable = names_in(replies);
    respond(answer);
  });
}

Result<NewApiToken> create(SharedData& shared_data, const ApiTokenRequest& request, const std::string& user,
                           WallTime now) {
  const auto expires = parse_token_expiry(request.expires.value_or(default_token_lifetime), now);
  if (!expires) return pass(expires.error());
  const auto role = role_from(request.role).value_or(Role::none);
  // A token has the ACLs of its creator, so that name does not come from the request.
  const auto secret =
      create_api_token(shared_data.store(), writer_of(shared_data), {request.name, role, user, *expires}, now);
  if (!secret) return pass(secret.error());
  log::write(Level::notice, msg::http_api::log_token_created(user, request.name, role_name(role)));
  return NewApiToken{request.name, role_name(role), *secret, expires->seconds};
}

}  // namespace

StoreWriter writer_of(SharedData& shared_data) {
  return [&shared_data](const std::string& entry, nlohmann::json value) { shared_data.write(entry, std::move(value)); };
}

void add_api_token_handlers(Handlers& handlers, io::Loop& loop, SharedData& shared_data, Replicator& replicator) {
  handlers.add(ops.list_api_tokens, [&](const Respond<ApiTokens>& respond) {
    replicator.after_initial_sync([&, respond] { respond({list_api_tokens(shared_data.store(), loop.wall())}); });
  });
  handlers.add(ops.create_api_token, [&](const ApiTokenRequest& request, const Respond<NewApiToken>& respond) {
    replicator.after_initial_sync([&, request, respond] {
      const auto token = create(shared_data, request, respond.sender.user, loop.wall());
      token ? distribute(replicator, *token, respond) : respond.fail(400, token.error().reason);
    });
  });
  handlers.add(ops.revoke_api_token, [&](const Name& token, const Respond<ApiTokens>& respond) {
    replicator.after_initial_sync([&, token, respond] {
      const auto revoked = revoke_api_token(shared_data.store(), writer_of(shared_data), token.name);
      if (!revoked) return respond.fail(404, revoked.error().reason);
      log::write(Level::notice, msg::http_api::log_token_revoked(respond.sender.user, token.name));
      distribute(replicator, ApiTokens{list_api_tokens(shared_data.store(), loop.wall())}, respond);
    });
  });
}

}  // namespace relevo::cli::hostd

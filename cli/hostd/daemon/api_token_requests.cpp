// Applies a token request to the shared data, and distributes the change.
#include "cli/hostd/daemon/api_token_requests.hpp"

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/api_tokens.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/http_api.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr const char* default_token_lifetime = "90d";

Result<nlohmann::json> change_api_tokens(SharedData& shared_data, WallTime now, const nlohmann::json& args) {
  const auto write = [&](const std::string& entry, nlohmann::json value) {
    shared_data.write(entry, std::move(value));
  };
  const auto verb = text_of(args, "verb"), name = text_of(args, "name"), user = text_of(args, "requested_by");
  if (verb == "revoke") {
    if (const auto revoked = revoke_api_token(shared_data.store(), write, name); !revoked) return pass(revoked.error());
    log::write(Level::notice, msg::http_api::log_token_revoked(user, name));
    return nlohmann::json{{"tokens", list_api_tokens(shared_data.store(), now)}};
  }
  if (verb != "create") return fail(ErrorKind::invalid, msg::hostd::unsupported_operation(verb));
  const auto expires =
      parse_token_expiry(args.contains("expires") ? text_of(args, "expires") : default_token_lifetime, now);
  if (!expires) return pass(expires.error());
  const auto role = role_from(text_of(args, "role")).value_or(Role::none);
  const auto secret = create_api_token(shared_data.store(), write, {name, role, user, *expires}, now);
  if (!secret) return pass(secret.error());
  log::write(Level::notice, msg::http_api::log_token_created(user, name, role_name(role)));
  return nlohmann::json{{"name", name}, {"role", role_name(role)}, {"expires", expires->seconds}, {"token", *secret}};
}

}  // namespace

void serve_api_token_request(SharedData& shared_data, Replicator& replicator, WallTime now, const nlohmann::json& args,
                             const Responder& responder) {
  replicator.after_initial_sync([&shared_data, &replicator, now, args, responder] {
    if (text_of(args, "verb") == "list")
      return responder.end({200, {{"tokens", list_api_tokens(shared_data.store(), now)}}});
    const auto changed = change_api_tokens(shared_data, now, args);
    if (!changed)
      return responder.end(
          error_reply(changed.error().kind == ErrorKind::not_found ? 404 : 400, changed.error().reason));
    replicator.sync_once([body = *changed, responder](const std::map<std::string, Reply>& replies) mutable {
      body["unreachable"] = nlohmann::json::array();
      for (const auto& [host, reply] : replies)
        if (!reply.ok()) body["unreachable"].push_back(host);
      responder.end({200, std::move(body)});
    });
  });
}

}  // namespace relevo::cli::hostd

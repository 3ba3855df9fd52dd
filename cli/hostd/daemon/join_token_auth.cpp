// Sends and checks the requests between the inviting host and the joining host.
#include "cli/hostd/daemon/join_token_auth.hpp"

#include <nlohmann/json.hpp>

#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration join_timeout = 15s;

}  // namespace

void JoinTokenAuth::create_token(const nlohmann::json& args, const Responder& responder) {
  auto address =
      text_of(args, "address", text_of(shared_data_.store().get("host/" + shared_data_.own_name()), "address"));
  if (address.empty()) address = shared_data_.system_name();
  if (!is_host_name(address)) return responder.end(error_reply(400, invalid_host_name_message(address)));
  const auto secret = join_tokens_.add(address, loop_.now());
  const JoinToken made{shared_data_.own_name(), address, shared_data_.own_port(), shared_data_.own_key(), secret};
  responder.end({200, {{"line", made.to_string()}}});
}

void JoinTokenAuth::use_token(const nlohmann::json& args, const Responder& responder) {
  const auto token = JoinToken::parse(text_of(args, "line"));
  if (!token) return responder.end(error_reply(400, token.error().reason));
  const auto& from = *token;
  if (from.key == shared_data_.own_key())
    return responder.end(error_reply(400, msg::hostd::join_token_from_this_host()));
  // Hosts that were cloned from one image have the same name. This host would overwrite the inviting host's entry.
  if (from.name == shared_data_.own_name())
    return responder.end(error_reply(400, msg::hostd::duplicate_host_name(from.name)));
  peers_.request(
      {from.name, from.address, from.port, from.key}, "invited",
      {{"secret", from.secret}, {"name", shared_data_.own_name()}, {"port", shared_data_.own_port()}}, join_timeout,
      {{}, [this, from, responder](const Reply& reply) {
         if (!reply.ok()) return responder.end(reply);
         shared_data_.merge(text_of(reply.body, "text"));
         if (shared_data_.name_of(from.key).empty())
           shared_data_.write("host/" + from.name, {{"key", from.key}, {"address", from.address}, {"port", from.port}});
         responder.end({200, {{"name", from.name}}});
       }});
}

void JoinTokenAuth::handle_request(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder) {
  const auto address = join_tokens_.consume(text_of(args, "secret"), loop_.now());
  const auto peer_name = text_of(args, "name");
  if (!peer_name.empty() && !is_host_name(peer_name))
    return responder.end(error_reply(400, invalid_host_name_message(peer_name)));
  if (!address || peer_name.empty()) return responder.end(error_reply(401, msg::hostd::join_token_expired()));
  if (shared_data_.name_of(shared_data_.own_key()).empty())
    shared_data_.write("host/" + shared_data_.system_name(),
                       {{"key", shared_data_.own_key()}, {"address", *address}, {"port", shared_data_.own_port()}});
  if (shared_data_.name_of(from.key).empty())
    shared_data_.write(
        "host/" + peer_name,
        {{"key", from.key}, {"address", from.address}, {"port", resmgr::number_of(args, "port", default_port)}});
  responder.end({200, {{"text", shared_data_.store().text()}}});
}

}  // namespace relevo::cli::hostd

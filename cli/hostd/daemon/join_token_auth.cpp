// Sends and checks the requests between the inviting host and the joining host.
#include "cli/hostd/daemon/join_token_auth.hpp"

#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {

void JoinTokenAuth::create_token(const InvitationRequest& request, const Respond<Invitation>& respond) {
  const auto own = decode<HostAddress>(shared_data_.store().get("host/" + shared_data_.own_name()));
  auto address = request.address.value_or(own.address);
  if (address.empty()) address = shared_data_.system_name();
  if (!is_host_name(address)) return respond.fail(400, msg::hostd::invalid_host_name(address));
  const auto secret = join_tokens_.add(address, loop_.now());
  const JoinToken made{shared_data_.own_name(), address, shared_data_.own_port(), shared_data_.own_key(), secret};
  respond({made.to_string()});
}

void JoinTokenAuth::use_token(const Invitation& invitation, const Respond<Name>& respond) {
  const auto token = JoinToken::parse(invitation.line);
  if (!token) return respond.fail(400, token.error().reason);
  const auto& from = *token;
  if (from.key == shared_data_.own_key()) return respond.fail(400, msg::hostd::join_token_from_this_host());
  // Hosts that were cloned from one image have the same name. This host would overwrite the inviting host's entry.
  if (from.name == shared_data_.own_name()) return respond.fail(400, msg::hostd::duplicate_host_name(from.name));
  const Destination to{from.name, from.address, from.port, from.key};
  const TokenLogin login{from.secret, shared_data_.own_name(), shared_data_.own_port()};
  peers_.request(to, ops.log_in_with_token, login, [this, from, respond](const auto& reply) {
    if (!reply.ok()) return respond.end(reply);
    shared_data_.merge(reply.answer.text);
    if (shared_data_.name_of(from.key).empty())
      shared_data_.write("host/" + from.name, encode(HostAddress{from.address, from.key, from.port}));
    respond({from.name});
  });
}

void JoinTokenAuth::handle_request(const TokenLogin& login, const Respond<Text>& respond) {
  const auto& from = respond.sender;
  const auto address = join_tokens_.consume(login.secret, loop_.now());
  if (!login.name.empty() && !is_host_name(login.name))
    return respond.fail(400, msg::hostd::invalid_host_name(login.name));
  if (!address || login.name.empty()) return respond.fail(401, msg::hostd::join_token_expired());
  if (shared_data_.name_of(shared_data_.own_key()).empty())
    shared_data_.write("host/" + shared_data_.system_name(),
                       encode(HostAddress{*address, shared_data_.own_key(), shared_data_.own_port()}));
  if (shared_data_.name_of(from.key).empty())
    shared_data_.write("host/" + login.name, encode(HostAddress{from.address, from.key, login.port}));
  respond({shared_data_.store().text()});
}

}  // namespace relevo::cli::hostd

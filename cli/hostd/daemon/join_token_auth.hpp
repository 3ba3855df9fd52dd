// Authenticates a new host with a join token, so that it needs no password.
#pragma once

#include "cli/hostd/daemon/join_tokens.hpp"
#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Implements the inviting host and the joining host. Owns the unused tokens that this host has issued.
class JoinTokenAuth {
 public:
  JoinTokenAuth(io::Loop& loop, SharedData& shared_data, Peers& peers)
      : loop_(loop), shared_data_(shared_data), peers_(peers) {}
  JoinTokenAuth(const JoinTokenAuth&) = delete;
  JoinTokenAuth& operator=(const JoinTokenAuth&) = delete;

  /// Runs on the inviting host. Issues a token, and replies with its text.
  void create_token(const InvitationRequest& request, const Respond<Invitation>& respond);
  /// Runs on the joining host. Verifies the inviting host against the key in the token, and sends it the secret.
  void use_token(const Invitation& invitation, const Respond<Name>& respond);
  /// Runs on the inviting host. Consumes the token, trusts the joining host, and returns the shared data.
  void handle_request(const TokenLogin& login, const Respond<Text>& respond);

 private:
  io::Loop& loop_;
  SharedData& shared_data_;
  Peers& peers_;
  JoinTokenStore join_tokens_;
};

}  // namespace relevo::cli::hostd

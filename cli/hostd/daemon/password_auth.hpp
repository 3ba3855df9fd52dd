// Implements `pcs host auth`, with which hosts come to trust each other through an administrator's password.
#pragma once

#include "cli/hostd/daemon/accounts.hpp"
#include "cli/hostd/daemon/login_limiter.hpp"
#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/replicator.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Implements both sides of `pcs host auth`: the host that runs the command, and the hosts that the command names.
class PasswordAuth {
 public:
  PasswordAuth(io::Loop& loop, SharedData& shared_data, Peers& peers, Replicator& replicator, Accounts& accounts,
               LoginLimiter& login_limiter)
      : loop_(loop),
        shared_data_(shared_data),
        peers_(peers),
        replicator_(replicator),
        accounts_(accounts),
        login_limiter_(login_limiter) {}
  PasswordAuth(const PasswordAuth&) = delete;
  PasswordAuth& operator=(const PasswordAuth&) = delete;

  /// Runs the first step. Fetches the key of each host and compares it with the stored key, before any password is
  /// sent.
  void fetch_host_keys(const HostLogin& login, const Respond<ByHost<FoundKey>>& respond);
  /// Runs the second step. Sends the password to each host so that it trusts this one. Then distributes the merged
  /// shared data, so that all hosts trust each other.
  void authenticate_hosts(const HostLogin& login, const Respond<ByHost<HostResult<Nothing>>>& respond);
  /// Answers the request that authenticate_hosts() sends. Trusts the requesting host if it sends an administrator's
  /// password. A request from another host must wait for Replicator::after_initial_sync(), because the role of the user
  /// may have been revoked.
  void handle_request(const TrustRequest& request, const Respond<Text>& respond);

 private:
  io::Loop& loop_;
  SharedData& shared_data_;
  Peers& peers_;
  Replicator& replicator_;
  Accounts& accounts_;
  LoginLimiter& login_limiter_;
};

}  // namespace relevo::cli::hostd

// Authenticates the nodes of one cluster to each other with the cluster key, so that they need no password. Each side
// sends a proof (`proof`): the digest of its own public key, keyed with the cluster key.
#pragma once

#include <functional>
#include <string>

#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Implements both sides of the authentication with the cluster key.
class ClusterKeyAuth {
 public:
  ClusterKeyAuth(io::Loop& loop, SharedData& shared_data, Peers& peers, HelperClient& helper)
      : shared_data_(shared_data), peers_(peers), helper_(helper), timer_(loop) {}
  ClusterKeyAuth(const ClusterKeyAuth&) = delete;
  ClusterKeyAuth& operator=(const ClusterKeyAuth&) = delete;

  /// Contacts the cluster nodes that are not in the shared data yet, and repeats that every 10 s.
  void authenticate_cluster_nodes();
  /// Answers the request that authenticate_cluster_nodes() sends. Trusts the requesting host if its proof is valid,
  /// unless `pcs host deauth` has removed that host.
  void handle_request(const KeyLogin& login, const Respond<KeyProof>& respond);

 private:
  void publish_own_address(const std::string& address);
  void authenticate_unknown(const std::vector<NodeAddress>& nodes, const std::string& proof);
  void authenticate_node(const NodeAddress& node, const std::string& proof);
  void verify_key_proof(const std::string& key, const std::string& proof, std::function<void(bool is_valid)> done);

  SharedData& shared_data_;
  Peers& peers_;
  HelperClient& helper_;
  io::Timer timer_;
};

}  // namespace relevo::cli::hostd

// Sends and verifies the proofs that a host has the cluster key.
#include "cli/hostd/daemon/cluster_key_auth.hpp"

#include <sodium.h>

#include <memory>
#include <utility>

#include "cli/hostd/daemon/fan_out.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration node_auth_interval = 10s;

/// Compares in constant time. An empty value never matches.
bool proofs_match(const std::string& a, const std::string& b) {
  return !a.empty() && a.size() == b.size() && sodium_memcmp(a.data(), b.data(), a.size()) == 0;
}

}  // namespace

void ClusterKeyAuth::authenticate_cluster_nodes() {
  timer_.after(node_auth_interval, [this] { authenticate_cluster_nodes(); });
  helper_.request(ops.node_state, {}, [this](const Answered<NodeState>& state) {
    bool is_member = false, all_known = true;
    for (const auto& node : state.answer.nodes) {
      if (node.name == shared_data_.system_name()) {
        is_member = true;
        publish_own_address(node.address);
      }
      all_known = all_known && shared_data_.store().contains_or_removed("host/" + node.name);
    }
    if (!is_member || all_known) return;
    helper_.request(ops.prove_cluster_key, {shared_data_.own_key()},
                    [this, nodes = state.answer.nodes](const auto& proof) {
                      if (proof.ok()) authenticate_unknown(nodes, proof.answer.word);
                    });
  });
}

void ClusterKeyAuth::authenticate_unknown(const std::vector<NodeAddress>& nodes, const std::string& proof) {
  std::vector<NodeAddress> unknown;
  for (const auto& node : nodes) {
    // This also skips a host that `pcs host deauth` removed.
    if (shared_data_.store().contains_or_removed("host/" + node.name)) continue;
    if (node.name == shared_data_.system_name())
      shared_data_.write("host/" + node.name,
                         encode(HostAddress{node.address, shared_data_.own_key(), shared_data_.own_port()}));
    else
      unknown.push_back(node);
  }
  for (const auto& node : limit_fan_out(std::move(unknown))) authenticate_node(node, proof);
}

/// Fills in a missing address in this host's entry. If `pcs host auth` named only the other hosts, they know this
/// host's key but not its address.
void ClusterKeyAuth::publish_own_address(const std::string& address) {
  auto own = shared_data_.store().get("host/" + shared_data_.system_name());
  if (resmgr::text_of(own, "key") != shared_data_.own_key() || !resmgr::text_of(own, "address").empty() ||
      address.empty())
    return;
  own["address"] = address;
  shared_data_.write("host/" + shared_data_.system_name(), std::move(own));
}

void ClusterKeyAuth::authenticate_node(const NodeAddress& node, const std::string& proof) {
  const auto key = std::make_shared<std::string>();
  const auto on_reply = [this, node, key](const Answered<KeyProof>& reply) {
    if (!reply.ok()) return;
    verify_key_proof(*key, reply.answer.word, [this, node, key, text = reply.answer.text](bool is_valid) {
      if (!is_valid) return;
      if (!shared_data_.store().contains_or_removed("host/" + node.name))
        shared_data_.write("host/" + node.name, encode(HostAddress{node.address, *key, shared_data_.own_port()}),
                           SharedData::Change::discovered);
      shared_data_.merge(text);
    });
  };
  // The port of the other node is unknown, but the nodes of a cluster usually use the same one.
  peers_.request({node.name, node.address, shared_data_.own_port(), ""}, ops.log_in_with_key,
                 {proof, shared_data_.system_name(), shared_data_.own_port()}, on_reply,
                 [key](const std::string& found) { *key = found; });
}

/// Checks that `proof` is the proof for the public key `key`, which shows that the peer has the cluster key. The helper
/// computes the expected proof, because only root can read the cluster key.
void ClusterKeyAuth::verify_key_proof(const std::string& key, const std::string& proof,
                                      std::function<void(bool is_valid)> done) {
  helper_.request(ops.prove_cluster_key, {key}, [proof, done = std::move(done)](const auto& expected) {
    done(expected.ok() && proofs_match(expected.answer.word, proof));
  });
}

void ClusterKeyAuth::handle_request(const KeyLogin& login, const Respond<KeyProof>& respond) {
  verify_key_proof(respond.sender.key, login.word, [this, login, respond](bool is_valid) {
    const auto& from = respond.sender;
    if (!is_valid) return respond.fail(401, msg::hostd::cluster_key_mismatch());
    if (!login.name.empty() && !shared_data_.store().contains_or_removed("host/" + login.name))
      shared_data_.write("host/" + login.name, encode(HostAddress{from.address, from.key, login.port}),
                         SharedData::Change::discovered);
    if (shared_data_.name_of(from.key).empty()) return respond.fail(403, msg::hostd::requester_deauthenticated());
    helper_.request(ops.prove_cluster_key, {shared_data_.own_key()},
                    [this, respond](const auto& proof) { respond({proof.answer.word, shared_data_.store().text()}); });
  });
}

}  // namespace relevo::cli::hostd

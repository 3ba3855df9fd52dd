// Sends and verifies the proofs that a host has the cluster key.
#include "cli/hostd/daemon/cluster_key_auth.hpp"

#include <sodium.h>

#include <memory>
#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/fan_out.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration node_auth_interval = 10s, node_auth_timeout = 5s;

/// Compares in constant time. An empty value never matches.
bool proofs_match(const std::string& a, const std::string& b) {
  return !a.empty() && a.size() == b.size() && sodium_memcmp(a.data(), b.data(), a.size()) == 0;
}

}  // namespace

void ClusterKeyAuth::authenticate_cluster_nodes() {
  timer_.after(node_auth_interval, [this] { authenticate_cluster_nodes(); });
  helper_.request("node", nlohmann::json::object(),
                  {{}, [this](const Reply& state) {
                     const auto nodes = state.body.value("nodes", nlohmann::json::array());
                     bool is_member = false, all_known = true;
                     for (const auto& node : nodes) {
                       if (resmgr::text_of(node, "name") == shared_data_.system_name()) {
                         is_member = true;
                         publish_own_address(resmgr::text_of(node, "address"));
                       }
                       all_known = all_known &&
                                   shared_data_.store().contains_or_removed("host/" + resmgr::text_of(node, "name"));
                     }
                     if (!is_member || all_known) return;
                     helper_.request("vouch", {{"key", shared_data_.own_key()}},
                                     {{}, [this, nodes](const Reply& reply) {
                                        if (!reply.ok()) return;
                                        std::vector<std::pair<std::string, std::string>> unknown;
                                        for (const auto& node : nodes) {
                                          const auto name = resmgr::text_of(node, "name"),
                                                     address = resmgr::text_of(node, "address");
                                          // This also skips a host that `pcs host deauth` removed.
                                          if (shared_data_.store().contains_or_removed("host/" + name)) continue;
                                          if (name == shared_data_.system_name())
                                            shared_data_.write("host/" + name, {{"key", shared_data_.own_key()},
                                                                                {"address", address},
                                                                                {"port", shared_data_.own_port()}});
                                          else
                                            unknown.emplace_back(name, address);
                                        }
                                        for (const auto& [name, address] : limit_fan_out(std::move(unknown)))
                                          authenticate_node(name, address, resmgr::text_of(reply.body, "word"));
                                      }});
                   }});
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

void ClusterKeyAuth::authenticate_node(const std::string& name, const std::string& address, const std::string& proof) {
  const auto key = std::make_shared<std::string>();
  // The port of the other node is unknown, but the nodes of a cluster usually use the same one.
  peers_.request({name, address, shared_data_.own_port(), ""}, "meet",
                 {{"word", proof}, {"name", shared_data_.system_name()}, {"port", shared_data_.own_port()}},
                 node_auth_timeout,
                 {{},
                  [this, name, address, key](const Reply& reply) {
                    if (!reply.ok()) return;
                    verify_key_proof(
                        *key, resmgr::text_of(reply.body, "word"),
                        [this, name, address, key, text = resmgr::text_of(reply.body, "text")] {
                          if (!shared_data_.store().contains_or_removed("host/" + name))
                            shared_data_.write("host/" + name,
                                               {{"key", *key}, {"address", address}, {"port", shared_data_.own_port()}},
                                               SharedData::Change::discovered);
                          shared_data_.merge(text);
                        },
                        [] {});
                  }},
                 [key](const std::string& found) { *key = found; });
}

/// Calls `on_valid` if `proof` is the proof for the public key `key`, which shows that the peer has the cluster key.
/// Otherwise calls `on_invalid`. The helper computes the expected proof, because only root can read the cluster key.
void ClusterKeyAuth::verify_key_proof(const std::string& key, const std::string& proof, std::function<void()> on_valid,
                                      std::function<void()> on_invalid) {
  helper_.request("vouch", {{"key", key}},
                  {{}, [proof, on_valid = std::move(on_valid), on_invalid = std::move(on_invalid)](const Reply& reply) {
                     if (reply.ok() && proofs_match(resmgr::text_of(reply.body, "word"), proof))
                       on_valid();
                     else
                       on_invalid();
                   }});
}

void ClusterKeyAuth::handle_request(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder) {
  verify_key_proof(
      from.key, resmgr::text_of(args, "word"),
      [this, from, name = resmgr::text_of(args, "name"), port = destination_of("", args).port, responder] {
        if (!name.empty() && !shared_data_.store().contains_or_removed("host/" + name))
          shared_data_.write("host/" + name, {{"key", from.key}, {"address", from.address}, {"port", port}},
                             SharedData::Change::discovered);
        if (shared_data_.name_of(from.key).empty())
          return responder.end(error_reply(403, msg::hostd::requester_deauthenticated()));
        helper_.request(
            "vouch", {{"key", shared_data_.own_key()}},
            {{}, [this, responder](const Reply& reply) {
               responder.end(
                   {200, {{"word", resmgr::text_of(reply.body, "word")}, {"text", shared_data_.store().text()}}});
             }});
      },
      [responder] { responder.end(error_reply(401, msg::hostd::cluster_key_mismatch())); });
}

}  // namespace relevo::cli::hostd

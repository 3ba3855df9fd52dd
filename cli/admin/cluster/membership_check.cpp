// Polls the membership daemon until nodes have joined, and diagnoses why a node has not.
#include "cli/admin/cluster/membership_check.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/loopback.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/process.hpp"
#include "common/message/codes/hosts.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::cluster_admin {
namespace {

using nlohmann::json;
using resmgr::text_of;

UserMessage why_not_member(const json& report, const std::string& node) {
  const auto self = text_of(report, "name");
  UserMessage ports;
  for (const auto& peer : report.value("peers", json::array())) {
    if (text_of(peer, "name") != node) continue;
    if (resmgr::flag_of(peer, "up")) return msg::hosts::join_link_up(self);
    for (const auto& link : peer.value("links", json::array())) {
      const auto local = text_of(link, "local"), remote = text_of(link, "remote");
      if (hostd::protocol::is_loopback_address(local)) return msg::hosts::join_loopback_address(self, local);
      const auto port = msg::hosts::udp_port(resmgr::number_of(link, "port"), local, remote);
      ports = ports.empty() ? port : msg::hosts::port_list(ports, port);
    }
  }
  return msg::hosts::join_traffic_blocked(self, ports.empty() ? msg::hosts::cluster_udp_port() : ports);
}

Result<json> remote_report(const io::Root& root, const std::string& node) {
  auto states = hostd::client::request(root, hostd::ops.node_states, {.hosts = {node}, .ring = true});
  if (!states) return pass(states.error());
  const auto& state = (*states)[node];
  if (state.status != 200) return fail(state.message);
  if (!state.answer.ring.is_object()) return fail(msg::hosts::membership_unreachable(node));
  return state.answer.ring;
}

/// A host can set up a cluster of other hosts, and can itself be a node of another cluster.
bool is_in_same_cluster(const io::Root& root, const std::string& node) {
  const auto config = supervisor::check_config(root);
  return config && std::ranges::any_of(config->nodes, [&node](const auto& one) { return one.name == node; });
}

}  // namespace

Status check_members(const json& report, const std::vector<std::string>& nodes) {
  const auto ring = supervisor::summarize(report);
  std::vector<UserMessage> lines;
  for (const auto& node : nodes)
    if (std::ranges::find(ring.members, node) == ring.members.end())
      lines.push_back(msg::hosts::node_not_joined(node, why_not_member(report, node)));
  if (lines.empty()) return {};
  lines.insert(lines.end(), ring.troubles.begin(), ring.troubles.end());
  return fail(join_messages(lines, "\n"));
}

Status wait_for_members(const io::Root& root, const std::vector<std::string>& nodes, std::chrono::seconds limit) {
  if (nodes.empty()) return {};
  const bool is_local = is_in_same_cluster(root, nodes.front());
  Status result;
  const auto have_joined = [&] {
    const auto report = is_local ? supervisor::ask_ring(root, std::chrono::seconds(2)) : remote_report(root, nodes[0]);
    result = report ? check_members(*report, nodes) : pass(report.error());
    return result.has_value();
  };
  (void)wait_until(have_joined, limit, std::chrono::milliseconds(100));
  return result;
}

int start_and_verify(const io::Root& root, const std::vector<std::string>& nodes, unsigned wait) {
  if (const int code = hostd::client::run_on_hosts(root, hostd::ops.start_hosts, {nodes, wait}); code != exit_ok)
    return code;
  const auto joined = wait_for_members(root, nodes, wait == 0 ? default_join_limit : std::chrono::seconds(wait));
  return joined ? exit_ok : hostd::client::print_errors(joined.error());
}

}  // namespace relevo::cli::cluster_admin

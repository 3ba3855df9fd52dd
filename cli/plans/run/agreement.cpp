// Compares a file with cluster.conf and with the announcements of the online nodes.
#include "cli/plans/run/agreement.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/run.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::cli::run_file {

std::string digest_of(const std::string& text) { return model::md5_hex(text).substr(0, 16); }

std::string announcement(const std::string& digest, bool is_new) { return is_new ? digest + "-new" : digest; }

Status check_transition(const config::ClusterConfig& current, const File& file) {
  if (current.totem.cluster_name != file.name) return fail(msg::run::fixed_key("name", current.totem.cluster_name));
  // A node that is offline now could never reach the others to learn of the change.
  if (const auto port = config::port_of_link(current, 0); port != file.port)
    return fail(msg::run::fixed_key("port", port));
  auto added = file.nodes;
  std::vector<std::string> changed;
  for (const auto& node : current.nodes) {
    const auto entry = added.extract(node.name);
    // That node would keep its stored address, under which the others no longer know it.
    if (entry && entry.mapped() != node.addresses) return fail(msg::run::node_address_changed(node.name));
    if (!entry) changed.push_back(node.name);
  }
  for (const auto& [name, addresses] : added) changed.push_back(name);
  // If two lists differ in one node, any majority of one shares a node with any majority of the other.
  return changed.size() <= 1 ? Status() : fail(msg::run::several_nodes_changed(join(changed, ", ")));
}

Status check_agreement(const config::ClusterConfig& current, const File& file, const Partition& partition) {
  if (auto possible = check_transition(current, file); !possible) return possible;
  const auto digest = digest_of(shared_text(file));
  std::vector<std::string> differing;
  bool is_new = false;
  for (const auto& node : partition.online_nodes) {
    const auto found = partition.announcements.find(node);
    const auto announced = found == partition.announcements.end() ? "" : found->second;
    is_new = is_new || announced == announcement(digest, true);
    if (!announced.starts_with(digest)) differing.push_back(node);
  }
  // The failure of the nodes that have the current file must not bring an earlier one back.
  if (!is_new) return fail(msg::run::file_superseded());
  if (!differing.empty()) return fail(msg::run::nodes_differ(join(differing, ", ")));
  if (!partition.is_quorate) return fail(msg::run::no_quorum());
  // One of two nodes may hold the addresses alone.
  if (file.nodes.size() > 2 && 2 * partition.online_nodes.size() <= file.nodes.size())
    return fail(msg::run::quorum_would_be_lost());
  return {};
}

}  // namespace relevo::cli::run_file

// Finds the hosts that `relevo doctor` checks, and sends them requests through the local relevo-hostd.
#pragma once

#include "cli/hostd/protocol/messages.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/root.hpp"
#include "common/net/addresses.hpp"
#include "resmgr/doctor/facts.hpp"

namespace relevo::cli::doctor {

/// The nodes of the cluster or, before setup, the authenticated hosts.
struct HostList {
  std::string local;                                          ///< this host's name
  std::map<std::string, std::vector<std::string>> addresses;  ///< by host and link; always includes this host
  std::optional<config::ClusterConfig> config;
  UserMessage config_error;
};
[[nodiscard]] HostList list_hosts(const io::Root& root);

/// Returns the address of this host that `name` resolves to.
[[nodiscard]] std::optional<net::InterfaceAddress> find_own_address(const std::string& name);

/// Sends a short request to a host, and compares its clock with this host's.
[[nodiscard]] relevo::doctor::PeerFacts measure_peer(const io::Root& root, const std::string& name);

/// What one run of the checks covers.
using Selection = hostd::CheckSelection;
/// Makes another host gather its facts.
[[nodiscard]] relevo::doctor::HostFacts request_facts(const io::Root& root, const std::string& name,
                                                      const Selection& selection);

}  // namespace relevo::cli::doctor

// Combines the files of all nodes into services. A service is a set of virtual IPs that fail over together, with the
// nodes that can hold it. The functions that analyze a service are defined in analysis.cpp.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/configuration.hpp"
#include "cli/import/keepalived/finding.hpp"
#include "cli/import/keepalived/priority.hpp"

namespace relevo::cli::keepalived {

/// A node and its keepalived configuration.
struct NodeFile {
  std::string name;  ///< the name used in messages
  Configuration configuration;
  std::string node{};  ///< the node name in the cluster; empty means the same as `name`
  Address address{};   ///< the node's own address, if cluster.conf has it
};

/// The addresses that fail over together: those of one instance, or those of all members of a sync group.
struct Service {
  std::string name;
  SourceLocation at;
  std::vector<VirtualAddress> addresses;                ///< from all files, without duplicates
  std::vector<Candidate> candidates;                    ///< one for each node whose file has the service
  std::vector<std::vector<const Instance*>> instances;  ///< for each candidate; they point into its NodeFile
  std::vector<const SyncGroup*> groups;                 ///< for each candidate; null if it has no sync group
};

/// Groups the instances of all nodes into services. The result points into `node_files`, which must outlive it.
[[nodiscard]] std::vector<Service> find_services(const std::vector<NodeFile>& node_files);

/// Returns an address of the service as one candidate configures it, or `address` if that file does not have it.
[[nodiscard]] const VirtualAddress& address_on(const Service& service, std::size_t candidate,
                                               const VirtualAddress& address);

/// A simulated event, and the node that holds the address after it.
struct FailoverScenario {
  std::string event;
  std::string holder;  ///< empty if no node is eligible
  std::string before;  ///< the holder before the event; empty for the baseline
  std::string reason;  ///< the two priorities compared, if a failed check causes no failover
};
/// Returns the failover scenarios of a service: the healthy baseline, the failure of the node that holds the address,
/// and the failure of each check on that node.
[[nodiscard]] std::vector<FailoverScenario> failover_scenarios(const Service& service, bool checks_decide);

/// Returns findings about settings that never had an effect, and about differences between the files.
[[nodiscard]] Findings analyze_services(const std::vector<Service>& services, bool checks_decide);

/// Returns the name of a check for messages: `chk_http`, `process check nginx`, `file check x` or `interface eth1`.
[[nodiscard]] UserMessage describe(const CheckId& check);

}  // namespace relevo::cli::keepalived

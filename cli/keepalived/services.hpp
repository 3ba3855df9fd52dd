// The files of several servers together: which instances are the same address, and who may hold it.
#pragma once

#include <string>
#include <vector>

#include "cli/keepalived/finding.hpp"
#include "cli/keepalived/priority.hpp"
#include "cli/keepalived/values.hpp"

namespace relevo::cli::keepalived {

struct Server {
  std::string name;  ///< as people call it
  Configuration configuration;
  std::string node{};  ///< as the cluster calls it; empty: the same
  Address address{};   ///< its own, where the cluster knows it
};

/// What moves together: the addresses of an instance, or of all members of a sync group.
struct Service {
  std::string name;
  Place at;
  std::vector<VirtualAddress> addresses;                ///< of all servers, each once
  std::vector<Candidate> candidates;                    ///< in the order of the servers
  std::vector<std::vector<const Instance*>> instances;  ///< of each candidate; they live in the servers
  std::vector<const SyncGroup*> groups;                 ///< of each candidate, or null
};

/// Lifetime: the services point into `servers`.
[[nodiscard]] std::vector<Service> find_services(const std::vector<Server>& servers);

/// Returns an address of the service as one candidate configures it, or `address` if that file does not have it.
[[nodiscard]] const VirtualAddress& address_on(const Service& service, std::size_t candidate,
                                               const VirtualAddress& address);

/// One event, and who holds the address then.
struct Outcome {
  std::string event;
  std::string holder;  ///< empty: nobody
  std::string before;  ///< who held it when that happened; empty for "all is well"
  std::string reason;  ///< the two priorities, where a failed check moves nothing
};
/// All is well; then each server that fails, and each check on the server that holds the address.
[[nodiscard]] std::vector<Outcome> outcomes_of(const Service& service, bool checks_decide);

/// What these files never did, and what differs between them.
[[nodiscard]] Findings judge(const std::vector<Service>& services, bool checks_decide);

/// `process nginx`, `chk_http`, `interface eth1`, `file x`.
[[nodiscard]] std::string describe(const CheckId& check);

}  // namespace relevo::cli::keepalived

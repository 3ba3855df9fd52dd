// Runs run_file::Conflicts on the network of this host.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/plans/run/agreement.hpp"
#include "cli/plans/run/conflicts.hpp"
#include "common/io/fd.hpp"
#include "common/net/neighbor_probe.hpp"

namespace relevo::cli::run {

/// Probes the virtual IPs, and knows which of them a host outside the partition holds.
class AddressWatch {
 public:
  /// `agent_directory` has the lease records and the interfaces of this host.
  explicit AddressWatch(std::string agent_directory);

  /// Takes a new state of the cluster. `own` is null if the node has no valid file. `on_members` has the IDs of the
  /// resources that run on other members.
  void update(const run_file::VersionPtr& own, const run_file::View& view, const std::set<std::string>& on_members);
  /// Reads the answers, and sends the probes that are due. Returns when it must be called again.
  Instant poll(Instant now);

  /// Returns the value of model::taken_attribute.
  [[nodiscard]] const std::string& taken() const { return taken_; }
  /// Returns whether every address has had time for a first answer.
  [[nodiscard]] bool is_complete() const { return is_complete_; }
  /// Returns the descriptors after whose input poll() is due. Some can be -1.
  [[nodiscard]] std::vector<int> descriptors() const;

 private:
  struct VirtualIp {
    std::string id, nic;
    std::optional<net::Link> link{};
  };

  void find_links();
  void read_local_addresses();
  [[nodiscard]] bool read_answers(Instant now);

  std::string agent_directory_;
  run_file::Conflicts conflicts_;
  run_file::Holdings holdings_;
  std::array<run_file::VersionPtr, 2> versions_;  ///< from which `addresses_` is derived
  std::map<Address, VirtualIp> addresses_;
  std::set<Mac> own_macs_;
  net::NeighborProber prober_;
  io::Fd address_changes_;
  Instant deadline_, links_due_;
  std::string taken_;
  bool is_complete_ = false, has_reported_failure_ = false;
};

}  // namespace relevo::cli::run

// Runs lease::Leftovers: finds the interface of each address, sends the probes, and reads the answers.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "common/net/host.hpp"
#include "common/net/neighbor_probe.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/lease/leftovers.hpp"

namespace relevo::resmgr {

/// Tells which starts of IPaddr2 must wait, because the host of a lost node may still have the address.
class LeftoverWatch {
 public:
  /// Called when is_held() may have changed to false. It must first cancel the waiting starts of the given resources.
  using OnFreed = std::function<void(const std::vector<std::string>& to_cancel)>;

  /// `lease_dir` is the state directory of IPaddr2.
  LeftoverWatch(io::Loop& loop, std::string lease_dir, OnFreed on_freed);

  /// See lease::Leftovers::probe_every_start().
  void probe_every_start() { leftovers_.probe_every_start(); }
  /// Reports the loss of a node that ran `resources`, and whose kernel removes its addresses by `expiry`.
  void on_loss(Instant expiry, const std::vector<std::string>& resources, const cib::Document& cib);
  /// Call it before a start is queued, while a lost node is absent.
  void on_start(const executor::Operation& start);
  /// Call it with the result of each start.
  void on_start_ended(const std::string& resource);
  /// Returns whether the start of the resource must wait.
  [[nodiscard]] bool is_held(const std::string& resource) const;

 private:
  using Parameters = std::map<std::string, std::string>;

  void schedule(Instant time);
  void run_round();
  void find_targets(net::Host& host);
  [[nodiscard]] std::optional<lease::Leftovers::Target> target_of(net::Host& host, const std::string& resource,
                                                                  const Parameters& parameters) const;
  void read_answers(net::Host& host);

  io::Loop& loop_;
  std::string lease_dir_;
  OnFreed on_freed_;
  lease::Leftovers leftovers_;
  net::NeighborProber prober_;
  // All maps are by resource. The new entries of a turn share one listing of the host.
  std::map<std::string, Parameters> new_losses_, new_starts_;
  std::map<std::string, lease::Leftovers::Target> starts_;
  io::Timer timer_;
};

}  // namespace relevo::resmgr

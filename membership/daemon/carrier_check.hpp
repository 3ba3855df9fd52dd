// Finds out whether this node's own cables are the reason why its peers have fallen silent.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "common/base/address.hpp"
#include "common/io/loop.hpp"
#include "common/io/worker.hpp"

namespace relevo::membership {

/// Reads the carriers of the cluster links on a helper thread, because the kernel's network lock can be held for long.
class CarrierCheck {
 public:
  /// `report` receives whether any cluster link has a carrier.
  CarrierCheck(io::Loop& loop, std::function<void(bool)> report)
      : worker_(loop.context(), io::Worker::AtEnd::leave), report_(std::move(report)) {}

  /// Starts a check of this node's link addresses, unless one is running.
  void start(const std::vector<Address>& local);

 private:
  io::Worker worker_;  ///< the loop's shared threads may be waiting for a stalled disk
  std::function<void(bool)> report_;
  bool is_running_ = false;
};

}  // namespace relevo::membership

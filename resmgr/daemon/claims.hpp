// Tells the neighbours again of addresses that stay here: after a split some of them talk to a host that has it no
// more. It adds no address and removes none.
#pragma once

#include <map>
#include <string>

#include "common/io/loop.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::resmgr {

class Claims {
 public:
  /// `folder`: where IPaddr2 keeps its records. Resources without one are ignored.
  Claims(io::Loop& loop, std::string folder) : folder_(std::move(folder)), timer_(loop) {}

  /// At once, and twice more, for an announcement may be lost. One that was contested leaves a file for the tracker.
  void make(const controller::Claim& claim);

 private:
  /// Gives the address; empty: it is not here.
  std::string announce(const std::string& resource, bool is_silent) const;
  void repeat();

  std::string folder_;
  io::Timer timer_;
  std::map<std::string, int> left_;  ///< announcements, by resource
};

}  // namespace relevo::resmgr

// Monitors which interfaces of this host have a carrier, and which networks they are connected to.
#pragma once

#include <functional>
#include <memory>

#include "common/base/result.hpp"
#include "common/io/loop.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::resmgr {

/// Reports the link state to a handler for as long as the object exists.
class LinkWatch {
 public:
  using Handler = std::function<void(const controller::LinksUp& up)>;

  /// Starts monitoring. `handler` gets the initial state on a later turn of the loop, and then each change.
  /// A carrier loss of less than 250 ms is normally not reported. Fails if the netlink socket cannot be opened.
  static Result<std::unique_ptr<LinkWatch>> start(io::Loop& loop, Handler handler);
  ~LinkWatch();

 private:
  struct Impl;
  explicit LinkWatch(std::shared_ptr<Impl> impl);
  std::shared_ptr<Impl> impl_;
};

}  // namespace relevo::resmgr

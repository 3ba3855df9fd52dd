// Collects the inputs of a scrape that only root can read. It starts no process.
#pragma once

#include <memory>

#include "cli/hostd/protocol/reply.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// Serves the helper's request `metrics`.
class HostMetrics {
 public:
  HostMetrics(io::Loop& loop, io::Root root);
  ~HostMetrics();
  HostMetrics(const HostMetrics&) = delete;
  HostMetrics& operator=(const HostMetrics&) = delete;

  /// Replies within two seconds with `cluster` and `restart_needed`. If the membership daemon answers, the reply also
  /// has `membership` (its status report), `stall_max_ms`, `key_age_seconds` and `sbd`. The last one maps each device
  /// to its timeouts, or to null if the device cannot be read.
  void collect(Responder responder);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace relevo::cli::hostd

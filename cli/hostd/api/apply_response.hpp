// Sends the response to `POST apply`: at once, or with `?wait` after the cluster has completed the change.
#pragma once

#include <memory>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/response_channel.hpp"
#include "cli/hostd/core/resmgr_connection.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd::api {

/// Responds exactly once to an accepted change. The pending steps of the change keep the object alive.
class ApplyResponse : public std::enable_shared_from_this<ApplyResponse> {
 public:
  /// Responds at once if `wait` is zero. Otherwise responds after `wait` at the latest.
  ApplyResponse(io::Loop& loop, ResponseChannel channel, std::string version, Duration wait);

  /// Reports that all steps are applied. A waiting client gets its response when the cluster is idle.
  void finish(ResmgrConnection& cluster);
  /// Reports that the change is not complete.
  void report_incomplete(const UserMessage& reason);

 private:
  void send(unsigned status, nlohmann::json body);

  ResponseChannel channel_;
  std::string version_;
  Duration wait_;
  io::Timer deadline_;
  bool is_sent_ = false;
};

}  // namespace relevo::cli::hostd::api

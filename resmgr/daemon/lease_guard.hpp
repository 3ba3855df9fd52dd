// Starts the lease guard, and writes to its socket. lease::GuardLink decides when.
#pragma once

#include <string>

#include "common/io/fd.hpp"
#include "resmgr/lease/guard_link.hpp"

namespace relevo::resmgr {

/// The guard as a detached process.
class LeaseGuard final : public lease::GuardProcess {
 public:
  /// `agent` is the path of the built-in IPaddr2, and `record_dir` has its lease records.
  LeaseGuard(std::string agent, std::string record_dir)
      : agent_(std::move(agent)), record_dir_(std::move(record_dir)) {}

  bool start(const std::string& first_message) override;
  Greeting read_greeting() override;
  bool send(const std::string& message) override;
  void disconnect() override { socket_.reset(); }

 private:
  std::string agent_, record_dir_;
  io::Fd socket_;
};

}  // namespace relevo::resmgr

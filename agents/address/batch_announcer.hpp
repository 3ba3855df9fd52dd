// Announces many addresses through one socket, without a process for each.
#pragma once

#include <map>

#include "agents/address/actions.hpp"
#include "common/io/fd.hpp"

namespace relevo::agents::ipaddr2 {

/// Remembers the later announcements, which its owner sends by calling repeat().
class BatchAnnouncer final : public Announcer {
 public:
  using Time = std::chrono::steady_clock::time_point;

  Status begin(const Settings& settings, const net::Link& link, long count) override;
  void cancel(const Settings& settings) override { bursts_.erase(settings.resource); }
  /// Sends the announcements that are due. Returns when the next one is.
  std::optional<Time> repeat(net::Host& host);

 private:
  struct Burst {
    Address ip;
    int interface = 0;
    long remaining = 0;
    std::chrono::milliseconds interval{};
    Time due;
  };

  io::Fd arp_socket_;
  std::map<std::string, Burst> bursts_;  ///< by resource
};

}  // namespace relevo::agents::ipaddr2

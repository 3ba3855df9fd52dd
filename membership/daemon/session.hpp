// One connected program, as the files of Sessions see it. Only sessions*.cpp include it.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>

#include "common/io/fd.hpp"
#include "common/io/heartbeat_timeout.hpp"
#include "membership/daemon/sessions.hpp"

namespace relevo::membership {

struct Sessions::Session {
  /// A request of the program, or the number of a flush behind the requests before it.
  using Held = std::variant<stack::Input, std::uint32_t>;
  /// A frame that had come already when too much waited for the program to read.
  struct Postponed {
    std::uint16_t type = 0;
    Bytes payload;
  };
  std::unique_ptr<io::Connection> connection;
  std::deque<Held> held;            ///< what the ring could not take yet, in order; reading is paused meanwhile
  std::deque<std::uint32_t> pings;  ///< that wait for a ring
  std::deque<Postponed> postponed;  ///< reading is paused until they are taken
  SessionFacts facts;
  std::optional<std::string> watched_cmap;  ///< what a client that watches the report `cmap` has received last
  std::set<NodeId> watched_nodes;           ///< whose signs of life it receives
  std::uint64_t taken_before = 0;  ///< bytes the kernel had taken when breath() looked last
  std::optional<io::HeartbeatTimeout> silence;  ///< of a program that wants to be watched
  io::Fd alarm;                        ///< that wakes it up when this daemon is silent
  Instant told{};                      ///< when it got a sign that it reads
  Duration in_vain{};              ///< how long it has stood still for it since it read anything
};

}  // namespace relevo::membership

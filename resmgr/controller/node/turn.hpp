// The time and the output of one step of the controller. Every part of the controller writes its effects here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::controller {

/// One call of Controller::step(). The daemon performs each list of `out` in the order in which it was filled.
struct Turn {
  Instant now;
  WallTime wall;
  Output out;
  std::size_t recorded_notes = 0;  ///< how many of `out.notes` EventRecorder has processed
  Told next_event{};               ///< details of a finished operation, for the next event that is recorded

  /// Adds a line to the log.
  void say(Level level, UserMessage message) { out.notes.push_back({level, std::move(message)}); }
  /// Answers a client's request.
  void reply(ConnectionId connection, std::uint64_t id, Answer answer) {
    out.replies.push_back({connection, id, std::move(answer)});
  }
  /// Answers several requests, in the given order.
  void reply(std::vector<Reply> replies);
  /// Multicasts a message to the process group.
  void send(const Message& message, groups::Guarantee guarantee = groups::Guarantee::agreed);
};

}  // namespace relevo::controller

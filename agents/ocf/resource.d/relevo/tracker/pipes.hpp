// Notify FIFOs: named pipes that pass state changes to the administrator's programs, like keepalived's notify_fifo.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "agents/tracker/rules.hpp"
#include "common/io/child.hpp"
#include "common/io/fd.hpp"
#include "common/io/loop.hpp"

namespace relevo::agents::tracker {

/// The FIFOs of one tracker, and the reader programs that the tracker starts for them.
class Pipes {
 public:
  Pipes(io::Loop& loop, std::map<std::string, Pipe> pipes) : loop_(loop), pipes_(std::move(pipes)) {}
  /// Creates the missing FIFOs and starts the readers. A reader that exits is started again after one second.
  void begin();
  /// Writes a line to every FIFO without blocking. Unread lines are kept until the FIFO is full.
  void tell(const std::string& line);
  [[nodiscard]] bool empty() const { return pipes_.empty(); }

 private:
  void start(const std::string& name);

  io::Loop& loop_;
  std::map<std::string, Pipe> pipes_;
  std::map<std::string, io::Fd> open_;
  std::map<std::string, std::unique_ptr<io::Child>> readers_;
  std::map<std::string, io::Timer> again_;  ///< restart timers of the readers
};

}  // namespace relevo::agents::tracker

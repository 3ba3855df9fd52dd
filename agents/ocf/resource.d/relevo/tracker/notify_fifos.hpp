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
class NotifyFifos {
 public:
  NotifyFifos(io::Loop& loop, std::map<std::string, NotifyFifo> fifos) : loop_(loop), fifos_(std::move(fifos)) {}
  /// Creates the missing FIFOs and starts the readers. A reader that exits is started again after one second.
  void open_all();
  /// Writes a line to every FIFO without blocking. Unread lines are kept until the FIFO is full.
  void write_line(const std::string& line);
  [[nodiscard]] bool empty() const { return fifos_.empty(); }

 private:
  void start_reader(const std::string& name);

  io::Loop& loop_;
  std::map<std::string, NotifyFifo> fifos_;
  std::map<std::string, io::Fd> open_;
  std::map<std::string, std::unique_ptr<io::Child>> readers_;
  std::map<std::string, io::Timer> restart_timers_;  ///< restart timers of the readers
};

}  // namespace relevo::agents::tracker

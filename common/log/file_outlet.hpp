// The log file, written by a thread of its own: a disk takes its time, and a daemon has none to spare.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::log {

class FileOutlet {
 public:
  /// How much waits for a slow disk at most, in bytes; lines beyond that are dropped, and the file tells how many.
  static constexpr std::size_t max_waiting = 1U << 20;

  /// Starts to open the file for appending, and creates it and its directories if they are missing. Never waits.
  explicit FileOutlet(const std::string& path);
  /// Writes to a file that is already open, and takes ownership of the descriptor.
  explicit FileOutlet(int descriptor);
  /// What was written before still reaches the file, unless the process ends first.
  ~FileOutlet();
  FileOutlet(const FileOutlet&) = delete;
  FileOutlet& operator=(const FileOutlet&) = delete;

  /// Waits at most `limit` for the file to open. Errors: the file cannot be opened.
  /// If the attempt fails after `limit`, the file's thread calls `on_late_failure` instead, even after this object is destroyed.
  Status wait_until_open(Duration limit, std::function<void(const Error&)> on_late_failure);
  /// `line` ends in a newline. Never waits.
  void write(std::string_view line);
  /// Waits until all lines are in the file, for `limit` at most. Whether they are.
  bool settle(Duration limit);

 private:
  explicit FileOutlet(std::function<Result<int>()> open);

  struct State;
  std::shared_ptr<State> state_;  ///< shared with the thread, which may outlive this
};

}  // namespace relevo::log

// Waits on the event loop until a file descriptor is readable. The caller does the reading.
#pragma once

#include <functional>
#include <memory>

#include "common/io/fd.hpp"
#include "common/io/loop.hpp"

namespace relevo::io {

/// Owns the descriptor and closes it on destruction.
class Readable {
 public:
  Readable(Loop& loop, Fd fd);
  /// Cancels a pending wait().
  ~Readable();
  [[nodiscard]] int fd() const;
  /// Calls `then` once, when the descriptor is readable or has an error.
  void wait(std::function<void()> then);

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace relevo::io

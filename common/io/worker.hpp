// A thread for work that may block. Loop::offload() has three shared ones. Use a separate worker for jobs that must not
// wait behind unrelated ones.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "common/io/loop.hpp"

namespace relevo::io {

/// Runs jobs one after another. The thread starts with the first job.
class Worker {
 public:
  /// Selects how the destructor treats unfinished jobs. Their `done` functions are never called.
  enum class AtEnd : std::uint8_t {
    wait,   ///< finish them all
    leave,  ///< drop those that wait, and do not wait for the running one, which must own everything that it uses
  };
  /// `context` is Loop::context(). It must outlive this object.
  Worker(boost::asio::io_context& context, AtEnd at_end);
  ~Worker();
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;

  /// Runs `work` on the thread, and then `done` on the loop.
  void add(std::function<void()> work, std::function<void()> done);

 private:
  struct State;
  std::shared_ptr<State> state_;  ///< shared with the thread, which may outlive the loop
  AtEnd at_end_;
};

}  // namespace relevo::io

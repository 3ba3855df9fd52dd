// A wait for commands and worker threads. Code on an event loop must use io::Timer instead.
#pragma once

#include <chrono>
#include <thread>

namespace relevo::io {

/// Blocks the calling thread for the whole time. A signal does not shorten the wait, which the SBD timeouts rely on.
inline void blocking_wait(std::chrono::nanoseconds time) { std::this_thread::sleep_for(time); }

}  // namespace relevo::io

// Keeps a daemon's log writes off its main loop when standard error is a file.
#pragma once

#include "common/base/time.hpp"

namespace relevo::log {

/// Lets a thread write the lines for standard error, if that is a regular file, as it is under the supervisor.
/// Call it once, before init(). A process that logs after fork() must not call it, because the child lacks the thread.
void write_stderr_in_background();
/// Waits at most `limit` until the log files have all lines.
void flush(Duration limit);

}  // namespace relevo::log

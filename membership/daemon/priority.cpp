// sched_setscheduler, else setpriority; mlockall, malloc's reserve and the limit of open files.
#include "membership/daemon/priority.hpp"

#include <malloc.h>
#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "common/io/fd.hpp"
#include "common/io/memory_lock.hpp"
#include "common/message/codes/membership.hpp"

namespace relevo::membership {

Notes raise_priority(const config::SystemConfig& wanted) {
  if (!wanted.sched_rr) return {};
  sched_param param{};
  param.sched_priority = sched_get_priority_max(SCHED_RR);
  if (sched_setscheduler(0, SCHED_RR | SCHED_RESET_ON_FORK, &param) == 0) return {};
  const int error = errno;
  constexpr int best_nice = -20;
  const bool is_nice = setpriority(PRIO_PROCESS, 0, best_nice) == 0;
  const auto cause = io::errno_text(error);
  if (is_nice) return {Note{Level::info, msg::membership::no_realtime_high_priority(cause)}};
  return {Note{Level::warning, msg::membership::no_realtime(cause)}};
}

Notes lock_memory() {
  if (!io::may_lock_all_memory()) return {Note{Level::info, msg::membership::memory_lock_limited()}};
  const int error = io::lock_memory();
  if (error == 0) return {};
  return {Note{Level::info, msg::membership::memory_lock_failed(io::errno_text(error))}};
}

void keep_freed_memory() {
  constexpr int reserve = 8 << 20;
  constexpr int largest_message = 2 << 20;  // with all that is put around it
  ::mallopt(M_TRIM_THRESHOLD, reserve);
  ::mallopt(M_MMAP_THRESHOLD, largest_message);
}

Notes raise_file_limit() {
  constexpr rlim_t wanted = 4096;
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= wanted) return {};
  limit.rlim_cur = std::min(wanted, limit.rlim_max);
  if (::setrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur >= wanted) return {};
  return {Note{Level::warning, msg::membership::file_limit_low(limit.rlim_cur)}};
}

}  // namespace relevo::membership

// A preloaded library that puts the wall clock one minute ahead. All hosts of a lab share the kernel's wall clock.
#include <sys/syscall.h>
#include <unistd.h>

#include <ctime>

extern "C" __attribute__((visibility("default"))) int clock_gettime(clockid_t clock, timespec* time) noexcept {
  const auto result = static_cast<int>(::syscall(SYS_clock_gettime, clock, time));
  if (result == 0 && clock == CLOCK_REALTIME) time->tv_sec += 60;
  return result;
}

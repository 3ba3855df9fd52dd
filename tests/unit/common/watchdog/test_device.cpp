// Tests how a watchdog is set up with drivers that QEMU cannot provide. The linker sends each ioctl() to a stand-in.
#include <fcntl.h>
#include <linux/watchdog.h>

#include <catch2/catch.hpp>
#include <cerrno>

#include "common/message/codes/watchdog.hpp"
#include "common/watchdog/io/device.hpp"

using namespace relevo;
using namespace std::chrono_literals;

namespace {

/// A driver, as the kernel's watchdog API describes it. Each test case has its own.
class Driver {
 public:
  Driver() { current = this; }
  ~Driver() { current = nullptr; }
  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;

  /// Returns 0, or the error number.
  int answer(unsigned long request, void* argument) {
    auto* value = static_cast<int*>(argument);
    switch (request) {
      case WDIOC_GETSUPPORT:
        static_cast<watchdog_info*>(argument)->options = options;
        return 0;
      case WDIOC_GETTIMEOUT:
        *value = timeout;
        return 0;
      case WDIOC_SETTIMEOUT:
        if ((options & WDIOF_SETTIMEOUT) == 0) return EOPNOTSUPP;
        if (*value < minimum) return EINVAL;
        timeout = *value;
        return 0;
      case WDIOC_SETPRETIMEOUT:
        if ((options & WDIOF_PRETIMEOUT) == 0) return EOPNOTSUPP;
        pretimeout = *value;
        return 0;
      default:
        return ENOTTY;
    }
  }

  static inline Driver* current = nullptr;
  unsigned options = WDIOF_SETTIMEOUT;
  int timeout = 30;
  int minimum = 1;
  int pretimeout = 0;
  watchdog::Device device{io::Fd(::open("/dev/null", O_WRONLY | O_CLOEXEC)), "the device"};
};

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier): the linker defines these names
extern "C" int __real_ioctl(int fd, unsigned long request, void* argument);
extern "C" int __wrap_ioctl(int fd, unsigned long request, void* argument) {
  if (Driver::current == nullptr) return __real_ioctl(fd, request, argument);
  errno = Driver::current->answer(request, argument);
  return errno == 0 ? 0 : -1;
}
// NOLINTEND(bugprone-reserved-identifier)

TEST_CASE_METHOD(Driver, "the pretimeout is turned off, because hpwdt would panic the host before the timeout") {
  options |= WDIOF_PRETIMEOUT;
  pretimeout = 9;
  CHECK(device.negotiate(15s).value().timeout == 15s);
  CHECK(timeout == 15);
  CHECK(pretimeout == 0);
}

TEST_CASE_METHOD(Driver, "a driver that only raises an alarm is refused, even if sysfs does not show its flags") {
  options |= WDIOF_ALARMONLY;
  const auto granted = device.negotiate(5s);
  REQUIRE_FALSE(granted);
  CHECK(granted.error().reason == msg::watchdog::alarm_only("the device"));
}

TEST_CASE_METHOD(Driver, "a driver with a longer minimum timeout gets that minimum") {
  minimum = 12;
  const auto granted = device.negotiate(5s).value();
  CHECK(granted.timeout == 12s);
  CHECK(granted.shorter == 12s);
  CHECK(timeout == 12);
}

TEST_CASE_METHOD(Driver, "a fixed timeout is accepted only if it is long enough") {
  options = 0;
  CHECK(device.negotiate(5s).value().timeout == 30s);
  CHECK_FALSE(device.negotiate(31s));
}

// A timerfd of its own: moving the deadline queues nothing in Asio, and nothing has to be cancelled there.
#include "common/io/alarm.hpp"

#include <sys/timerfd.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <cerrno>
#include <cstdint>
#include <utility>

#include "common/base/assert.hpp"
#include "common/io/fd.hpp"

namespace relevo::io {
namespace asio = boost::asio;

struct Alarm::Impl : std::enable_shared_from_this<Alarm::Impl> {
  Impl(asio::io_context& context, std::function<void()> h) : descriptor(context), handler(std::move(h)) {}

  asio::posix::stream_descriptor descriptor;
  std::function<void()> handler;
  bool closed = false;

  void wait() {
    descriptor.async_wait(asio::posix::stream_descriptor::wait_read,
                          [self = shared_from_this()](const boost::system::error_code& error) {
                            // What is ready in the same turn comes first: a packet may be what the deadline waited for.
                            if (!error) asio::post(self->descriptor.get_executor(), [self] { self->ring(); });
                          });
  }

  void ring() {
    if (closed) return;
    // Nothing can be read when the deadline was moved since: then this is none.
    std::uint64_t times = 0;
    if (::read(descriptor.native_handle(), &times, sizeof times) > 0) handler();
    if (!closed) wait();
  }

};

bool move_alarm(int descriptor, Instant when) {
  // CLOCK_MONOTONIC is the clock of Loop::now(). All zeros would mean "never".
  const auto since = std::max<Duration>(when.time_since_epoch(), Duration{1});
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(since);
  itimerspec at{};
  at.it_value.tv_sec = seconds.count();
  at.it_value.tv_nsec = (since - seconds).count();
  return ::timerfd_settime(descriptor, TFD_TIMER_ABSTIME, &at, nullptr) == 0;
}

Alarm::Alarm(Loop& loop, std::function<void()> handler) : impl_(std::make_shared<Impl>(loop.context(), std::move(handler))) {
  const int fd = ::timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
  RELEVO_ASSERT(fd >= 0, "cannot create a timer: {}", errno_text(errno));
  impl_->descriptor.assign(fd);
  impl_->wait();
}

Alarm::~Alarm() {
  impl_->closed = true;
  boost::system::error_code ignored;
  impl_->descriptor.close(ignored);
}

void Alarm::set(Instant when) { move_alarm(descriptor(), when); }

void Alarm::clear() {
  const itimerspec never{};
  ::timerfd_settime(descriptor(), 0, &never, nullptr);
}

int Alarm::descriptor() const { return impl_->descriptor.native_handle(); }

}  // namespace relevo::io

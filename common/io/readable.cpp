// Implements Readable with a Boost.Asio stream descriptor.
#include "common/io/readable.hpp"

#include <boost/asio/posix/stream_descriptor.hpp>
#include <utility>

namespace relevo::io {

using boost::asio::posix::stream_descriptor;

struct Readable::Impl {
  explicit Impl(Loop& loop, Fd fd) : descriptor(loop.context(), fd.release()) {}
  stream_descriptor descriptor;
  /// Asio cannot cancel a handler that it has already queued, so the handler tests this.
  std::shared_ptr<bool> lifetime = std::make_shared<bool>();
};

Readable::Readable(Loop& loop, Fd fd) : impl_(std::make_unique<Impl>(loop, std::move(fd))) {}
Readable::~Readable() = default;

int Readable::fd() const { return impl_->descriptor.native_handle(); }

void Readable::wait(std::function<void()> then) {
  impl_->descriptor.async_wait(
      stream_descriptor::wait_read,
      [then = std::move(then), lifetime = std::weak_ptr(impl_->lifetime)](const boost::system::error_code& error) {
        if (error != boost::asio::error::operation_aborted && !lifetime.expired()) then();
      });
}

}  // namespace relevo::io

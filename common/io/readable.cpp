// Implements Readable with a Boost.Asio stream descriptor.
#include "common/io/readable.hpp"

#include <boost/asio/posix/stream_descriptor.hpp>
#include <utility>

namespace relevo::io {

using boost::asio::posix::stream_descriptor;

struct Readable::Impl {
  explicit Impl(Loop& loop, Fd fd) : descriptor(loop.context(), fd.release()) {}
  stream_descriptor descriptor;
};

Readable::Readable(Loop& loop, Fd fd) : impl_(std::make_unique<Impl>(loop, std::move(fd))) {}
Readable::~Readable() = default;

int Readable::fd() const { return impl_->descriptor.native_handle(); }

void Readable::wait(std::function<void()> then) {
  impl_->descriptor.async_wait(stream_descriptor::wait_read,
                               [then = std::move(then)](const boost::system::error_code& error) {
                                 if (error != boost::asio::error::operation_aborted) then();
                               });
}

}  // namespace relevo::io

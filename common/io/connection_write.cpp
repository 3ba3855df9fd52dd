// A local socket's way out: a bounded queue, handed over at the end of a turn or, when much waits, at once.
#include <cerrno>
#include <cstring>

#include "common/io/connection_impl.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace {
using Stream = boost::asio::posix::stream_descriptor;
constexpr std::size_t small_frame = 16U << 10;  // up to here a frame waits for the end of the turn, to go with others
constexpr std::size_t enough = 256U << 10;      // so much does not wait for the end of the turn
}  // namespace

void Connection::Impl::send(std::uint16_t type, BytesView payload, int descriptor) {
  if (!open || draining || unheard) return;
  if (payload.size() > max_frame) return fail_later(msg::io::sent_message_too_large(payload.size()));
  auto header = encode_frame_header({payload.size(), type});
  if (out.bytes() + header_size + payload.size() > max_queued) {
    return fail_later(msg::io::peer_not_reading(out.bytes()));
  }
  std::size_t sent = 0;
  const bool at_once = out.empty() && (payload.size() > small_frame || descriptor >= 0);
  if (at_once && !send_now(header, payload, sent, descriptor)) return;
  out.add(header, payload, sent);
  if (out.empty() || writing) return;
  if (at_once) return wait_write();
  if (out.bytes() >= enough) return flush();
  flush_later();
}

bool Connection::Impl::send_now(std::array<std::uint8_t, header_size>& header, BytesView payload, std::size_t& sent,
                                int descriptor) {
  std::array<iovec, 2> pieces{iovec{header.data(), header.size()},
                              iovec{const_cast<std::uint8_t*>(payload.data()), payload.size()}};
  const auto n = send_pieces(pieces, descriptor);
  if (n >= 0) sent = static_cast<std::size_t>(n);
  if (n >= 0 || errno == EAGAIN || errno == EINTR) return true;
  if (const int error = errno; !reads_on(error)) fail_later(verbatim(errno_text(error)));
  return false;
}

ssize_t Connection::Impl::send_pieces(std::span<iovec> pieces, int descriptor) {
  msghdr message{};
  message.msg_iov = pieces.data();
  message.msg_iovlen = pieces.size();
  alignas(cmsghdr) std::array<std::uint8_t, CMSG_SPACE(sizeof(int))> control{};
  if (descriptor >= 0) {
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    auto* head = CMSG_FIRSTHDR(&message);
    head->cmsg_level = SOL_SOCKET;
    head->cmsg_type = SCM_RIGHTS;
    head->cmsg_len = CMSG_LEN(sizeof descriptor);
    std::memcpy(CMSG_DATA(head), &descriptor, sizeof descriptor);
  }
  const auto n = ::sendmsg(socket.native_handle(), &message, MSG_DONTWAIT | MSG_NOSIGNAL);
  if (n > 0) taken += static_cast<std::uint64_t>(n);
  return n;
}

void Connection::Impl::flush_later() {
  if (flush_posted) return;
  flush_posted = true;
  loop.post([self = shared_from_this()] {
    self->flush_posted = false;
    if (self->open && !self->writing) self->write();
  });
}

void Connection::Impl::flush() {
  if (const int error = push(); error != 0 && !reads_on(error)) fail_later(verbatim(errno_text(error)));
}

int Connection::Impl::push() {
  std::array<iovec, 16> pieces{};
  while (!out.empty()) {
    const auto n = send_pieces(std::span(pieces).first(out.pieces(pieces)));
    if (n < 0 && errno == EINTR) continue;
    if (n < 0 && errno != EAGAIN) return errno;
    if (n < 0) {
      wait_write();
      return 0;
    }
    out.taken(static_cast<std::size_t>(n));
  }
  return 0;
}

// Who closes has often said why. The reader comes to that, and then to the end, which it reports as always. Where the owner
// does not read now, nobody would come to it.
bool Connection::Impl::reads_on(int error) {
  if ((error != EPIPE && error != ECONNRESET) || !started || paused || draining) return false;
  unheard = true;
  out.clear();
  return true;
}

void Connection::Impl::wait_write() {
  if (writing) return;
  writing = true;
  socket.async_wait(Stream::wait_write, [self = shared_from_this()](const boost::system::error_code& error) {
    self->writing = false;
    if (!error && self->open) self->write();
  });
}

void Connection::Impl::write() {
  if (const int error = push(); error != 0) {
    if (!reads_on(error)) fail_with(verbatim(errno_text(error)));
    return;
  }
  if (draining && out.empty()) shut();
  tell_drained();
}

void Connection::Impl::tell_drained() {
  if (!open || !owned || !on_drained || out.bytes() > drained_low) return;
  const auto tell = std::exchange(on_drained, nullptr);
  tell();
}

}  // namespace relevo::io

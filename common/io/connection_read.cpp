// A local socket's way in: bytes to frames, in turns, with room for what is still to come.
#include <algorithm>
#include <cerrno>
#include <cstring>

#include "common/io/connection_impl.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace {
using Stream = boost::asio::posix::stream_descriptor;
constexpr int reads_a_turn = 8;                // then others get their turn,
constexpr Duration longest_turn = 1ms;         // also where each of many short frames asks for much
constexpr std::size_t keep_buffer = 1U << 20;  // a larger one is given back once it is empty
}  // namespace

void Connection::Impl::wait_read() {
  if (reading || paused || !open || !started) return;
  reading = true;
  auto go_on = [self = shared_from_this()](const boost::system::error_code& error) {
    self->reading = false;
    if (!error && self->open) self->read();
  };
  if (has_more) loop.post([go_on] { go_on({}); });
  else socket.async_wait(Stream::wait_read, std::move(go_on));
}

void Connection::Impl::read() {
  const auto until = loop.now() + longest_turn;
  if (has_more && !paused && !take_frames(until)) return wait_read();
  if (!open) return;
  for (int turn = 0; turn < reads_a_turn && !paused; ++turn) {
    const auto n = receive();
    if (n < 0 && errno == EINTR) continue;
    if (n < 0 && errno == EAGAIN) break;
    if (n < 0) return fail_with(verbatim(errno_text(errno)));
    if (n == 0) return fail_with(begin == end ? msg::io::closed_by_peer() : msg::io::closed_mid_message());
    end += static_cast<std::size_t>(n);
    const bool all = take_frames(until);
    if (!open) return;
    if (!all) break;
  }
  wait_read();
}

ssize_t Connection::Impl::receive() {
  iovec piece{in.data() + end, in.size() - end};
  alignas(cmsghdr) std::array<std::uint8_t, CMSG_SPACE(sizeof(int))> control{};
  msghdr message{};
  message.msg_iov = &piece;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = CMSG_LEN(sizeof(int));  // the space would be enough for two: the kernel drops the second
  const auto n = ::recvmsg(socket.native_handle(), &message, MSG_DONTWAIT | MSG_CMSG_CLOEXEC);
  const auto* head = n < 0 ? nullptr : CMSG_FIRSTHDR(&message);
  if (head != nullptr && head->cmsg_level == SOL_SOCKET && head->cmsg_type == SCM_RIGHTS) {
    int fd = -1;
    std::memcpy(&fd, CMSG_DATA(head), sizeof fd);
    descriptor.reset(fd);
  }
  return n;
}

bool Connection::Impl::take_frames(Instant until) {
  std::size_t wanted = header_size;
  has_more = false;
  while (open && !draining && end - begin >= header_size) {
    const auto [length, type] = decode_frame_header(BytesView(in).subspan(begin));
    if (length > longest) {
      fail_with(msg::io::received_message_too_large(length, longest));
      return true;
    }
    wanted = header_size + length;
    if (end - begin < wanted) break;
    const Frame frame{type, BytesView(in).subspan(begin + header_size, length)};
    begin += wanted;
    wanted = header_size;
    on_frame(frame);
    if (open && !draining && end - begin >= header_size && loop.now() >= until) {
      has_more = true;
      return false;
    }
  }
  if (draining) begin = end;  // whatever still comes is of no interest
  if (open) make_room(wanted);
  return true;
}

void Connection::Impl::make_room(std::size_t wanted) {
  if (begin == end) {
    begin = end = 0;
    if (in.size() > keep_buffer) in = Bytes(read_piece);
    return;
  }
  if (begin + wanted <= in.size() && in.size() - end >= read_piece / 2) return;
  std::copy(in.begin() + static_cast<std::ptrdiff_t>(begin), in.begin() + static_cast<std::ptrdiff_t>(end), in.begin());
  end -= begin;
  begin = 0;
  if (in.size() - end < read_piece) in.resize(std::max(in.size() * 2, end + read_piece));
}

}  // namespace relevo::io

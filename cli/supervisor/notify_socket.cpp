// A Unix datagram socket with SO_PASSCRED, so that the kernel identifies the sender of each message.
#include "cli/supervisor/notify_socket.hpp"

#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "common/base/text.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::supervisor {

bool NotifyMessage::has_line(std::string_view line) const {
  const auto lines = split(text, '\n');
  return std::find(lines.begin(), lines.end(), line) != lines.end();
}

Result<NotifySocket> NotifySocket::listen(const std::string& path) {
  const auto address = io::unix_path(path);
  if (!address) return pass(address.error());
  NotifySocket bound;
  bound.socket_.reset(::socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const int on = 1;
  ::unlink(path.c_str());
  if (!bound.socket_.valid() || ::setsockopt(bound.fd(), SOL_SOCKET, SO_PASSCRED, &on, sizeof on) != 0 ||
      ::bind(bound.fd(), address->get(), sizeof(sockaddr_un)) != 0 || ::chmod(path.c_str(), 0600) != 0)
    return fail(msg::general::context(path, io::errno_text(errno)));
  return bound;
}

std::optional<NotifyMessage> NotifySocket::next() const {
  std::array<char, 4096> text{};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(ucred))> control{};
  iovec part{text.data(), text.size()};
  msghdr message{};
  message.msg_iov = &part;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  const auto size = ::recvmsg(socket_.get(), &message, MSG_CMSG_CLOEXEC);
  if (size < 0) return std::nullopt;
  NotifyMessage received{0, std::string(text.data(), static_cast<std::size_t>(size))};
  for (auto* head = CMSG_FIRSTHDR(&message); head != nullptr; head = CMSG_NXTHDR(&message, head)) {
    if (head->cmsg_level != SOL_SOCKET || head->cmsg_type != SCM_CREDENTIALS) continue;
    ucred sender{};
    std::memcpy(&sender, CMSG_DATA(head), sizeof sender);
    received.pid = sender.pid;
  }
  return received;
}

}  // namespace relevo::cli::supervisor

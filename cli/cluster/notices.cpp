// A Unix datagram socket with SO_PASSCRED, so that the kernel identifies the sender of each message.
#include "cli/cluster/notices.hpp"

#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "common/base/text.hpp"
#include "common/io/unix_path.hpp"

namespace relevo::cli::cluster {

bool Notice::says(std::string_view line) const {
  const auto lines = split(text, '\n');
  return std::find(lines.begin(), lines.end(), line) != lines.end();
}

Result<Notices> Notices::listen(const std::string& path) {
  const auto address = io::unix_path(path);
  if (!address) return pass(address.error());
  Notices notices;
  notices.socket_.reset(::socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const int on = 1;
  ::unlink(path.c_str());
  if (!notices.socket_.valid() || ::setsockopt(notices.fd(), SOL_SOCKET, SO_PASSCRED, &on, sizeof on) != 0 ||
      ::bind(notices.fd(), address->get(), sizeof(sockaddr_un)) != 0 || ::chmod(path.c_str(), 0600) != 0)
    return fail("{}: {}", path, io::errno_text(errno));
  return notices;
}

std::optional<Notice> Notices::next() const {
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
  Notice notice{0, std::string(text.data(), static_cast<std::size_t>(size))};
  for (auto* head = CMSG_FIRSTHDR(&message); head != nullptr; head = CMSG_NXTHDR(&message, head)) {
    if (head->cmsg_level != SOL_SOCKET || head->cmsg_type != SCM_CREDENTIALS) continue;
    ucred sender{};
    std::memcpy(&sender, CMSG_DATA(head), sizeof sender);
    notice.pid = sender.pid;
  }
  return notice;
}

}  // namespace relevo::cli::cluster

// Reads the frames of common/io/unix_socket.hpp, and skips all but the quorum reports.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/contact_watch.hpp"

#include <sys/socket.h>
#include <sys/un.h>

#include <array>
#include <cerrno>

#include "common/io/frame_header.hpp"
#include "common/ipc/membership.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

constexpr auto reconnect_delay = 20ms;
/// The daemon logs each client that it refuses.
constexpr auto refused_delay = 1s;

}  // namespace

std::optional<ClusterContact> ContactWatch::next_report(Time now) {
  if (!socket_.valid()) return now < next_attempt_ ? std::nullopt : connect(now);
  for (std::array<std::uint8_t, 4096> buffer{};;) {
    if (const auto contact = take_report()) return contact;
    const auto size = ::recv(socket_.get(), buffer.data(), buffer.size(), 0);
    if (size < 0 && (errno == EAGAIN || errno == EINTR)) return std::nullopt;
    if (size <= 0) break;
    received_.insert(received_.end(), buffer.begin(), buffer.begin() + size);
  }
  socket_.reset();
  next_attempt_ = now + (is_refused_ ? Duration(refused_delay) : reconnect_delay);
  return is_refused_ ? std::nullopt : std::optional(ClusterContact::without_daemon);
}

std::optional<ContactWatch::Time> ContactWatch::next_deadline() const {
  return socket_.valid() ? std::nullopt : std::optional(next_attempt_);
}

std::optional<ClusterContact> ContactWatch::connect(Time now) {
  next_attempt_ = now + reconnect_delay;
  received_.clear();
  has_report_ = is_refused_ = false;
  // The whole path may be too long for the address of a socket.
  const auto slash = socket_path_.rfind('/');
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  socket_path_.copy(address.sun_path, sizeof address.sun_path - 1, slash + 1);
  io::Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid() || ::chdir(socket_path_.substr(0, slash + 1).c_str()) != 0) return std::nullopt;
  if (::connect(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0)
    socket_ = std::move(socket);
  else if (errno == ENOENT || errno == ECONNREFUSED)
    return ClusterContact::without_daemon;
  return std::nullopt;
}

std::optional<ClusterContact> ContactWatch::take_report() {
  std::optional<ClusterContact> contact;
  while (!contact && received_.size() >= io::header_size) {
    const auto header = io::decode_frame_header(received_);
    const auto size = io::header_size + header.length;
    if (received_.size() < size) break;
    const auto type = static_cast<ipc::MembershipFrame>(header.type);
    if (type == ipc::MembershipFrame::goodbye) is_refused_ = !has_report_;
    if (type == ipc::MembershipFrame::quorum) {
      has_report_ = true;
      contact = ipc::decode_cluster_contact(BytesView(received_).subspan(io::header_size, header.length));
    }
    received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(size));
  }
  return contact;
}

}  // namespace relevo::agents::ipaddr2

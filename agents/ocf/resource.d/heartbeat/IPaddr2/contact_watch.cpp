// Reads the frames of common/io/unix_socket.hpp, and skips all but the quorum reports and the heartbeats.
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

Instant instant_of(ContactWatch::Time time) { return Instant(time.time_since_epoch()); }

/// The guard's own limit is long, because the daemon gains nothing by disconnecting it.
void request_heartbeats(int socket) {
  const auto ping = ipc::encode(ipc::NumberedRequest{0, ipc::heartbeat_text(1h)});
  const auto header = io::encode_frame_header({ping.size(), static_cast<std::uint16_t>(ipc::MembershipFrame::ping)});
  Bytes frame(header.begin(), header.end());
  frame.insert(frame.end(), ping.begin(), ping.end());
  ::send(socket, frame.data(), frame.size(), MSG_NOSIGNAL);
}

}  // namespace

std::optional<ClusterContact> ContactWatch::next_report(Time now) {
  if (!socket_.valid()) return now < next_attempt_ ? std::nullopt : connect(now);
  for (std::array<std::uint8_t, 4096> buffer{};;) {
    if (const auto contact = take_report(now)) return contact;
    const auto size = ::recv(socket_.get(), buffer.data(), buffer.size(), 0);
    if (size < 0 && (errno == EAGAIN || errno == EINTR) && !is_daemon_hung(now)) return std::nullopt;
    if (size <= 0) break;
    received_.insert(received_.end(), buffer.begin(), buffer.begin() + size);
  }
  socket_.reset();
  next_attempt_ = now + (is_refused_ ? Duration(refused_delay) : reconnect_delay);
  return is_refused_ ? std::nullopt : std::optional(ClusterContact::without_daemon);
}

std::optional<ContactWatch::Time> ContactWatch::next_deadline() const {
  if (!socket_.valid()) return next_attempt_;
  return silence_ ? std::optional(next_check_) : std::nullopt;
}

std::optional<ClusterContact> ContactWatch::connect(Time now) {
  next_attempt_ = now + reconnect_delay;
  received_.clear();
  silence_.reset();
  has_report_ = is_refused_ = false;
  // The whole path may be too long for the address of a socket.
  const auto slash = socket_path_.rfind('/');
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  socket_path_.copy(address.sun_path, sizeof address.sun_path - 1, slash + 1);
  io::Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid() || ::chdir(socket_path_.substr(0, slash + 1).c_str()) != 0) return std::nullopt;
  if (::connect(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return errno == ENOENT || errno == ECONNREFUSED ? std::optional(ClusterContact::without_daemon) : std::nullopt;
  socket_ = std::move(socket);
  request_heartbeats(socket_.get());
  return std::nullopt;
}

std::optional<ClusterContact> ContactWatch::take_report(Time now) {
  std::optional<ClusterContact> contact;
  while (!contact && received_.size() >= io::header_size) {
    const auto header = io::decode_frame_header(received_);
    const auto size = io::header_size + header.length;
    if (received_.size() < size) break;
    const auto type = static_cast<ipc::MembershipFrame>(header.type);
    const auto payload = BytesView(received_).subspan(io::header_size, header.length);
    if (type == ipc::MembershipFrame::pong) on_pong(payload, now);
    if (type == ipc::MembershipFrame::goodbye) is_refused_ = !has_report_;
    if (type == ipc::MembershipFrame::quorum) {
      has_report_ = true;
      contact = ipc::decode_cluster_contact(payload);
    }
    received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(size));
  }
  return contact;
}

/// The times are those of membership::Client, so the guard does not give up a daemon before the resource manager does.
void ContactWatch::on_pong(BytesView payload, Time now) {
  const auto pong = ipc::decode_numbered_request(payload);
  const auto limit = pong ? ipc::parse_heartbeat_timeout(pong->text) : std::nullopt;
  if (!limit) return;
  silence_limit_ = *limit;
  silence_.emplace(*limit, *limit / 3).on_heartbeat(instant_of(now));
  next_check_ = now + ipc::sign_missing(*limit);
}

bool ContactWatch::is_daemon_hung(Time now) {
  if (!silence_ || now < next_check_) return false;
  next_check_ = now + silence_limit_ / 4;
  return silence_->has_expired(instant_of(now));
}

}  // namespace relevo::agents::ipaddr2

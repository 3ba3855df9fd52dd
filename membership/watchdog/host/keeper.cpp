// Both ends of the keeper's socket. A request is one byte, and must stay valid across releases.
#include "membership/watchdog/host/keeper.hpp"

#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <tuple>
#include "common/io/program.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/watchdog.hpp"
#include "common/watchdog/io/device.hpp"

namespace relevo::watchdog {

namespace {

constexpr char send_device_request = 'd', exit_request = 'x';
constexpr int device_descriptor = 0, listener_descriptor = 1;
constexpr int feed_interval_ms = 250, answer_timeout_ms = 1000;

/// A packet of one byte with room for one descriptor.
struct DescriptorPacket {
  DescriptorPacket() {
    header.msg_iov = &data;
    header.msg_iovlen = 1;
    header.msg_control = control.data();
    header.msg_controllen = control.size();
  }
  DescriptorPacket(const DescriptorPacket&) = delete;
  DescriptorPacket& operator=(const DescriptorPacket&) = delete;

  char byte = 0;
  iovec data{&byte, 1};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr header{};
};

void send_device(int connection) {
  DescriptorPacket packet;
  auto* control = CMSG_FIRSTHDR(&packet.header);
  control->cmsg_level = SOL_SOCKET;
  control->cmsg_type = SCM_RIGHTS;
  control->cmsg_len = CMSG_LEN(sizeof(int));
  std::memcpy(CMSG_DATA(control), &device_descriptor, sizeof(int));
  ::sendmsg(connection, &packet.header, MSG_NOSIGNAL);
}

/// Also returns true if the other end has closed the connection.
bool wait_for(int fd, short events, int timeout_ms) {
  pollfd entry{fd, events, 0};
  return TEMP_FAILURE_RETRY(::poll(&entry, 1, timeout_ms)) > 0;
}

io::Fd new_socket() { return io::Fd(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)); }

}  // namespace

int keeper_main(std::string_view task) {
  const bool feeds = task == "feed";
  ::prctl(PR_SET_NAME, keeper_name);
  if (!feeds) std::signal(SIGTERM, SIG_IGN);
  io::Fd connection;  // It is closed after the device, which is what stop() relies on.
  Device device(io::Fd(device_descriptor), keeper_name);
  for (;;) {
    if (feeds) std::ignore = device.keep_alive();
    if (!wait_for(connection.valid() ? connection.get() : listener_descriptor, POLLIN, feeds ? feed_interval_ms : -1))
      continue;
    if (!connection.valid()) {
      connection.reset(::accept(listener_descriptor, nullptr, nullptr));
      if (!connection.valid() && errno == ENOTSOCK) return 1;
      continue;
    }
    char request = 0;
    if (::recv(connection.get(), &request, 1, 0) != 1) connection.reset();
    if (request == send_device_request) send_device(connection.get());
    if (request == exit_request) break;
  }
  ::close(listener_descriptor);
  return 0;
}

Result<Keeper> Keeper::start(const std::string& socket_path, int device, Task task) {
  const auto address = io::unix_path(socket_path);
  if (!address) return fail(msg::watchdog::keeper_failed(address.error().reason));
  ::unlink(socket_path.c_str());
  const auto listener = new_socket();
  const bool listens = ::bind(listener.get(), address->get(), sizeof address->address) == 0 &&
                       ::chmod(socket_path.c_str(), 0600) == 0 && ::listen(listener.get(), 4) == 0;
  auto keeper = listens ? connect(socket_path) : std::nullopt;
  if (!keeper) return fail(msg::watchdog::keeper_failed(io::errno_text(errno)));
  const auto started = io::start_detached(
      {.path = "/proc/self/exe", .name = keeper_name, .arguments = {task == Task::feed ? "feed" : "hold"}},
      {.descriptors = {device, listener.get(), io::null_device},
       .close_other_descriptors = true,
       .directory = "/",
       .signals = io::SignalState::reset});
  if (!started) return fail(msg::watchdog::keeper_failed(started.error().reason));
  return std::move(*keeper);
}

std::optional<Keeper> Keeper::connect(const std::string& socket_path) {
  const auto address = io::unix_path(socket_path);
  auto connection = new_socket();
  if (!address || ::connect(connection.get(), address->get(), sizeof address->address) != 0) return std::nullopt;
  return Keeper(std::move(connection));
}

io::Fd Keeper::device() {
  const int fd = connection_.get();
  if (::send(fd, &send_device_request, 1, MSG_NOSIGNAL) != 1 || !wait_for(fd, POLLIN, answer_timeout_ms)) return {};
  DescriptorPacket packet;
  if (::recvmsg(fd, &packet.header, MSG_CMSG_CLOEXEC) != 1) return {};
  const auto* control = CMSG_FIRSTHDR(&packet.header);
  if (control == nullptr || control->cmsg_type != SCM_RIGHTS) return {};
  int received = -1;
  std::memcpy(&received, CMSG_DATA(control), sizeof received);
  return io::Fd(received);
}

bool Keeper::is_running() const { return !wait_for(connection_.get(), 0, 0); }

bool Keeper::stop() {
  ::send(connection_.get(), &exit_request, 1, MSG_NOSIGNAL);
  return wait_for(connection_.get(), 0, answer_timeout_ms);
}

}  // namespace relevo::watchdog

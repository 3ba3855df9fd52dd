// The process holds a POSIX lock on a file, so the kernel reports its ID and its exit reliably.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/probe_port.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <deque>

#include "agents/address/presence.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/announcer.hpp"
#include "common/message/codes/via.hpp"
#include "common/net/address_removals.hpp"
#include "common/net/lease.hpp"
#include "common/net/netlink.hpp"
#include "common/net/tcp_probe.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

std::string probe_lock_path(const std::string& state_folder, const std::string& resource) {
  return state_folder + "/probe-" + resource;
}

/// Returns the ID of the process that has locked the file, or 0.
pid_t lock_owner(const std::string& path) {
  const io::Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW));
  struct flock lock{};
  lock.l_type = F_WRLCK;
  return ::fcntl(file.get(), F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK ? lock.l_pid : 0;
}

io::Fd listen_on(std::uint16_t port) {
  io::Fd socket(net::bind_to_all_addresses(port));
  if (socket.valid() && ::listen(socket.get(), SOMAXCONN) != 0) socket.reset();
  return socket;
}

bool has_address(const Settings& settings) {
  net::Host host;
  const auto found = copies(host, settings);
  return found && !found->empty();
}

/// Answers the first data with HTTP status 200. Returns false when the client has closed the connection.
bool serve_client(const io::Fd& client) {
  constexpr std::string_view reply = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
  std::array<char, 4096> request{};
  if (::recv(client.get(), request.data(), request.size(), 0) <= 0) return false;
  // Closing with unread data would send a reset, which a balancer takes for a failure. A second send has no effect.
  ::send(client.get(), reply.data(), reply.size(), MSG_NOSIGNAL);
  ::shutdown(client.get(), SHUT_WR);
  return true;
}

/// Serves the port until the address has left the host.
void serve_port(const Settings& settings, const io::Fd& listener, const io::Fd& removals) {
  constexpr std::size_t max_clients = 128;
  std::deque<io::Fd> clients;
  for (bool is_here = has_address(settings); is_here;) {
    std::vector<pollfd> inputs{{removals.get(), POLLIN, 0}, {listener.get(), POLLIN, 0}};
    for (const auto& client : clients) inputs.push_back({client.get(), POLLIN, 0});
    ::poll(inputs.data(), inputs.size(), -1);
    if (inputs[0].revents != 0) {
      (void)net::read_address_removals(removals.get());
      is_here = has_address(settings);
      continue;
    }
    for (std::size_t i = 0; i < clients.size(); ++i)
      if (inputs[i + 2].revents != 0 && !serve_client(clients[i])) clients[i].reset();
    if (inputs[1].revents != 0) clients.emplace_back(::accept4(listener.get(), nullptr, nullptr, SOCK_NONBLOCK));
    std::erase_if(clients, [](const io::Fd& client) { return !client.valid(); });
    if (clients.size() > max_clients) clients.pop_front();
  }
}

/// The resource manager restores an address that a network manager has removed.
bool wait_for_restoration(const Settings& settings) {
  for (auto left = std::chrono::milliseconds(2 * net::restoration_time); left.count() > 0;
       left -= Action::poll_interval) {
    ::poll(nullptr, 0, static_cast<int>(Action::poll_interval.count()));
    if (has_address(settings)) return true;
  }
  return false;
}

/// Writes an errno value to `report`, which is 0 as soon as the port is open.
void run_probe_process(const Settings& settings, io::Fd report) {
  // The kernel would accept connections for a stopped process. The removal of an address therefore sends SIGCONT.
  const io::Fd removals(net::open_address_removals());
  ::fcntl(removals.get(), F_SETOWN, ::getpid());
  ::fcntl(removals.get(), F_SETSIG, SIGCONT);
  ::fcntl(removals.get(), F_SETFL, O_NONBLOCK | O_ASYNC);
  const auto path = probe_lock_path(settings.state_folder, settings.resource);
  const io::Fd lock(::open(path.c_str(), O_WRONLY | O_CREAT | O_NOFOLLOW, 0600));
  const bool is_prepared = removals.valid() && ::lockf(lock.get(), F_TLOCK, 0) == 0;
  auto listener = is_prepared ? listen_on(settings.via.probe_port) : io::Fd();
  const int error = listener.valid() ? 0 : errno;
  if (::write(report.get(), &error, sizeof error) < 0) return;
  report.reset();
  while (listener.valid()) {
    serve_port(settings, listener, removals);
    listener.reset();
    if (wait_for_restoration(settings)) listener = listen_on(settings.via.probe_port);
  }
}

}  // namespace

Status open_probe_port(const Settings& settings) {
  if (lock_owner(probe_lock_path(settings.state_folder, settings.resource)) != 0) return {};
  std::array<int, 2> ends{-1, -1};
  const pid_t child = ::pipe(ends.data()) == 0 ? ::fork() : -1;
  int error = child < 0 ? errno : ECHILD;
  if (child == 0) {
    constexpr int report = 3;
    ::dup2(ends[1], report);
    detach_process(report + 1);
    run_probe_process(settings, io::Fd(report));
    ::_exit(0);
  }
  ::close(ends[1]);
  const io::Fd report(ends[0]);
  if (::read(report.get(), &error, sizeof error) > 0 && error == 0) return {};
  return fail(msg::via::port_unavailable(settings.via.probe_port, net::errno_text(error)));
}

void close_probe_port(const std::string& state_folder, const std::string& resource) {
  const auto path = probe_lock_path(state_folder, resource);
  for (pid_t owner = lock_owner(path); owner > 0 && ::kill(owner, SIGKILL) == 0; owner = lock_owner(path))
    ::poll(nullptr, 0, 2);
  ::unlink(path.c_str());
}

}  // namespace relevo::agents::ipaddr2

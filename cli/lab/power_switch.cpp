// The server side of the lab's power switch. fence_agent.cpp is the client.
#include "cli/lab/power_switch.hpp"

#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <filesystem>

#include "cli/lab/machine.hpp"
#include "cli/lab/start_cluster.hpp"
#include "cli/lab/store.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

/// Returns a line such as `nodo2.example.com,nodo2,ON`: both names of the node, and its power state.
std::string power_status_line(const Lab& lab, const Host& host) {
  return fmt::format("{},{},{}\n", full_name(host), host.name, machine_of(lab, host) ? "ON" : "OFF");
}

/// Powers a host on or off while holding the lab's lock. `requester` is the node that sent the request. It is null for
/// the second half of a reboot, which must proceed even if that node is off.
Status set_power(const Lab& lab, const Host& host, bool on, const Host* requester) {
  auto lock = Lock::take(lab.name, std::chrono::seconds(60));
  if (!lock) return pass(lock.error());
  if (!load(lab.name)) {
    lock->remove();  // the lab was removed in the meantime, so do not leave the lock file behind
    return fail(ErrorKind::not_found, msg::lab::removed());
  }
  // If two nodes fence each other, the first request wins. The second comes from a node that is now off.
  if (requester && !machine_of(lab, *requester)) return fail(msg::lab::requester_off(requester->name));
  if (machine_of(lab, host).has_value() == on) return {};
  return on ? switch_on(lab, host) : switch_off(lab, host);
}

void power_on_and_start(const Lab& lab, const Host& host) {
  if (set_power(lab, host, true, nullptr) && !lab.bare) static_cast<void>(start_cluster_on(lab, host));
}

/// Performs a request and returns the text of the reply. For `reboot`, it only powers the node off.
Result<std::string> execute_power_request(const Lab& lab, const Host& requester, const std::string& action,
                                          const std::string& target) {
  if (action == "list") {
    std::string all;
    for (const auto& host : hosts_of(lab))
      if (host.role == Host::Role::node) all += power_status_line(lab, host);
    return all;
  }
  if (action != "on" && action != "off" && action != "reboot" && action != "status")
    return fail(ErrorKind::invalid, msg::lab::unknown_power_action(action));
  const auto host = find_host(lab, target);
  if (!host) return pass(host.error());
  if (host->role != Host::Role::node) return fail(ErrorKind::invalid, msg::lab::not_a_node(host->name));
  if (action != "status")
    if (auto done = set_power(lab, *host, action == "on", &requester); !done) return pass(done.error());
  return power_status_line(lab, *host);
}

/// Handles one connection in a child process, which outlives the requesting host. A node can thus reboot itself.
void handle_power_connection(const Lab& lab, const Host& requester, const io::Fd& connection) {
  auto request = words(read_to_end(connection.get()));
  request.resize(2);
  const auto done = execute_power_request(lab, requester, request[0], request[1]);
  const auto text = done ? "ok\n" + *done : done.error().message;
  ::send(connection.get(), text.data(), text.size(), MSG_NOSIGNAL);
  ::shutdown(connection.get(), SHUT_WR);
  if (!done || (request[0] != "on" && request[0] != "reboot")) return;
  // A lab host boots faster than any real one. Without a pause, its reboot would look like a few lost pings.
  if (request[0] == "reboot") pause_for(std::chrono::milliseconds(1200));
  // The reply has been sent already, because fencing waits only for the node to go down, not for it to return.
  if (const auto host = find_host(lab, request[1])) power_on_and_start(lab, *host);
}

}  // namespace

std::string read_to_end(int fd) {
  std::string text;
  std::array<char, 4096> part{};
  for (ssize_t n = 0; (n = ::read(fd, part.data(), part.size())) > 0;)
    text.append(part.data(), static_cast<std::size_t>(n));
  return text;
}

Result<io::Fd> make_power_socket() {
  io::Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  if (!socket.valid()) return fail(msg::lab::socket_failed(io::errno_text(errno)));
  return socket;
}

Status bind_power_socket(int socket) {
  const std::string path = power_socket;
  if (auto made = io::make_directories(std::filesystem::path(path).parent_path().string(), 0700); !made) return made;
  const auto address = io::unix_path(path);
  if (!address) return pass(address.error());
  if (::bind(socket, address->get(), sizeof address->address) != 0 || ::listen(socket, 8) != 0)
    return fail(msg::general::context(path, io::errno_text(errno)));
  return {};
}

void serve_power_request(const Lab& lab, const Host& requester, const io::Fd& socket) {
  while (::waitpid(-1, nullptr, WNOHANG) > 0) continue;  // reap the processes of earlier requests
  const io::Fd connection(::accept4(socket.get(), nullptr, nullptr, SOCK_CLOEXEC));
  if (!connection.valid() || ::fork() != 0) return;
  handle_power_connection(lab, requester, connection);
  ::_exit(0);
}

void power_on_in_background(const Lab& lab, const Host& host) {
  if (::fork() != 0) return;
  power_on_and_start(lab, host);
  ::_exit(0);
}

}  // namespace relevo::cli::lab

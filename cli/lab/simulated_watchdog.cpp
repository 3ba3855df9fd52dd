// The server side of the lab's watchdog. common/watchdog/io has the client.
#include "cli/lab/simulated_watchdog.hpp"

#include <sched.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <map>
#include <utility>

#include "cli/lab/store.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::lab {
namespace {

constexpr const char* watchdog_socket = "/dev/watchdog0";
constexpr const char* watchdog_attributes = "/sys/class/watchdog/watchdog0";
constexpr std::chrono::seconds initial_watchdog_timeout{30};
constexpr std::uint64_t longest_watchdog_timeout = 65535;

std::string resets_file(const Lab& lab, const Host& host) { return folder_of(lab.name) + "/" + host.name + ".resets"; }

void send_packet(const io::Fd& socket, std::string_view text) {
  ::send(socket.get(), text.data(), text.size(), MSG_NOSIGNAL);
}

}  // namespace

SimulatedWatchdog::SimulatedWatchdog(const Lab& lab, const Host& host)
    : shortest_timeout_(host.role == Host::Role::node ? lab.watchdog : 0),
      timeout_(std::max(initial_watchdog_timeout, shortest_timeout_)) {
  if (exists()) listener_.reset(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
}

Status SimulatedWatchdog::install() const {
  if (!exists()) return {};
  const auto address = io::unix_path(watchdog_socket);
  if (!address) return pass(address.error());
  if (::bind(listener_.get(), address->get(), sizeof address->address) != 0 || ::listen(listener_.get(), 8) != 0 ||
      ::chmod(watchdog_socket, 0600) != 0 || ::link(watchdog_socket, "/dev/watchdog") != 0)
    return fail(msg::general::context(watchdog_socket, io::errno_text(errno)));
  if (auto made = io::make_directories(watchdog_attributes); !made) return made;
  return write_attributes();
}

void SimulatedWatchdog::attach(pid_t init) {
  if (!exists()) return;
  root_ = fmt::format("/proc/{}/root", init);
  // A real watchdog expires on time under any load. Without the right to this priority, the reset can be late.
  const sched_param priority{.sched_priority = 1};
  ::sched_setscheduler(0, SCHED_FIFO | SCHED_RESET_ON_FORK, &priority);
}

Status SimulatedWatchdog::write_attributes() const {
  const std::map<std::string, std::string> attributes{{"identity", "Relevo lab watchdog"},
                                                      {"state", expiry_ ? "active" : "inactive"},
                                                      {"timeout", std::to_string(timeout_.count())},
                                                      {"min_timeout", std::to_string(shortest_timeout_.count())},
                                                      {"nowayout", "0"}};
  for (const auto& [name, value] : attributes) {
    const auto path = fmt::format("{}{}/{}", root_, watchdog_attributes, name);
    if (auto done = io::write_file_durably(path, value + "\n", 0444); !done) return done;
  }
  return {};
}

int SimulatedWatchdog::poll_timeout() const {
  if (!expiry_) return -1;
  return std::max(0, static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(*expiry_ - Clock::now()).count()));
}

void SimulatedWatchdog::serve() {
  if (!exists()) return;
  // The time is read first, so that a feed that was sent in time counts even if this process is delayed.
  const auto now = Clock::now();
  io::Fd accepted(::accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
  read_requests();
  if (accepted.valid() && connection_.valid()) {
    send_packet(accepted, "busy");
  } else if (accepted.valid()) {
    connection_ = std::move(accepted);
    feed();
    reply("ok");
  }
  if (expiry_ && now >= *expiry_) has_expired_ = true;
}

void SimulatedWatchdog::read_requests() {
  std::array<char, 64> request{};
  while (connection_.valid()) {
    const auto size = ::recv(connection_.get(), request.data(), request.size(), 0);
    if (size < 0 && errno == EAGAIN) return;
    if (size > 0) {
      handle({request.data(), static_cast<std::size_t>(size)});
    } else {
      feed();  // the kernel feeds a watchdog once when it is closed without being disarmed
      connection_.reset();
    }
  }
}

void SimulatedWatchdog::handle(std::string_view request) {
  constexpr std::string_view set_timeout = "timeout ";
  const auto seconds = request.starts_with(set_timeout) ? parse_uint(request.substr(set_timeout.size())) : std::nullopt;
  if (request == "feed") {
    feed();
  } else if (seconds && *seconds <= longest_watchdog_timeout) {
    timeout_ = std::max(std::chrono::seconds(*seconds), shortest_timeout_);
    feed();
    reply(fmt::format("ok {}", timeout_.count()));
  } else if (request == "disarm") {
    expiry_.reset();
    reply("ok");
    connection_.reset();
  } else if (request == "reset" || request == "off") {
    has_expired_ = true;
    stays_off_ = request == "off";
  } else {
    reply("invalid");
  }
}

void SimulatedWatchdog::reply(std::string_view text) const {
  static_cast<void>(write_attributes());  // fails only while the host is going down
  send_packet(connection_, text);
}

void record_reset(const Lab& lab, const Host& host) {
  // This fails only if the lab has been removed.
  static_cast<void>(io::write_file_durably(resets_file(lab, host), std::to_string(reset_count(lab, host) + 1), 0600));
}

std::uint64_t reset_count(const Lab& lab, const Host& host) {
  return parse_uint(io::read_file(resets_file(lab, host)).value_or("")).value_or(0);
}

}  // namespace relevo::cli::lab

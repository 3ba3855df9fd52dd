// Each host has at most one lookup in progress, so a silent name server blocks only one thread.
#include "membership/witnessd/address_book.hpp"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include "common/message/codes/witness_store.hpp"
#include "common/witness/protocol.hpp"

namespace relevo::witness {
namespace {

using Clock = std::chrono::steady_clock;
using AddressList = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;

/// The head start of each address over the next one. Ten dead addresses cost a claim a quarter of a second.
constexpr int stagger_ms = 25;

bool contains(const Addresses& addresses, const std::string& address) {
  return std::ranges::find(addresses, address) != addresses.end();
}

/// Returns the addresses of `found`. Those in `current` keep their order, and come first.
Addresses in_order_of(Addresses current, const Addresses& found) {
  std::erase_if(current, [&](const std::string& address) { return !contains(found, address); });
  for (const auto& address : found)
    if (current.size() < most_addresses && !contains(current, address)) current.push_back(address);
  return current;
}

/// The connections in progress to the addresses of one host.
class Race {
 public:
  explicit Race(std::uint16_t port) : port_(std::to_string(port)) {}

  /// Begins to connect to the first new address that does not fail at once. Returns whether any attempt is in progress.
  bool start_next(const Addresses& addresses) {
    for (const auto& address : addresses)
      if (tried_.insert(address).second && start(address)) break;
    return !attempts_.empty();
  }

  /// Waits for the length of the stagger, or until an attempt has ended.
  std::optional<AddressBook::Connected> wait() {
    std::vector<pollfd> events;
    events.reserve(attempts_.size());
    for (const auto& attempt : attempts_) events.push_back({attempt.socket.get(), POLLOUT, 0});
    if (::poll(events.data(), events.size(), stagger_ms) <= 0) return std::nullopt;
    for (std::size_t i = 0; i < events.size(); ++i) {
      if (events[i].revents == 0) continue;
      int error = 0;
      socklen_t size = sizeof error;
      if (::getsockopt(events[i].fd, SOL_SOCKET, SO_ERROR, &error, &size) != 0) error = errno;
      if (error == 0) return std::move(attempts_[i]);
      error_ = error;
      attempts_[i].socket.reset();
    }
    std::erase_if(attempts_, [](const auto& attempt) { return !attempt.socket.valid(); });
    return std::nullopt;
  }

  /// Returns why no attempt has succeeded.
  [[nodiscard]] int error() const { return attempts_.empty() && error_ != 0 ? error_ : ETIMEDOUT; }

 private:
  bool start(const std::string& address) {
    addrinfo hints{};
    hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* first = nullptr;
    const int code = ::getaddrinfo(address.c_str(), port_.c_str(), &hints, &first);
    const AddressList target(first, ::freeaddrinfo);
    io::Fd socket(code == 0 ? ::socket(target->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0) : -1);
    if (socket.valid() && (::connect(socket.get(), target->ai_addr, target->ai_addrlen) == 0 || errno == EINPROGRESS)) {
      attempts_.push_back({std::move(socket), address});
      return true;
    }
    // A host without IPv6 fails here for each such address, which says less than the error of an IPv4 address.
    if (error_ == 0) error_ = code == 0 ? errno : EINVAL;
    return false;
  }

  std::string port_;
  std::set<std::string> tried_;
  std::vector<AddressBook::Connected> attempts_;
  int error_ = 0;
};

}  // namespace

struct AddressBook::State {
  struct Host {
    Addresses addresses;
    Addresses proven;  ///< the last one that has worked. It stays, because a name server can give a wrong answer
    Addresses listed;  ///< by the last lookup that has succeeded
    bool is_looking_up = false;
    UserMessage error;  ///< of the last lookup that has ended
  };
  Lookup lookup;
  std::mutex mutex;
  std::condition_variable lookup_ended;
  std::map<std::string, Host> hosts;
};

Result<Addresses> look_up(const std::string& host) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* first = nullptr;
  if (const int code = ::getaddrinfo(host.c_str(), nullptr, &hints, &first); code != 0)
    return fail(ErrorKind::not_connected, msg::witness_store::lookup_failed(host, ::gai_strerror(code)));
  const AddressList list(first, ::freeaddrinfo);
  Addresses addresses;
  for (const auto* one = first; one != nullptr; one = one->ai_next)
    if (std::array<char, NI_MAXHOST> text{};
        ::getnameinfo(one->ai_addr, one->ai_addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) == 0)
      addresses.emplace_back(text.data());
  return addresses;
}

AddressBook::AddressBook(Lookup lookup) : state_(std::make_shared<State>()) { state_->lookup = std::move(lookup); }

void AddressBook::restore(const std::string& host, const Addresses& addresses) {
  const std::lock_guard lock(state_->mutex);
  if (auto& entry = state_->hosts[host]; entry.addresses.empty()) entry.addresses = entry.proven = addresses;
}

Addresses AddressBook::known(const std::string& host) const {
  const std::lock_guard lock(state_->mutex);
  return state_->hosts[host].addresses;
}

Result<Addresses> AddressBook::resolve(const std::string& host, Deadline deadline) {
  std::unique_lock lock(state_->mutex);
  auto& entry = state_->hosts[host];
  if (!std::exchange(entry.is_looking_up, true))
    std::thread([state = state_, host] {
      const auto found = state->lookup(host);
      const std::lock_guard own_lock(state->mutex);
      auto& result = state->hosts[host];
      if (found && !found->empty()) {
        result.listed = *found;
        result.addresses = in_order_of(result.addresses, *found);
      }
      for (const auto& address : result.proven)
        if (!contains(result.addresses, address)) result.addresses.push_back(address);
      result.error = found ? UserMessage() : found.error().reason;
      result.is_looking_up = false;
      state->lookup_ended.notify_all();
    }).detach();
  state_->lookup_ended.wait_until(lock, deadline, [&] { return !entry.addresses.empty() || !entry.is_looking_up; });
  if (!entry.addresses.empty()) return entry.addresses;
  return fail(ErrorKind::not_connected,
              entry.error.empty() ? msg::witness_store::lookup_unanswered(host) : entry.error);
}

Result<AddressBook::Connected> AddressBook::connect(const std::string& host, std::uint16_t port, Deadline deadline) {
  if (const auto addresses = resolve(host, deadline); !addresses) return pass(addresses.error());
  Race race(port);
  while (Clock::now() < deadline && race.start_next(known(host)))
    if (auto connected = race.wait()) return std::move(*connected);
  const auto cause = io::errno_text(race.error());
  const std::lock_guard lock(state_->mutex);
  const auto& lookup_error = state_->hosts[host].error;
  return fail(ErrorKind::not_connected, lookup_error.empty()
                                            ? msg::witness_store::connect_failed(host, port, cause)
                                            : msg::witness_store::last_addresses_failed(host, cause, lookup_error));
}

void AddressBook::on_request(const std::string& host, const std::string& address) {
  const std::lock_guard lock(state_->mutex);
  std::ranges::stable_partition(state_->hosts[host].addresses, [&](const std::string& one) { return one != address; });
}

void AddressBook::on_success(const std::string& host, const std::string& address) {
  const std::lock_guard lock(state_->mutex);
  auto& entry = state_->hosts[host];
  if (contains(entry.addresses, address)) entry.proven = {address};
  // An unlisted address is only a fallback. Otherwise this node would never follow a store that has moved.
  if (entry.listed.empty() || contains(entry.listed, address))
    std::ranges::stable_partition(entry.addresses, [&](const std::string& one) { return one == address; });
}

}  // namespace relevo::witness

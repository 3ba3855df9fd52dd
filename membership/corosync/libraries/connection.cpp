// Reads and writes the membership socket for the libraries, and runs their callbacks.
#include "membership/corosync/libraries/connection.hpp"

#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <utility>

#include "common/io/root.hpp"
#include "common/io/unix_path.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::corosync {
namespace {

using Type = ipc::MembershipFrame;

constexpr std::size_t header_size = 6;
constexpr std::size_t least_buffer = std::size_t{16} << 10U, busy_buffer = std::size_t{256} << 10U;
/// One call reads ahead at most this often, so that a flood from other members cannot keep it from returning.
constexpr int most_reads_ahead = 64;
constexpr auto longest_close = 5s;

cs_error_t error_code(const Error& error) {
  switch (error.kind) {
    case ErrorKind::invalid:
      return CS_ERR_INVALID_PARAM;
    case ErrorKind::not_found:
      return CS_ERR_NOT_EXIST;
    case ErrorKind::exists:
      return CS_ERR_EXIST;
    case ErrorKind::not_connected:
      return CS_ERR_LIBRARY;
    case ErrorKind::permission:
      return CS_ERR_ACCESS;
    case ErrorKind::timeout:
      return CS_ERR_TIMEOUT;
    case ErrorKind::unsupported:
      return CS_ERR_NOT_SUPPORTED;
    case ErrorKind::no_quorum:
    case ErrorKind::try_again:
      return CS_ERR_TRY_AGAIN;
    case ErrorKind::failed:
      break;
  }
  return CS_ERR_FAILED_OPERATION;
}

void reset_counter(const io::Fd& counter) {
  eventfd_t ignored = 0;
  ::eventfd_read(counter.get(), &ignored);
}

/// Returns after an event or a signal.
template <std::size_t count>
void wait_for(std::array<pollfd, count> descriptors, int milliseconds = -1) {
  ::poll(descriptors.data(), descriptors.size(), milliseconds);
}

}  // namespace

cs_error_t Connection::connect() {
  const auto address = io::unix_path(io::find_root({}).membership_socket());
  if (!address) return CS_ERR_LIBRARY;
  socket_.reset(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  pending_.reset(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
  answered_.reset(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
  timer_.reset(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK));
  epoll_.reset(::epoll_create1(EPOLL_CLOEXEC));
  if (!socket_.valid() || !answered_.valid()) return CS_ERR_NO_RESOURCES;
  while (::connect(socket_.get(), address->get(), sizeof address->address) != 0)
    if (errno != EINTR) return errno == EACCES || errno == EPERM ? CS_ERR_ACCESS : CS_ERR_LIBRARY;
  for (const auto* source : {&socket_, &pending_, &timer_}) {
    epoll_event readable{EPOLLIN, {}};
    if (::epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, source->get(), &readable) != 0) return CS_ERR_NO_RESOURCES;
  }
  return CS_OK;
}

cs_error_t Connection::open() {
  owner_ = ::getpid();
  if (const auto error = connect(); error != CS_OK) return error;
  // The answer follows the welcome, the configuration and the quorum view.
  const auto answer = library_report();
  const auto state = lock_state();
  receive();
  if (was_turned_away_) return CS_ERR_ACCESS;
  if (is_lost_ || !welcome_) return CS_ERR_LIBRARY;
  // The daemon of an earlier release lacks that report. It would not wait for the grace period either.
  if (!answer) return CS_ERR_VERSION;
  settle_descriptor();
  return CS_OK;
}

void Connection::close() {
  is_closed_ = true;
  // A child of fork() shares the socket, and must not disconnect its parent.
  if (::getpid() != owner_) return;
  // The daemon closes its end after the last request. A new handle can then join the same group with this process ID.
  ::shutdown(socket_.get(), SHUT_WR);
  const auto deadline = std::chrono::steady_clock::now() + longest_close;
  auto state = lock_state();
  wake_dispatch();
  while (!is_lost_ && !is_full() && std::chrono::steady_clock::now() < deadline) {
    if (receive() || is_lost_) continue;
    state.unlock();
    wait_for(std::array{pollfd{socket_.get(), POLLIN, 0}}, 100);
    state.lock();
  }
  lose();
}

bool Connection::is_disconnected() const {
  pollfd socket{socket_.get(), POLLRDHUP, 0};
  return ::poll(&socket, 1, 0) == 1;
}

void Connection::lose() {
  is_lost_ = true;
  ::shutdown(socket_.get(), SHUT_RDWR);  // The socket is readable from now on.
}

void Connection::wake_dispatch() {
  if (!std::exchange(is_pending_, true)) ::eventfd_write(pending_.get(), 1);
}

void Connection::set_timer(Duration interval) {
  const timespec time{static_cast<time_t>(interval / 1s), static_cast<long>((interval % 1s).count())};
  const itimerspec repeated{time, time};
  ::timerfd_settime(timer_.get(), 0, &repeated, nullptr);
  has_timer_ = interval != Duration::zero();
}

bool Connection::timer_has_expired() {
  std::uint64_t expirations = 0;
  return has_timer_ && ::read(timer_.get(), &expirations, sizeof expirations) > 0;
}

// ---- Reading

/// Reads once without waiting. Returns whether anything has arrived.
bool Connection::receive() {
  if (is_lost_) return false;
  if (buffer_.size() - buffered_ < least_buffer / 2) buffer_.resize(std::max(least_buffer, buffer_.size() * 2));
  const auto room = buffer_.size() - buffered_;
  const auto count = ::recv(socket_.get(), &buffer_[buffered_], room, MSG_DONTWAIT);
  if (count < 0 && (errno == EAGAIN || errno == EINTR)) return false;
  if (count <= 0) {
    lose();
    return false;
  }
  buffered_ += static_cast<std::size_t>(count);
  if (static_cast<std::size_t>(count) == room && buffer_.size() < busy_buffer) buffer_.resize(buffer_.size() * 2);
  take_frames();
  return true;
}

/// Reads outside dispatch(). If the descriptor was readable, it stays so until the next dispatch.
void Connection::read_ahead() {
  const auto before = events_;
  for (int reads = 0; reads < most_reads_ahead && receive() && !is_full();) ++reads;
  if (events_ != before) wake_dispatch();
}

void Connection::take_frames() {
  auto rest = BytesView(buffer_).first(buffered_);
  while (rest.size() >= header_size && !is_lost_) {
    Reader header(rest);
    const std::size_t length = header.u32();
    const auto type = static_cast<Type>(header.u16());
    if (length > io::max_frame) lose();
    if (rest.size() - header_size < length) break;
    // A program that has missed one event no longer agrees with its group, so it must not continue.
    if (!take_frame(type, rest.subspan(header_size, length))) lose();
    rest = rest.subspan(header_size + length);
  }
  if (rest.size() != buffered_) std::ranges::copy(rest, buffer_.begin());
  buffered_ = rest.size();
}

bool Connection::take_frame(Type type, BytesView payload) {
  if (type == Type::flushed) {
    const auto rejection = std::exchange(rejection_, std::nullopt);
    give_answer(rejection ? tl::unexpected(*rejection) : CsResult<std::string>());
    return true;
  }
  if (type == Type::answer) {
    auto answer = ipc::decode_answer(payload);
    if (answer) give_answer(std::move(answer->text).map_error(error_code));
    return answer.has_value();
  }
  if (type == Type::rejected) {
    const auto rejected = ipc::decode_rejected(payload);
    if (rejected) rejection_ = error_code(rejected->error);
    return rejected && rejected->tag == 0;  // The multicast call has already returned success.
  }
  ++events_;
  if (type == Type::goodbye) {
    was_turned_away_ = !welcome_;
    return false;
  }
  if (type == Type::welcome)
    return ipc::decode_welcome(payload).map([&](auto&& welcome) { on_welcome(welcome_.emplace(welcome)); }).has_value();
  if (type == Type::configuration)
    return ipc::decode_configuration(payload).map([&](const auto& value) { on_configuration(value); }).has_value();
  if (type == Type::quorum)
    return ipc::decode_quorum_view(payload).map([&](const auto& view) { on_quorum(view); }).has_value();
  return on_event(type, payload);
}

void Connection::give_answer(CsResult<std::string> answer) {
  answer_ = std::move(answer);
  ::eventfd_write(answered_.get(), 1);
}

CsResult<Connection::Lock> Connection::current_state() {
  auto state = lock_state();
  if (!is_full()) read_ahead();
  if (is_lost_) return tl::unexpected(CS_ERR_LIBRARY);
  return state;
}

CsResult<ipc::Welcome> Connection::welcome() {
  const auto state = current_state();
  if (!state || !welcome_) return tl::unexpected(CS_ERR_LIBRARY);
  return *welcome_;
}

// ---- Requests

// The daemon stops reading from a client that has many unread events. DLM retries a refused message without
// dispatching, so a sender must read ahead whenever the socket is full.
cs_error_t Connection::send(Type type, BytesView payload, bool may_refuse) {
  Writer header;
  header.u32(static_cast<std::uint32_t>(payload.size()));
  header.u16(static_cast<std::uint16_t>(type));
  std::array<BytesView, 2> parts{header.view(), payload};
  while (!parts[0].empty() || !parts[1].empty()) {
    std::array<iovec, 2> vectors{};
    for (std::size_t i = 0; i < parts.size(); ++i)
      vectors[i] = {const_cast<std::uint8_t*>(parts[i].data()), parts[i].size()};
    msghdr message{};
    message.msg_iov = vectors.data();
    message.msg_iovlen = vectors.size();
    const auto count = ::sendmsg(socket_.get(), &message, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0 && errno != EAGAIN) return CS_ERR_LIBRARY;
    auto sent = static_cast<std::size_t>(std::max<ssize_t>(count, 0));
    for (auto& part : parts) {
      const auto taken = std::min(sent, part.size());
      part = part.subspan(taken);
      sent -= taken;
    }
    may_refuse = may_refuse && count < 0;
    if (count >= 0) continue;
    {
      const auto state = lock_state();
      if (!may_refuse || !is_full()) read_ahead();
      if (is_lost_) return CS_ERR_LIBRARY;
    }
    if (may_refuse) return CS_ERR_TRY_AGAIN;
    wait_for(std::array{pollfd{socket_.get(), POLLIN | POLLOUT, 0}});
  }
  return CS_OK;
}

// There is no time limit. The daemon may only be paused, and dlm_controld exits after an error.
CsResult<std::string> Connection::ask(Type type, std::string_view text) {
  if (const auto error = send(type, ipc::encode(ipc::NumberedRequest{0, std::string(text)})); error != CS_OK)
    return tl::unexpected(error);
  for (auto state = lock_state();; state.lock()) {
    if (!answer_) read_ahead();
    if (auto answer = std::exchange(answer_, std::nullopt)) {
      reset_counter(answered_);
      return std::move(*answer);
    }
    if (is_lost_) return tl::unexpected(CS_ERR_LIBRARY);
    state.unlock();
    wait_for(std::array{pollfd{socket_.get(), POLLIN, 0}, pollfd{answered_.get(), POLLIN, 0}});
  }
}

cs_error_t Connection::send_confirmed(Type type, BytesView payload) {
  if (const auto error = send(type, payload); error != CS_OK) return error;
  const auto answer = ask(Type::flush, {});
  return answer ? CS_OK : answer.error();
}

CsResult<std::string> Connection::report(std::string_view name) {
  const auto requests = lock_requests();
  return ask(Type::report, name);
}

CsResult<ipc::LibraryReport> Connection::library_report() {
  return report(ipc::library_report).and_then([](const std::string& answer) {
    return ipc::decode_library_report(as_bytes(answer)).map_error([](const Error&) { return CS_ERR_LIBRARY; });
  });
}

cs_error_t Connection::control(std::string_view command) {
  const auto requests = lock_requests();
  const auto answer = ask(Type::control, command);
  return answer ? CS_OK : answer.error();
}

// ---- Dispatching

int Connection::descriptor() {
  is_polled_ = true;
  return epoll_.get();
}

/// Runs one callback. Returns CS_ERR_TRY_AGAIN if there is none.
cs_error_t Connection::dispatch_one(bool waits) {
  for (;;) {
    bool was_woken = timer_has_expired();
    if (was_woken) on_timer();
    auto state = lock_state();
    while (!has_callback() && receive()) was_woken = true;
    if (is_closed_) return CS_ERR_BAD_HANDLE;
    if (has_callback()) {
      run_callback(state);
      return CS_OK;
    }
    if (is_lost_) return CS_ERR_LIBRARY;
    was_woken = was_woken || is_pending_;
    settle_descriptor();
    // Some events give no callback. A program that has polled the descriptor for them does not expect to block here.
    if (!waits || (was_woken && is_polled_)) return CS_ERR_TRY_AGAIN;
    state.unlock();
    wait_for(std::array{pollfd{epoll_.get(), POLLIN, 0}});
  }
}

cs_error_t Connection::dispatch(unsigned mode) {
  const bool is_single = mode == CS_DISPATCH_ONE || mode == CS_DISPATCH_ONE_NONBLOCKING;
  if (!is_single && mode != CS_DISPATCH_ALL && mode != CS_DISPATCH_BLOCKING) return CS_ERR_INVALID_PARAM;
  for (;;) {
    const auto result = dispatch_one(mode == CS_DISPATCH_ONE || mode == CS_DISPATCH_BLOCKING);
    if (result == CS_ERR_BAD_HANDLE) return CS_OK;  // A callback or another thread has finalized the handle.
    if (result == CS_ERR_LIBRARY || mode == CS_DISPATCH_ONE_NONBLOCKING) return result;
    if (is_single || (mode == CS_DISPATCH_ALL && result == CS_ERR_TRY_AGAIN)) return CS_OK;
  }
}

void Connection::settle_descriptor() {
  if (has_callback())
    wake_dispatch();
  else if (std::exchange(is_pending_, false))
    reset_counter(pending_);
}

void Connection::unlock_for_callback(Lock& state) {
  settle_descriptor();
  state.unlock();
}

}  // namespace relevo::corosync

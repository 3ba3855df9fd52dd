// Under systemd, a connection to `witness.sock` starts the process in its own sandbox. Otherwise the client starts it.
#include "common/witness/client/store_client.hpp"

#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <utility>

#include "common/io/installation.hpp"
#include "common/io/program.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/witness_store.hpp"

namespace relevo::witness {
namespace {

constexpr Duration answer_timeout = 8s;
constexpr int socket_type = SOCK_SEQPACKET | SOCK_CLOEXEC;

Status start_process(const io::Root& root, int socket) {
  io::Program program{.path = io::installation().daemons + "/relevo-witness"};
  if (!root.prefix.empty()) program.arguments = {"--root", root.prefix};
  return io::start_detached(program, {.descriptors = {socket, io::null_device, io::null_device},
                                      .close_other_descriptors = true,
                                      .signals = io::SignalState::reset});
}

}  // namespace

StoreClient::StoreClient(io::Loop& loop, io::Root root, std::function<void(const Answer&)> on_answer)
    : loop_(loop),
      root_(std::move(root)),
      on_answer_(std::move(on_answer)),
      retry_(loop),
      starter_(loop.context(), io::Worker::AtEnd::leave) {}

void StoreClient::send(const Store& store, const Request& request) {
  if (known_.location != store.config.location || known_.id != store.config.id) {
    known_ = {store.config.location, store.config.id};
    last_for_other_store_ = last_number_;
  }
  Job job{store, request, known_.learned};
  const auto number = job.request.id = ++last_number_;
  auto& pending = pending_.emplace(number, Pending{request.id, encode(job), io::Timer(loop_)}).first->second;
  pending.timer.after(answer_timeout, [this, number, sent = loop_.now(), location = store.config.location] {
    const auto why = msg::witness_store::no_answer(location);
    // Only the end of the process frees the threads that wait for a hung mount.
    if (last_answer_ < sent) return disconnect(why);
    finish(number, {.error = why});
  });
  if (!socket_) connect();
  flush();
}

void StoreClient::connect() {
  io::Fd socket(::socket(AF_UNIX, socket_type | SOCK_NONBLOCK, 0));
  const auto address = io::unix_path(socket_path());
  has_own_process_ = !address || ::connect(socket.get(), address->get(), sizeof address->address) != 0;
  if (has_own_process_) {
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, socket_type, 0, ends.data()) != 0)
      return disconnect(msg::witness_store::process_failed(io::errno_text(errno)));
    socket.reset(ends[0]);
    const auto started = std::make_shared<std::pair<io::Fd, Status>>(io::Fd(ends[1]), Status{});
    starter_.add([started, root = root_] { started->second = start_process(root, started->first.get()); },
                 [this, started] {
                   started->first.reset();
                   if (!started->second) disconnect(msg::witness_store::process_failed(started->second.error().reason));
                 });
  }
  const int buffer = longest_packet;  // a bundle of CA certificates exceeds the default
  ::setsockopt(socket.get(), SOL_SOCKET, SO_SNDBUF, &buffer, sizeof buffer);
  socket_ = std::make_unique<io::Readable>(loop_, std::move(socket));
  socket_->wait([this] { receive(); });
}

void StoreClient::flush() {
  for (auto& [number, pending] : pending_) {
    auto& packet = pending.unsent;
    if (packet.empty()) continue;
    if (packet.size() > longest_packet) return disconnect(msg::witness_store::files_too_large(longest_packet));
    if (::send(socket_->fd(), packet.data(), packet.size(), MSG_DONTWAIT | MSG_NOSIGNAL) < 0) {
      if (errno != EAGAIN) return disconnect(msg::witness_store::process_failed(io::errno_text(errno)));
      return retry_.after(5ms, [this] { flush(); });
    }
    packet.clear();
  }
}

void StoreClient::receive() {
  Bytes packet(4 * longest_object);
  const auto size = ::recv(socket_->fd(), packet.data(), packet.size(), MSG_DONTWAIT);
  if (size == 0 || (size < 0 && errno != EAGAIN)) return disconnect(msg::witness_store::process_ended());
  socket_->wait([this] { receive(); });
  packet.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
  if (const auto result = decode_result(packet)) {
    const auto& answer = result->answer;
    learn(*result);
    last_answer_ = loop_.now();
    // That process shares the client's sandbox, which may be the cause.
    if (has_own_process_ && answer.kind == Answer::Kind::failed && ::access(socket_path().c_str(), F_OK) == 0)
      disconnect(answer.error);
    finish(answer.id, answer);
  }
}

void StoreClient::learn(const JobResult& result) {
  if (result.answer.id <= last_for_other_store_) return;
  auto& learned = known_.learned;
  if (!result.learned.addresses.empty()) learned.addresses = result.learned.addresses;
  learned.names_missing_objects = learned.names_missing_objects || result.learned.names_missing_objects;
}

void StoreClient::disconnect(const UserMessage& why) {
  socket_.reset();
  for (auto& [number, pending] : pending_) {
    pending.unsent.clear();
    pending.timer.after({}, [this, failed = number, why] { finish(failed, {.error = why}); });
  }
}

void StoreClient::finish(std::uint64_t number, Answer answer) {
  const auto pending = pending_.extract(number);
  if (!pending) return;
  answer.id = pending.mapped().id;
  on_answer_(answer);
}

}  // namespace relevo::witness

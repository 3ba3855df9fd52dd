// The mutex is never held during a send that can block.
#include "common/log/structured/journal_sender.hpp"

#include <sys/socket.h>
#include <sys/un.h>
#include <syslog.h>

#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <system_error>
#include <thread>

#include "common/io/fd.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::log {

struct JournalSender::State {
  io::Fd socket{::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0)};
  sockaddr_un address{};
  std::mutex mutex;
  std::condition_variable drained;
  std::deque<std::string> waiting;
  std::size_t waiting_bytes = 0, dropped = 0;
  bool has_thread = false;

  /// The socket is not connected, so it also reaches a journal that has been restarted.
  [[nodiscard]] bool transmit(const std::string& datagram, int flags) const {
    while (::sendto(socket.get(), datagram.data(), datagram.size(), flags | MSG_NOSIGNAL,
                    reinterpret_cast<const sockaddr*>(&address), sizeof address) < 0)
      if (errno != EINTR) return false;
    return true;
  }

  void drain(const std::string& program) {
    std::unique_lock lock(mutex);
    while (!waiting.empty() || dropped != 0) {
      const bool is_record = !waiting.empty();
      std::string datagram;
      if (is_record) {
        datagram = std::move(waiting.front());
        waiting.pop_front();
        waiting_bytes -= datagram.size();
      } else {
        const auto text = msg::io::log_lines_dropped_by_receiver(std::exchange(dropped, 0)).text();
        datagram = to_journal_datagram({program, LOG_WARNING, text, {}});
      }
      lock.unlock();
      const bool is_sent = transmit(datagram, 0);
      lock.lock();
      if (is_record && !is_sent) ++dropped;
    }
    has_thread = false;
    drained.notify_all();
  }
};

JournalSender::JournalSender(const std::string& socket_path) : state_(std::make_shared<State>()) {
  state_->address.sun_family = AF_UNIX;
  if (socket_path.size() < sizeof state_->address.sun_path)
    socket_path.copy(state_->address.sun_path, socket_path.size());
  else
    state_->socket.reset();
}

bool JournalSender::send(const Record& record) {
  auto datagram = to_journal_datagram(record);
  const std::lock_guard lock(state_->mutex);
  if (!state_->has_thread) {
    if (state_->transmit(datagram, MSG_DONTWAIT)) return true;
    if (errno != EAGAIN) return false;
    try {
      std::thread([state = state_, program = record.program] { state->drain(program); }).detach();
    } catch (const std::system_error&) {
      return false;
    }
    state_->has_thread = true;
  }
  if (state_->waiting_bytes + datagram.size() > max_waiting_bytes) {
    ++state_->dropped;
  } else {
    state_->waiting_bytes += datagram.size();
    state_->waiting.push_back(std::move(datagram));
  }
  return true;
}

bool JournalSender::flush(Duration limit) {
  std::unique_lock lock(state_->mutex);
  return state_->drained.wait_for(lock, limit, [this] { return !state_->has_thread; });
}

}  // namespace relevo::log

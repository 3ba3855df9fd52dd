// The connection to the membership daemon that is behind one handle of a library.
//
// The libraries start no thread. The socket is read by whichever thread dispatches, sends or waits for an answer.
#pragma once

#include <corosync/corotypes.h>
#include <sys/types.h>

#include <atomic>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "common/io/fd.hpp"
#include "common/ipc/library_report.hpp"
#include "common/ipc/membership.hpp"

namespace relevo::corosync {

/// A value, or the error that the C function returns.
template <class T>
using CsResult = tl::expected<T, cs_error_t>;

/// Every public function may be called from any thread, and from a callback.
class Connection {
 public:
  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  virtual ~Connection() = default;

  /// Connects, and reads the current state. It must be the first call. A lost connection is never reopened.
  [[nodiscard]] cs_error_t open();
  /// Waits until the daemon has taken all requests, and disconnects. A dispatch in another thread returns.
  void close();
  /// Returns whether either side has closed the socket. It takes no lock, and reads no event.
  [[nodiscard]] bool is_disconnected() const;

  /// Returns a descriptor that is readable while a callback is pending, and after the connection is lost.
  [[nodiscard]] int descriptor();
  /// `mode` should be a value of cs_dispatch_flags_t.
  [[nodiscard]] cs_error_t dispatch(unsigned mode);

  [[nodiscard]] CsResult<std::string> report(std::string_view name);
  [[nodiscard]] CsResult<ipc::LibraryReport> library_report();
  [[nodiscard]] cs_error_t control(std::string_view command);
  [[nodiscard]] CsResult<ipc::Welcome> welcome();

  /// The handle, for callbacks.
  std::atomic<std::uint64_t> handle = 0;
  /// The caller's pointer.
  std::atomic<const void*> context = nullptr;

 protected:
  using Lock = std::unique_lock<std::mutex>;

  // These functions are called with the state locked.
  virtual void on_welcome(const ipc::Welcome& /*welcome*/) {}
  virtual void on_configuration(const Configuration& /*configuration*/) {}
  virtual void on_quorum(const QuorumView& /*view*/) {}
  /// Takes any other event. Returns false if it is malformed.
  virtual bool on_event(ipc::MembershipFrame /*type*/, BytesView /*payload*/) { return true; }
  [[nodiscard]] virtual bool has_callback() const { return false; }
  /// Takes the next callback, calls unlock_for_callback(), and runs the callback.
  virtual void run_callback(Lock& /*state*/) {}
  /// Returns whether so many callbacks wait that the connection must not read ahead while it sends.
  [[nodiscard]] virtual bool is_full() const { return false; }
  /// Called without a lock after the timer has expired.
  virtual void on_timer() {}

  /// Locks the state, after reading what has arrived. The error is that of a lost connection.
  [[nodiscard]] CsResult<Lock> current_state();
  [[nodiscard]] Lock lock_state() { return Lock(state_mutex_); }
  /// Makes the descriptor readable. The state must be locked.
  void wake_dispatch();
  void unlock_for_callback(Lock& state);
  /// Starts the timer, or stops it if `interval` is zero.
  void set_timer(Duration interval);

  /// Serializes requests. The functions below need this lock, and it is taken before that of the state.
  [[nodiscard]] Lock lock_requests() { return Lock(request_mutex_); }
  /// With `may_refuse`, a full socket gives CS_ERR_TRY_AGAIN. A frame is never left half written.
  [[nodiscard]] cs_error_t send(ipc::MembershipFrame type, BytesView payload, bool may_refuse = false);
  /// Sends a request and waits until the daemon has accepted or rejected it.
  [[nodiscard]] cs_error_t send_confirmed(ipc::MembershipFrame type, BytesView payload);

 private:
  [[nodiscard]] CsResult<std::string> ask(ipc::MembershipFrame type, std::string_view text);
  [[nodiscard]] cs_error_t connect();
  [[nodiscard]] cs_error_t dispatch_one(bool waits);
  [[nodiscard]] bool timer_has_expired();
  void settle_descriptor();
  bool receive();
  void read_ahead();
  void take_frames();
  [[nodiscard]] bool take_frame(ipc::MembershipFrame type, BytesView payload);
  void give_answer(CsResult<std::string> answer);
  void lose();

  io::Fd socket_;
  io::Fd pending_;   ///< an eventfd that is readable while dispatch() has work outside the socket
  io::Fd answered_;  ///< an eventfd that wakes the thread in ask() if another thread has read its answer
  io::Fd timer_;
  io::Fd epoll_;  ///< the caller's descriptor: all of the above except `answered_`
  pid_t owner_ = 0;
  std::atomic<bool> is_polled_ = false, is_closed_ = false, has_timer_ = false;
  std::mutex request_mutex_;

  std::mutex state_mutex_;  ///< guards the members below, and those of the derived class
  Bytes buffer_;
  std::size_t buffered_ = 0;
  std::optional<ipc::Welcome> welcome_;
  std::optional<CsResult<std::string>> answer_;
  std::optional<cs_error_t> rejection_;
  std::uint64_t events_ = 0;  ///< counts the frames that were not answers
  bool is_pending_ = false, is_lost_ = false, was_turned_away_ = false;
};

}  // namespace relevo::corosync

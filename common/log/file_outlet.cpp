// The thread behind a log file; see file_outlet.hpp.
#include "common/log/file_outlet.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <condition_variable>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

#include "common/message/codes/io.hpp"

namespace relevo::log {
namespace {

/// Errors: it cannot be opened, and why.
Result<int> open_to_append(const std::string& path) {
  std::error_code ignored;  // opening tells what is wrong
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
  const int fd = ::open(path.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0666);
  if (fd < 0) return fail(msg::io::log_file_failed(path, std::strerror(errno)));
  return fd;
}

bool write_all(int fd, std::string_view text) {
  while (!text.empty()) {
    const auto n = ::write(fd, text.data(), text.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return false;
    text.remove_prefix(static_cast<std::size_t>(n));
  }
  return true;
}

}  // namespace

struct FileOutlet::State {
  std::mutex mutex;
  std::condition_variable news;  ///< for both sides
  std::optional<Status> opened;
  std::function<void(const Error&)> on_late_failure;
  std::string waiting;       ///< whole lines
  std::uint64_t dropped = 0;  ///< lines, since the last that found room
  bool is_writing = false, is_over = false;
  bool has_given_up = false;  ///< the file cannot be opened, and `on_late_failure` has returned

  void run(const Result<int>& fd) {
    std::unique_lock lock(mutex);
    opened = fd ? Status{} : Status(pass(fd.error()));
    news.notify_all();
    if (!fd) return give_up(fd.error(), lock);
    while (true) {
      news.wait(lock, [&] { return is_over || !waiting.empty(); });
      if (waiting.empty()) break;
      write_out(*fd, lock);
    }
    ::close(*fd);
  }

  void give_up(const Error& error, std::unique_lock<std::mutex>& lock) {
    const auto report = std::move(on_late_failure);
    lock.unlock();  // the report is a log line, which also comes to this outlet
    if (report) report(error);
    lock.lock();
    has_given_up = true;
    news.notify_all();
  }

  void write_out(int fd, std::unique_lock<std::mutex>& lock) {
    auto text = std::exchange(waiting, {});
    const auto lost = std::exchange(dropped, 0);
    const auto lines = static_cast<std::uint64_t>(std::count(text.begin(), text.end(), '\n'));
    is_writing = true;
    lock.unlock();
    if (lost != 0) text += msg::io::log_lines_dropped_by_disk(lost).text() + "\n";
    const bool written = write_all(fd, text);
    lock.lock();
    is_writing = false;
    if (!written) dropped += lost + lines;
    news.notify_all();
  }
};

FileOutlet::FileOutlet(const std::string& path) : FileOutlet([path] { return open_to_append(path); }) {}

FileOutlet::FileOutlet(int descriptor) : FileOutlet([descriptor] { return Result<int>(descriptor); }) {}

FileOutlet::FileOutlet(std::function<Result<int>()> open) : state_(std::make_shared<State>()) {
  // Signals belong to the loop's thread.
  sigset_t all, old;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &old);
  std::thread([state = state_, open = std::move(open)] { state->run(open()); }).detach();
  pthread_sigmask(SIG_SETMASK, &old, nullptr);
}

Status FileOutlet::wait_until_open(Duration limit, std::function<void(const Error&)> on_late_failure) {
  std::unique_lock lock(state_->mutex);
  if (state_->news.wait_for(lock, limit, [&] { return state_->opened.has_value(); })) return *state_->opened;
  state_->on_late_failure = std::move(on_late_failure);
  return {};
}

FileOutlet::~FileOutlet() {
  const std::lock_guard lock(state_->mutex);
  state_->is_over = true;
  state_->news.notify_all();
}

void FileOutlet::write(std::string_view line) {
  const std::lock_guard lock(state_->mutex);
  if (state_->has_given_up) return;
  if (state_->waiting.size() + line.size() > max_waiting) {
    ++state_->dropped;
    return;
  }
  state_->waiting += line;
  state_->news.notify_all();
}

bool FileOutlet::settle(Duration limit) {
  std::unique_lock lock(state_->mutex);
  const auto is_written = [&] { return state_->opened && *state_->opened && state_->waiting.empty() && !state_->is_writing; };
  state_->news.wait_for(lock, limit, [&] { return state_->has_given_up || is_written(); });
  return is_written();
}

}  // namespace relevo::log

// The outputs of the log, and the black box.
#include "common/log/log.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <memory>
#include <mutex>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/log/background.hpp"
#include "common/log/escape_line.hpp"
#include "common/log/fields.hpp"
#include "common/log/file_outlet.hpp"
#include "common/log/outlet.hpp"
#include "common/log/structured/journal_sender.hpp"

namespace relevo::log {
namespace {

constexpr std::size_t black_box_size = 512;
constexpr std::size_t black_box_text = 2048;  // a longer note is cut in there

struct Entry {
  std::chrono::system_clock::time_point when{};
  Level level = Level::info;
  std::string text;
};

int severity_of(Level level) {
  switch (level) {
    case Level::trace:
    case Level::debug:
      return LOG_DEBUG;
    case Level::info:
      return LOG_INFO;
    case Level::notice:
      return LOG_NOTICE;
    case Level::warning:
      return LOG_WARNING;
    case Level::error:
      return LOG_ERR;
  }
  return LOG_INFO;
}

/// How long the end of the process waits for the log file.
constexpr Duration last_words = std::chrono::seconds(1);
/// How long init() waits for the log file to open. A disk that hangs must not block the daemon.
constexpr Duration open_wait = std::chrono::milliseconds(20);

/// The one state of the process's log. The helper thread of the loop may write too, hence the mutex.
struct State {
  std::mutex mutex;
  std::optional<std::string> name;  ///< set by init()
  std::optional<StderrOutlet> terminal;
  std::optional<SyslogOutlet> syslog;
  std::shared_ptr<FileOutlet> file;
  std::shared_ptr<FileOutlet> stderr_file;  ///< if set, it gets the lines of `terminal`
  bool to_journal = false, is_json = false;
  StderrOutlet journal_stream;           ///< for entries without fields
  std::optional<JournalSender> journal;  ///< for entries with fields; opened by the first one
  Level level = Level::notice;
  std::array<Entry, black_box_size> ring;
  std::size_t next = 0;
};

/// Flushes the outputs when the process exits. It does not destroy the state, because a log file's thread may still report a failure.
struct FlushAtExit {
  ~FlushAtExit() {
    if (s.stderr_file) s.stderr_file->settle(last_words);
    if (s.file) s.file->settle(last_words);
    if (s.journal) s.journal->flush(std::chrono::milliseconds(100));
  }
  State& s;
};

State& state() {
  static State& s = *new State;
  static const FlushAtExit flush{s};
  return s;
}

std::string time_text(std::chrono::system_clock::time_point when) {
  const auto seconds = std::chrono::system_clock::to_time_t(when);
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(when.time_since_epoch()).count() % 1000;
  tm parts{};
  localtime_r(&seconds, &parts);
  char text[32];
  const auto n = strftime(text, sizeof text, "%Y-%m-%d %H:%M:%S", &parts);
  return fmt::format("{}.{:03}", std::string_view(text, n), ms);
}

/// Returns the time in the format of RFC 3339, in UTC.
std::string utc_time_text(std::chrono::system_clock::time_point when) {
  const auto seconds = std::chrono::system_clock::to_time_t(when);
  tm parts{};
  gmtime_r(&seconds, &parts);
  return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", parts.tm_year + 1900, parts.tm_mon + 1, parts.tm_mday,
                     parts.tm_hour, parts.tm_min, parts.tm_sec, to_ms(when.time_since_epoch()) % 1000);
}

void write_to_journal(State& s, const Record& record) {
  if (!record.fields.empty()) {
    if (!s.journal) s.journal.emplace(journal_socket_path);
    if (s.journal->send(record)) return;
  }
  s.journal_stream.write(journal_line(record.priority, record.message));
}

std::string json_line_of(Record record, std::chrono::system_clock::time_point when) {
  record.fields.emplace_back("TIMESTAMP", utc_time_text(when));
  record.fields.emplace_back("SYSLOG_PID", std::to_string(::getpid()));
  return to_json_line(record, max_line - 1);
}

void on_assert(const std::string&) {
  finish();
  const auto text = "recent log messages, oldest first:\n" + black_box();
  std::string_view left = text;
  while (!left.empty()) {
    const auto n = ::write(STDERR_FILENO, left.data(), left.size());
    if (n <= 0) return;
    left.remove_prefix(static_cast<std::size_t>(n));
  }
}

}  // namespace

Status init(const LogConfig& config) {
  // The journal takes both, so one of them would be a second copy.
  const bool journal = config.to_stderr && is_journal(STDERR_FILENO, std::getenv("JOURNAL_STREAM"));
  const auto file = config.logfile.empty() ? nullptr : std::make_shared<FileOutlet>(config.logfile);
  auto& s = state();
  {
    const std::lock_guard lock(s.mutex);
    s.name = config.name;
    s.terminal.reset();
    s.syslog.reset();
    if (config.to_stderr && !journal) s.terminal.emplace();
    if (config.to_syslog && !journal) s.syslog.emplace(config.name);
    s.to_journal = journal;
    s.file = file;
    s.level = config.level;
  }
  set_assert_hook(on_assert);
  if (!file) return {};
  return file->wait_until_open(open_wait, [](const Error& error) { write(Level::warning, error.reason); });
}

void write_stderr_in_background() {
  // poll() always reports a regular file as writable, so StderrOutlet would block on a frozen file system.
  struct stat info{};
  if (::fstat(STDERR_FILENO, &info) != 0 || !S_ISREG(info.st_mode)) return;
  const int descriptor = ::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
  auto& s = state();
  const std::lock_guard lock(s.mutex);
  if (descriptor >= 0) s.stderr_file = std::make_shared<FileOutlet>(descriptor);
}

void finish() { flush(last_words); }

void flush(Duration limit) {
  auto& s = state();
  std::unique_lock lock(s.mutex, std::try_to_lock);  // an assert may come from inside write()
  if (!lock) return;
  const std::array files{s.stderr_file, s.file};
  lock.unlock();
  const auto end = std::chrono::steady_clock::now() + limit;
  for (const auto& file : files)
    if (file) file->settle(end - std::chrono::steady_clock::now());
}

void use_json_format(bool is_json) {
  auto& s = state();
  const std::lock_guard lock(s.mutex);
  s.is_json = is_json;
}

void write(Level level, const UserMessage& message) { write(level, message, {}); }

void write(Level level, const UserMessage& message, const Fields& fields) {
  const auto text = escape_log_line(message.text());
  auto& s = state();
  const std::lock_guard lock(s.mutex);
  auto& entry = s.ring[s.next++ % black_box_size];
  entry.when = std::chrono::system_clock::now();
  entry.level = level;
  entry.text = text.substr(0, black_box_text);
  if (level < s.level) return;
  if (s.name) {
    const Record record{*s.name, severity_of(level), fmt::format("{}: {}", to_string(level), text), fields};
    if (s.to_journal) write_to_journal(s, record);
    const auto payload = s.is_json ? json_line_of(record, entry.when) : record.message;
    const auto line = s.is_json ? payload + "\n"
                                : fmt::format("{} {}[{}] {}\n", time_text(entry.when), *s.name, ::getpid(), payload);
    if (s.terminal) s.stderr_file ? s.stderr_file->write(line) : s.terminal->write(line);
    if (s.syslog) s.syslog->write(record.priority, payload);
    if (s.file) s.file->write(line);
  } else {
    const auto line = fmt::format("{}: {}", to_string(level), text);
    if (is_journal(STDERR_FILENO, std::getenv("JOURNAL_STREAM")))
      fmt::print(stderr, "{}", journal_line(severity_of(level), line));
    else
      fmt::print(stderr, "{}\n", line);
  }
}

void write(const Note& note) { write(note.level, note.message); }

void write(const Notes& notes) {
  for (const auto& n : notes) write(n);
}

std::string black_box() {
  auto& s = state();
  // An assert may come from inside write(): better a torn line than a deadlock on the way down.
  const std::unique_lock lock(s.mutex, std::try_to_lock);
  std::string out;
  const std::size_t first = s.next > black_box_size ? s.next - black_box_size : 0;
  for (std::size_t i = first; i < s.next; ++i) {
    const auto& entry = s.ring[i % black_box_size];
    out += fmt::format("{} {}: {}\n", time_text(entry.when), to_string(entry.level), entry.text);
  }
  return out;
}

std::string_view to_string(Level level) {
  switch (level) {
    case Level::trace: return "trace";
    case Level::debug: return "debug";
    case Level::info: return "info";
    case Level::notice: return "notice";
    case Level::warning: return "warning";
    case Level::error: return "error";
  }
  return "?";
}

std::optional<Level> parse_level(std::string_view name) {
  const auto word = to_lower(name);
  if (word == "trace") return Level::trace;
  if (word == "debug") return Level::debug;
  if (word == "info") return Level::info;
  if (word == "notice") return Level::notice;
  if (word == "warning" || word == "warn") return Level::warning;
  if (word == "error" || word == "err" || word == "crit" || word == "alert" || word == "emerg") return Level::error;
  return std::nullopt;
}

std::optional<std::uint64_t> RateLimit::pass(const std::string& key, Instant now) {
  const auto found = entries_.find(key);
  if (found != entries_.end() && now - found->second.last < every_) {
    ++found->second.held;
    return std::nullopt;
  }
  if (found == entries_.end() && entries_.size() >= 256) {
    entries_.erase(std::min_element(entries_.begin(), entries_.end(),
                                    [](const auto& a, const auto& b) { return a.second.last < b.second.last; }));
  }
  auto& entry = entries_[key];
  entry.last = now;
  return std::exchange(entry.held, 0);
}

}  // namespace relevo::log

// The log: levels, the file, the black box and the rate limit.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <catch2/catch.hpp>
#include <cstdlib>

#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;

namespace {

constexpr std::string_view hanging_directory = "/proc/hanging-disk";
std::atomic<bool> disk_hangs = false;

/// Waits up to a minute for `text` to appear in the black box.
bool is_logged_soon(const std::string& text) {
  const auto deadline = std::chrono::steady_clock::now() + 60s;
  while (log::black_box().find(text) == std::string::npos) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    ::usleep(1000);
  }
  return true;
}

}  // namespace

/// Replaces mkdir() of the C library, because no ordinary file hangs first and fails later. Other paths work as usual.
extern "C" int mkdir(const char* path, mode_t mode) noexcept {
  while (path == hanging_directory && disk_hangs) ::usleep(1000);
  return ::mkdirat(AT_FDCWD, path, mode);
}

TEST_CASE("log: the file gets what the level asks for, the black box gets all", "[log]") {
  const Scratch dir;
  log::LogConfig config;
  config.name = "tester";
  config.to_stderr = false;
  config.logfile = dir / "log";
  config.level = Level::notice;
  REQUIRE(log::init(config));
  log::write(Level::notice, verbatim("seen 3 times"));
  log::write(Level::info, verbatim("too quiet"));
  log::write(Notes{{Level::error, verbatim("braces {} and percent %s stay")}});
  log::finish();
  const auto text = io::read_file(dir / "log").value();
  CHECK(text.find("tester[") != std::string::npos);
  CHECK(text.find("notice: seen 3 times\n") != std::string::npos);
  CHECK(text.find("error: braces {} and percent %s stay\n") != std::string::npos);
  CHECK(text.find("too quiet") == std::string::npos);
  CHECK(log::black_box().find("info: too quiet\n") != std::string::npos);
}

TEST_CASE("log: the journal gets each line once, with its priority", "[log]") {
  int ends[2];
  REQUIRE(::pipe(ends) == 0);
  struct stat info{};
  REQUIRE(::fstat(ends[1], &info) == 0);
  const int stderr_before = ::dup(STDERR_FILENO);
  ::dup2(ends[1], STDERR_FILENO);
  ::setenv("JOURNAL_STREAM", fmt::format("{}:{}", info.st_dev, info.st_ino).c_str(), 1);
  log::LogConfig config;
  config.to_syslog = true;
  REQUIRE(log::init(config));
  log::write(Level::warning, verbatim("a link is down"));
  log::write(Level::notice, verbatim("two\nlines"));
  ::setenv("JOURNAL_STREAM", "1:1", 1);  // of somebody else
  REQUIRE(log::init(config));
  log::write(Level::error, verbatim("plain"));
  ::dup2(stderr_before, STDERR_FILENO);
  ::close(stderr_before);
  ::unsetenv("JOURNAL_STREAM");
  char text[4096];
  const auto size = ::read(ends[0], text, sizeof text);
  ::close(ends[0]);
  ::close(ends[1]);
  REQUIRE(size > 0);
  const std::string_view said(text, static_cast<std::size_t>(size));
  CHECK(said.starts_with("<4>warning: a link is down\n<5>notice: two lines\n"));
  CHECK(said.find("<3>") == std::string_view::npos);
  CHECK(said.ends_with("error: plain\n"));
}

TEST_CASE("log: the black box keeps the last 512 notes, oldest first", "[log]") {
  log::LogConfig config;
  config.to_stderr = false;
  REQUIRE(log::init(config));
  for (int i = 0; i < 600; ++i) log::write(debug_note(Level::trace, "note-{}-", i));
  const auto box = log::black_box();
  CHECK(std::count(box.begin(), box.end(), '\n') == 512);
  CHECK(box.find("note-87-") == std::string::npos);
  CHECK(box.find("note-88-") < box.find("note-89-"));
  CHECK(box.find("note-599-") != std::string::npos);
}

TEST_CASE("log: a log file that cannot be opened is an error that names it, and writing goes on", "[log]") {
  log::LogConfig config;
  config.to_stderr = false;
  config.logfile = "/proc/nonexistent/log";
  // The daemons log the error in the same way.
  if (const auto opened = log::init(config); !opened) log::write(Level::warning, opened.error().reason);
  CHECK(is_logged_soon("warning: cannot open the log file /proc/nonexistent/log"));
  log::write(Level::error, verbatim("still here"));
  CHECK(log::black_box().find("still here") != std::string::npos);
}

TEST_CASE("log: a disk that hangs does not block init(), and its later failure is logged", "[log]") {
  log::LogConfig config;
  config.to_stderr = false;
  config.logfile = std::string(hanging_directory) + "/log";
  disk_hangs = true;
  CHECK(log::init(config));
  disk_hangs = false;
  CHECK(is_logged_soon("warning: cannot open the log file " + config.logfile));
}

TEST_CASE("rate limit: one in ten seconds for each key, and it tells how many were held back", "[log]") {
  log::RateLimit limit;
  const Instant start{};
  CHECK(limit.pass("a", start) == 0U);
  CHECK(limit.pass("a", start + 1s) == std::nullopt);
  CHECK(limit.pass("a", start + 9s) == std::nullopt);
  CHECK(limit.pass("b", start + 1s) == 0U);
  CHECK(limit.pass("a", start + 10s) == 2U);
  CHECK(limit.pass("a", start + 21s) == 0U);
}

TEST_CASE("rate limit: keys beyond 256 push out the oldest", "[log]") {
  log::RateLimit limit;
  for (int i = 0; i < 257; ++i) limit.pass(std::to_string(i), Instant{} + i * 1ms);
  CHECK(limit.pass("0", Instant{} + 300ms) == 0U);  // forgotten, so it passes
  CHECK(limit.pass("256", Instant{} + 300ms) == std::nullopt);
}

TEST_CASE("log: levels have the names of corosync.conf", "[log]") {
  CHECK(log::parse_level("warning") == Level::warning);
  CHECK(log::parse_level("ERR") == Level::error);
  CHECK(log::parse_level("notice") == Level::notice);
  CHECK(log::parse_level("loud") == std::nullopt);
}

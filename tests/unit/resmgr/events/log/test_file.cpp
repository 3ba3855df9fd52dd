// Tests for the event history file: reading it from the end, and concurrent access by two writers.
#include <sys/stat.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <thread>

#include "common/io/file.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/events/log/file/indexed_file.hpp"
#include "resmgr/events/log/merge.hpp"

using namespace relevo;
using namespace relevo::events;

namespace {

struct Place {
  Place() : folder(std::filesystem::temp_directory_path() / ("relevo-journal-" + std::to_string(::getpid()))) {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
  }
  ~Place() {
    std::error_code ignored;
    std::filesystem::remove_all(folder, ignored);
  }
  [[nodiscard]] std::string file() const { return folder / "history"; }
  std::filesystem::path folder;
};

Entry event(std::int64_t at, std::size_t length = 1) { return event_entry({at}, {verbatim(std::string(length, 'x'))}); }

std::vector<std::int64_t> times(const std::string& text) {
  std::vector<std::int64_t> out;
  for (const auto& entry : decode(text)) out.push_back(entry.at.seconds);
  return out;
}

/// Returns a line of about 1 KiB that has a mark.
std::string marked_line(std::int64_t at) {
  auto entry = event(at, 1000);
  entry.event_id = std::to_string(at);
  return encode(entry) + "\n";
}

/// Writes a history of about 1 MiB, with a line every 10 minutes, and returns it.
std::string write_long_history(const std::string& path) {
  std::string text;
  for (std::int64_t at = 600; at <= 600'000; at += 600) text += marked_line(at);
  REQUIRE(io::write_file_durably(path, text, 0600));
  return text;
}

ino_t inode_of(const std::string& path) {
  struct stat status{};
  REQUIRE(::stat(path.c_str(), &status) == 0);
  return status.st_ino;
}

}  // namespace

TEST_CASE("history file: a read is limited by size and by time range", "[journal]") {
  const Place place;
  for (std::int64_t at = 1000; at < 3000; ++at) (void)append_entry(place.file(), event(at / 2, 100));
  const auto page = read_range(place.file(), 1000, 0, 700);
  REQUIRE(page);
  CHECK(page->text.size() <= 1000);
  CHECK(page->has_older);
  CHECK(times(page->text).back() == 699);
  const auto between = read_range(place.file(), 1U << 20, 600, 602);
  REQUIRE(between);
  CHECK(times(between->text) == std::vector<std::int64_t>{600, 600, 601, 601});
  CHECK_FALSE(between->has_older);
  CHECK(times(read_range(place.file(), 1U << 20, 0, 502)->text).front() == 500);
  CHECK(read_range(place.file(), 1U << 20, 0, 500)->text.empty());
  CHECK(read_range(place.file(), 1U << 20, 5000)->text.empty());
}

TEST_CASE("history file: a change that is already recorded is not appended again", "[journal]") {
  const Place place;
  Entry change = event(1000);
  change.version = "0.7";
  change.fingerprint_after = "one";
  const auto written = [&place] { return times(io::read_file(place.file()).value()); };
  (void)append_entry(place.file(), change);
  (void)append_entry(place.file(), event(1001));
  (void)append_entry(place.file(), change);
  CHECK(written() == std::vector<std::int64_t>{1000, 1001});
  // A change that was made during a split. Both writers of the file receive it at the same time.
  change.fingerprint_after = "another";
  change.at = {1002};
  REQUIRE(rewrite(place.file(), 0, [&](const std::string& text) {
    (void)append_entry(place.file(), change);
    (void)append_entry(place.file(), event(1003));
    return text + encode(change) + "\n";
  }));
  CHECK(written() == std::vector<std::int64_t>{1000, 1001, 1002, 1003});
}

TEST_CASE("history file: a line above the size limit is returned in full, or skipped if outside the time range",
          "[journal]") {
  const Place place;
  for (const std::int64_t at : {1, 2, 3, 4}) (void)append_entry(place.file(), event(at, at == 3 ? 100'000 : 1));
  CHECK(times(read_range(place.file(), 50, 0, 4)->text).back() == 3);
  CHECK(times(read_range(place.file(), 30, 0, 3)->text) == std::vector<std::int64_t>{2});
}

TEST_CASE("history file: reading backwards returns at least the entries that the caller needs", "[journal]") {
  const Place place;
  for (std::int64_t at = 0; at < 3000; ++at) (void)append_entry(place.file(), event(at, 200));
  std::size_t longest = 0;
  const auto text = read_backwards(place.file(), no_time_limit, [&](std::string_view part) {
    longest = std::max(longest, part.size());
    return decode(part).size() >= 2000;
  });
  REQUIRE(text);
  CHECK(times(*text).size() >= 2000);
  CHECK(times(*text).back() == 2999);
  CHECK_FALSE(read_backwards(place.file() + ".no", no_time_limit, [](std::string_view) { return true; }));
}

TEST_CASE("history file: entries that are appended during a rewrite are preserved", "[journal]") {
  const Place place;
  constexpr int lines = 2000;
  (void)append_entry(place.file(), event(0));
  std::thread other([&] {
    for (int at = 1; at <= lines; ++at) (void)append_entry(place.file(), event(at));
  });
  for (int i = 0; i < 20; ++i) {
    const auto done = rewrite(place.file(), 0, [](const std::string& text) { return encode(event(0)) + "\n" + text; });
    CHECK(done);
  }
  other.join();
  const auto all = times(*io::read_file(place.file()));
  CHECK(all.size() == lines + 21);
  CHECK(std::is_sorted(all.begin(), all.end()));
}

TEST_CASE("history file: recent events of another host are merged without copying the file", "[journal]") {
  const Place place;
  auto expected = write_long_history(place.file());
  const auto inode = inode_of(place.file());
  IndexedFile file(place.file());
  for (const std::int64_t at : {599'000, 598'000, 700'000}) {
    CHECK(file.merge({marked_line(at)}).value());
    CHECK_FALSE(file.merge({marked_line(at)}).value());
    expected = merge(expected, marked_line(at));
    REQUIRE(io::read_file(place.file()).value() == expected);
    CHECK(file.summary({}, 0).hours == IndexedFile(place.file()).summary({}, 0).hours);
  }
  CHECK(inode_of(place.file()) == inode);
}

TEST_CASE("history file: the index follows a file that grows, is overwritten or is replaced", "[journal]") {
  const Place place;
  IndexedFile file(place.file());
  const auto is_current = [&] { return file.summary({}, 0).hours == IndexedFile(place.file()).summary({}, 0).hours; };
  CHECK(file.summary({}, 0).hours.empty());
  const auto text = write_long_history(place.file());
  CHECK(is_current());
  REQUIRE(append_entry(place.file(), decode(marked_line(600'001)).at(0)) > 0);
  CHECK(is_current());
  std::ofstream(place.file()) << marked_line(1) << marked_line(2) << text;
  CHECK(is_current());
  REQUIRE(rewrite(place.file(), 0, [](const std::string& all) { return all.substr(all.find('\n') + 1); }));
  CHECK(is_current());
}

TEST_CASE("history file: a rewrite in place keeps appended lines, and another rewrite notices it", "[journal]") {
  const Place place;
  const auto text = write_long_history(place.file());
  const auto last_line = text.size() - marked_line(600'000).size();
  const auto trimmed = rewrite(place.file(), 0, [&](const std::string& all) {
    REQUIRE(rewrite(place.file(), last_line, [&](const std::string& end) {
      REQUIRE(append_entry(place.file(), event(600'001)) > 0);
      return marked_line(599'999) + end;
    }));
    return all.substr(last_line);
  });
  CHECK_FALSE(trimmed);
  CHECK(times(io::read_file(place.file()).value().substr(last_line)) ==
        std::vector<std::int64_t>{599'999, 600'000, 600'001});
}

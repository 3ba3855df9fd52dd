// The log file: all of it arrives, and a disk that does not take it holds nobody up.
#include <catch2/catch.hpp>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "common/log/file_outlet.hpp"

using namespace relevo;
using namespace relevo::log;

namespace {

struct Folder {
  std::string path = "/tmp/relevo-file-outlet-XXXXXX";
  Folder() { REQUIRE(::mkdtemp(path.data()) != nullptr); }
  ~Folder() { std::filesystem::remove_all(path); }
};

std::string content(const std::string& path) {
  std::ostringstream out;
  out << std::ifstream(path).rdbuf();
  return out.str();
}

}  // namespace

TEST_CASE("file outlet: folders are made, and all lines arrive in order behind what is there", "[log]") {
  const Folder folder;
  const auto path = folder.path + "/of/its/own/log";
  std::string expected;
  for (const std::string round : {"first", "second"}) {
    FileOutlet outlet(path);
    for (int i = 0; i < 1000; ++i) {
      const auto line = round + " " + std::to_string(i) + "\n";
      outlet.write(line);
      expected += line;
    }
    CHECK(outlet.settle(10s));
  }
  CHECK(content(path) == expected);
}

TEST_CASE("file outlet: a disk that takes nothing costs a bounded memory and no time, and the loss is told", "[log]") {
  const Folder folder;
  const auto path = folder.path + "/pipe";  // opening it waits for a reader, as a disk that hangs does
  REQUIRE(::mkfifo(path.c_str(), 0600) == 0);
  auto outlet = std::make_unique<FileOutlet>(path);
  REQUIRE(outlet->wait_until_open(1ms, {}));
  const std::string line = std::string(1023, 'x') + "\n";
  for (std::size_t i = 0; i < 2 * FileOutlet::max_waiting / line.size(); ++i) outlet->write(line);
  CHECK_FALSE(outlet->settle(1ms));
  const int reader = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  outlet.reset();
  std::string taken;
  char piece[65536];
  for (ssize_t n = 0; (n = ::read(reader, piece, sizeof piece)) > 0;) taken.append(piece, static_cast<std::size_t>(n));
  ::close(reader);
  CHECK(std::count(taken.begin(), taken.end(), 'x') == 1023 * static_cast<std::ptrdiff_t>(FileOutlet::max_waiting / line.size()));
  CHECK_THAT(taken, Catch::EndsWith("1024 log lines were dropped because the disk was too slow or a write failed\n"));
}

TEST_CASE("file outlet: a file that cannot be opened is an error that names it", "[log]") {
  const auto opened = FileOutlet("/proc/nonexistent/log").wait_until_open(60s, {});
  REQUIRE_FALSE(opened);
  CHECK_THAT(opened.error().message, Catch::Contains("/proc/nonexistent/log"));
}

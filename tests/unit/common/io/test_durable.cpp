// Tests for write_file_durably(). A unit test cannot cause a power failure, so it checks the order of the system calls
// on which durability depends.
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <catch2/catch.hpp>

#include "common/io/file.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;

namespace {
std::vector<std::string> asked;
}

// These functions replace those of the C library and record each call.
extern "C" int fsync(int fd) {
  struct stat status{};
  asked.emplace_back(fstat(fd, &status) == 0 && S_ISDIR(status.st_mode) ? "sync folder" : "sync content");
  return static_cast<int>(syscall(SYS_fsync, fd));
}
extern "C" int rename(const char* from, const char* to) noexcept {
  asked.emplace_back("rename");
  return static_cast<int>(syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0));
}

TEST_CASE("file: a durable write syncs the content, renames the file and then syncs the directory", "[io]") {
  const Scratch dir;
  asked.clear();
  REQUIRE(io::write_file_durably(dir / "f", "new", 0600));
  CHECK(asked == std::vector<std::string>{"sync content", "rename", "sync folder"});
}

TEST_CASE("file: a durable write replaces a symbolic link and leaves its target unchanged", "[io]") {
  const Scratch dir;
  const std::string elsewhere = dir / "elsewhere", path = dir / "f";
  REQUIRE(io::write_file_durably(elsewhere, "theirs", 0600));
  REQUIRE(symlink(elsewhere.c_str(), path.c_str()) == 0);
  REQUIRE(io::write_file_durably(path, "ours", 0600));
  CHECK(io::read_file(elsewhere).value() == "theirs");
  CHECK(io::read_file(path).value() == "ours");
}

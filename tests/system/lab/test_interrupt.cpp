// Tests the message that a command prints at Ctrl-C.
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <csignal>

#include "cli/support/interrupt.hpp"
#include "common/io/fd.hpp"

using namespace relevo;

TEST_CASE("interrupt: Ctrl-C prints the latest message on its own line and terminates the process", "[cli]") {
  std::array<int, 2> ends{};
  REQUIRE(::pipe(ends.data()) == 0);
  const io::Fd reader(ends[0]);
  io::Fd writer(ends[1]);
  const auto child = ::fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    ::dup2(writer.get(), STDERR_FILENO);
    cli::print_on_interrupt(verbatim("an earlier and longer message"));
    cli::print_on_interrupt(verbatim("still stopping"));
    ::raise(SIGINT);
    ::_exit(0);
  }
  writer.reset();
  int status = 0;
  REQUIRE(::waitpid(child, &status, 0) == child);
  CHECK((WIFSIGNALED(status) && WTERMSIG(status) == SIGINT));
  std::array<char, 100> output{};
  REQUIRE(::read(reader.get(), output.data(), output.size() - 1) > 0);
  CHECK(std::string(output.data()) == "\nstill stopping\n");
}

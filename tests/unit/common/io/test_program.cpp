// Tests for starting programs: the environment, descriptors, sessions and signals of the new process, and errors.
#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <cerrno>
#include <csignal>
#include <cstdlib>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/program.hpp"

using namespace relevo;

namespace {

io::Program script_program(const std::string& script) { return {.path = "/bin/sh", .arguments = {"-c", script}}; }

/// A pipe that collects the output of a program.
class OutputPipe {
 public:
  OutputPipe() {
    std::array<int, 2> ends{};
    REQUIRE(::pipe2(ends.data(), O_CLOEXEC) == 0);
    reader_.reset(ends[0]);
    writer_.reset(ends[1]);
  }
  [[nodiscard]] int writer() const { return writer_.get(); }
  /// Reads until the program has closed the pipe.
  std::string read_all() {
    writer_.reset();
    std::string text;
    std::array<char, 1024> buffer{};
    for (ssize_t n = 0; (n = ::read(reader_.get(), buffer.data(), buffer.size())) > 0;)
      text.append(buffer.data(), static_cast<std::size_t>(n));
    return text;
  }

 private:
  io::Fd reader_, writer_;
};

std::string program_output(const io::Program& program, io::ProcessSetup setup = {}) {
  OutputPipe output;
  setup.descriptors = {io::null_device, output.writer()};
  const auto child = io::start_program(program, setup);
  REQUIRE(child);
  auto text = output.read_all();
  CHECK(io::wait_for_exit(*child) == 0);
  return text;
}

/// Prints the pid, the process group and the session of the shell.
constexpr const char* print_process_ids = "set -- $(cat /proc/$$/stat); echo $1 $5 $6";

}  // namespace

TEST_CASE("program: given variables replace inherited ones, and the others are kept on request", "[io]") {
  ::setenv("RELEVO_TEST_KEPT", "kept", 1);
  ::setenv("RELEVO_TEST_SET", "old", 1);
  auto program = script_program("echo $0 $RELEVO_TEST_KEPT $RELEVO_TEST_SET $(pwd)");
  program.name = "renamed";
  program.environment = {{"RELEVO_TEST_SET", "new"}};
  CHECK(program_output(program, {.directory = "/"}) == "renamed kept new /\n");
  program.inherit_environment = false;
  CHECK(program_output(program, {.directory = "/"}) == "renamed new /\n");
  ::unsetenv("RELEVO_TEST_KEPT");
  ::unsetenv("RELEVO_TEST_SET");
}

TEST_CASE("program: the process gets the requested group and session", "[io]") {
  const auto ids_with = [](io::ProcessGroup group) {
    const auto text = program_output(script_program(print_process_ids), {.group = group});
    return words(text);
  };
  CHECK(ids_with(io::ProcessGroup::inherited).at(1) == std::to_string(::getpgrp()));
  const auto in_group = ids_with(io::ProcessGroup::new_group);
  CHECK(in_group.at(1) == in_group.at(0));
  CHECK(in_group.at(2) == std::to_string(::getsid(0)));
  const auto in_session = ids_with(io::ProcessGroup::new_session);
  CHECK(in_session.at(2) == in_session.at(0));
}

TEST_CASE("program: a blocked signal is inherited unless the setup unblocks it", "[io]") {
  sigset_t blocked, before;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGTERM);
  ::sigprocmask(SIG_SETMASK, &blocked, &before);
  const io::Program program{.path = "grep", .search_path = true, .arguments = {"SigBlk", "/proc/self/status"}};
  CHECK(program_output(program) == "SigBlk:\t0000000000004000\n");
  CHECK(program_output(program, {.signals = io::SignalState::unblocked}) == "SigBlk:\t0000000000000000\n");
  ::sigprocmask(SIG_SETMASK, &before, nullptr);
}

TEST_CASE("program: a detached process is in a new session that it does not lead, and is not a child", "[io]") {
  OutputPipe output;
  REQUIRE(io::start_detached(script_program(std::string(print_process_ids) + " >&3"),
                             {.descriptors = {io::null_device, io::null_device, io::null_device, output.writer()},
                              .close_other_descriptors = true}));
  const auto ids = words(output.read_all());
  REQUIRE(ids.size() == 3);
  CHECK(ids[2] != ids[0]);
  CHECK(ids[2] != std::to_string(::getsid(0)));
  CHECK(::waitpid(static_cast<pid_t>(parse_int(ids[0]).value_or(0)), nullptr, WNOHANG) == -1);
}

TEST_CASE("program: an interactive run returns the exit code, or 128 plus the signal", "[io]") {
  CHECK(io::run_interactive(script_program("exit 3")).value_or(-1) == 3);
  CHECK(io::run_interactive(script_program("kill -KILL $$")).value_or(-1) == 128 + SIGKILL);
}

TEST_CASE("program: every form reports a missing program", "[io]") {
  const io::Program missing{.path = "/nonexistent/tool"};
  const auto is_not_found = [](const auto& result) { return !result && result.error().kind == ErrorKind::not_found; };
  CHECK(is_not_found(io::start_program(missing)));
  CHECK(is_not_found(io::start_detached(missing, {})));
  CHECK(is_not_found(io::run_interactive(missing)));
  CHECK(io::exec_program(missing) == ENOENT);
}

// Passes the report of a background command through a pipe.
#include "cli/lab/background_command.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <utility>

#include "cli/support/self.hpp"
#include "common/io/fd.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

/// Reads from the pipe until it is closed, for at most 20 s.
Result<std::string> read_report(int fd) {
  std::string text;
  std::array<char, 1024> buffer{};
  pollfd ready{fd, POLLIN, 0};
  while (::poll(&ready, 1, 20000) > 0) {
    const auto n = ::read(fd, buffer.data(), buffer.size());
    if (n <= 0) return text;
    text.append(buffer.data(), static_cast<std::size_t>(n));
  }
  return fail(msg::lab::keeper_timed_out());
}

}  // namespace

Status start_background_command(std::vector<std::string> arguments) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return fail(msg::lab::pipe_failed(io::errno_text(errno)));
  const io::Fd reader(pipe[0]);
  io::Fd writer(pipe[1]);
  static_assert(report_fd == 3, "the pipe is the descriptor after the standard streams");
  const auto started =
      io::start_detached({.path = self_path(), .name = "relevo", .arguments = std::move(arguments)},
                         {.descriptors = {io::null_device, io::null_device, io::null_device, writer.get()},
                          .close_other_descriptors = true,
                          .directory = "/"});
  if (!started) return pass(started.error());
  writer.reset();
  const auto report = read_report(reader.get());
  if (!report) return pass(report.error());
  if (*report == "ready") return {};
  return fail(report->empty() ? msg::lab::keeper_exited() : verbatim(*report));
}

void report_and_close(std::string_view text) {
  static_cast<void>(!::write(report_fd, text.data(), text.size()));
  ::close(report_fd);
}

}  // namespace relevo::cli::lab

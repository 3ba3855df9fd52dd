// Gives each tool a fixed environment.
#include "cli/admin/mirror/tools.hpp"

#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::mirror {
namespace {

constexpr std::ptrdiff_t wrapper_arguments = 2;

}  // namespace

io::ChildSpec tool_call(std::vector<std::string> command, Duration limit) {
  command.insert(command.begin(), {"--pdeathsig", "KILL"});
  return {.program = "/usr/bin/setpriv",
          .arguments = std::move(command),
          .environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"},
                          {"LC_ALL", "C"},
                          {"DRBD_DONT_WARN_ON_VERSION_MISMATCH", "1"}},
          .timeout = limit,
          .output_limit = 1U << 20};
}

Result<std::string> output_of(const io::ChildSpec& call, io::ChildResult result) {
  const auto name = call.arguments.begin() + wrapper_arguments;
  const auto arguments = join({name + 1, call.arguments.end()}, " ");
  if (!result.started) return fail(msg::general::context(*name, result.error));
  if (result.timed_out) return fail(msg::cli::program_timed_out(*name, arguments));
  if (result.exit_code == 0) return std::move(result.out);
  constexpr std::size_t max_length = 1000;
  const auto& cause = result.err.empty() ? result.out : result.err;
  return fail(msg::cli::program_failed(*name, arguments, trim(std::string_view(cause).substr(0, max_length))));
}

Result<std::string> output_of(std::vector<std::string> command, Duration limit) {
  const auto call = tool_call(std::move(command), limit);
  return output_of(call, io::run_and_wait(call));
}

Status run_command(std::vector<std::string> command, Duration limit) {
  return output_of(std::move(command), limit).map([](const std::string&) {});
}

}  // namespace relevo::cli::mirror

// The beginning that the low-level programs share; see command_line.hpp.
#include "cli/compat/tool/command_line.hpp"

#include <fmt/format.h>

#include <cstdio>

#include "cli/compat/tool/declared_tool.hpp"
#include "cli/support/completion.hpp"
#include "common/message/codes/cli.hpp"

namespace relevo::cli::tool {

std::optional<int> CommandLine::begin(const std::vector<std::string>& args, Arguments& arguments) const {
  if (const auto ended = parse(args, arguments)) return ended;
  if (arguments.has("help")) return show_usage();
  if (arguments.has("version")) return show_version();
  return std::nullopt;
}

std::optional<int> CommandLine::parse(const std::vector<std::string>& args, Arguments& arguments) const {
  auto parsed = Arguments::parse(args, options);
  if (!parsed) {
    (void)complain(parsed.error().reason);
    return wrong_words;
  }
  arguments = std::move(*parsed);
  if (!arguments.has("quiet")) warn_about_repeated_options(arguments);
  return std::nullopt;
}

int CommandLine::show_usage() const {
  print_help(introduction + options_help(options), table_of(options));
  return 0;
}

int CommandLine::show_version() const {
  fmt::print("{} (relevo {})\n", program, RELEVO_VERSION);
  return 0;
}

std::optional<int> CommandLine::refuse_words(const Arguments& arguments) const {
  if (arguments.words().empty()) return std::nullopt;
  return complain(msg::cli::no_argument_expected(arguments.words()[0]));
}

int CommandLine::complain(const UserMessage& what) const {
  fmt::print(stderr, "{}: {}\n", program, what);
  return corosync_failed;
}

std::unique_ptr<RingDaemon> CommandLine::connect(const Arguments& arguments, Duration limit) const {
  auto daemon = RingDaemon::connect(arguments.value("root"), limit);
  if (daemon) return std::move(*daemon);
  const bool refused = daemon.error().kind == ErrorKind::permission;
  fmt::print(stderr, fmt::runtime(std::string(no_daemon) + "\n"), fmt::arg("code", refused ? 11 : 2),
             fmt::arg("name", refused ? "CS_ERR_ACCESS" : "CS_ERR_LIBRARY"));
  (void)complain(daemon.error().reason);
  return nullptr;
}

}  // namespace relevo::cli::tool

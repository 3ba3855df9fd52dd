// corosync-blackbox: what the membership daemon noted last, also what its log level kept out of the log.
#include <cstdio>

#include <nlohmann/json.hpp>

#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "common/message/codes/corosync_tool.hpp"

namespace relevo::cli::corosync {
namespace {

constexpr const char* usage =
    "Usage: corosync-blackbox\n"
    "Print the recent log messages of the membership daemon on this node, oldest first.\n"
    "The output includes messages below the configured log level.\n";

constexpr Option options[] = {root_option, tool::help_option, tool::version_option};

constexpr tool::CommandLine line{"corosync-blackbox", usage, options, tool::corosync_failed,
                                 "Failed to initialize the cmap API. Error {name}"};

}  // namespace

int blackbox(const std::vector<std::string>& args) {
  Arguments arguments;
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (const auto refused = line.refuse_words(arguments)) return *refused;
  const auto daemon = line.connect(arguments);
  if (!daemon) return tool::corosync_failed;
  const auto report = daemon->report("blackbox");
  if (!report) return line.complain(report.error().reason);
  const auto notes = report->find("notes");
  if (notes == report->end() || !notes->is_string())
    return line.complain(msg::corosync_tool::blackbox_report_invalid());
  fmt::print("{}", notes->get<std::string>());
  return 0;
}

}  // namespace relevo::cli::corosync

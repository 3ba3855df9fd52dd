// corosync-cpgtool: the process groups of the cluster with their members.
#include <cstdio>

#include "cli/compat/corosync/cpg_text.hpp"
#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/tool/command_line.hpp"

namespace relevo::cli::corosync {
namespace {

constexpr const char* cpg_usage = "Usage: corosync-cpgtool [-d DELIMITER] [-e] [-n]\n";

constexpr Option cpg_options[] = {
    {"-d, --delimiter DELIMITER", "Print one line per group member, with DELIMITER between the fields"},
    {"-e, --raw", "Do not escape unprintable characters in group names"},
    {"-n, --names", "List only the group names"},
    root_option,
    tool::help_option,
    tool::version_option};

constexpr tool::CommandLine cpg_command{"corosync-cpgtool", cpg_usage, cpg_options, tool::corosync_failed,
                                 "Could not initialize corosync cpg API error {code}"};

}  // namespace

int cpgtool(const std::vector<std::string>& args) {
  Arguments arguments;
  if (const auto ended = cpg_command.begin(args, arguments)) return *ended;
  if (const auto refused = cpg_command.refuse_words(arguments)) return *refused;
  const auto daemon = cpg_command.connect(arguments);
  if (!daemon) return tool::corosync_failed;
  const auto groups = daemon->groups();
  if (!groups) return cpg_command.complain(groups.error().reason);
  const auto welcome = daemon->welcome();
  if (!welcome) return cpg_command.complain(welcome.error().reason);
  fmt::print("{}", cpg_text(*groups, welcome->nodes, {arguments.has("names"), arguments.has("raw"), arguments.value("delimiter")}));
  return 0;
}

}  // namespace relevo::cli::corosync

// corosync-cpgtool: the process groups of the cluster with their members.
#include <cstdio>

#include "cli/compat/corosync/cpg_text.hpp"
#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/tool/command_line.hpp"

namespace relevo::cli::corosync {
namespace {

constexpr const char* usage =
    "Usage: corosync-cpgtool [-d DELIMITER] [-e] [-n]\n"
    "  -d DELIMITER   Print one line per group member, with DELIMITER between the fields\n"
    "  -e             Do not escape unprintable characters in group names\n"
    "  -n             List only the group names\n"
    "  --root DIR     Use DIR instead of / as the root directory\n"
    "  -h             Show this help and exit\n"
    "  -V             Show the version and exit\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{{'d', "delimiter", true}, {'e', "raw"}, {'n', "names"}, {'h', "help"},
                                       {'V', "version"}, {0, "root", true}};
  return all;
}

constexpr tool::CommandLine line{"corosync-cpgtool", usage, options, tool::corosync_failed,
                                 "Could not initialize corosync cpg API error {code}"};

int complain(const UserMessage& what) { return line.complain(what); }

}  // namespace

int cpgtool(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (const auto refused = line.refuse_words(arguments)) return *refused;
  const auto daemon = line.connect(arguments);
  if (!daemon) return tool::corosync_failed;
  const auto groups = daemon->groups();
  if (!groups) return complain(groups.error().reason);
  const auto welcome = daemon->welcome();
  if (!welcome) return complain(welcome.error().reason);
  fmt::print("{}", cpg_text(*groups, welcome->nodes, {arguments.has("names"), arguments.has("raw"), arguments.value("delimiter")}));
  return 0;
}

}  // namespace relevo::cli::corosync

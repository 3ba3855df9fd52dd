// crm_error, and the version output of `pacemakerd`, on which installers and agents rely.
// That name does not start any daemon. `relevo cluster start` does that.
#include <algorithm>
#include <cstring>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/model/feature_set.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* error_usage =
    "Usage: crm_error [-X] [CODE...]\n"
    "Describe error codes. By default, CODE is a system error number (errno).\n"
    "  -X, --exit    Treat CODE as an exit status of the cluster tools\n"
    "  -l, --list    List all exit statuses of the cluster tools\n"
    "  -h, --help    Show this help and exit\n";

const std::vector<tool::Option>& error_options() {
  static const std::vector<tool::Option> all{{'X', "exit"}, {'r', "rc"},      {'l', "list"},
                                             {'n', "name"}, {'V', "verbose"}, {'$', "version"},
                                             {'h', "help"}, {0, "help-all"},  {'?', "help"}};
  return all;
}

/// Returns the description of a Pacemaker exit code, or else of an errno value of either sign.
std::string describe_code(std::int64_t code, bool is_exit_code) {
  if (!is_exit_code) return std::strerror(static_cast<int>(code < 0 ? -code : code));
  return exit_text(static_cast<int>(code));
}

}  // namespace

int crm_error(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_error", error_usage, error_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("help-all")) return line.show_usage();
  if (arguments.has("list") || arguments.words().empty()) {
    for (const auto& [code, text] : exit_texts()) fmt::print("{:>5}: {}\n", code, text);
    return exit_ok;
  }
  for (const auto& word : arguments.words()) {
    const auto code = parse_int(word);
    if (!code) return report("crm_error", {msg::pacemaker_tool::not_a_number(word), ErrorKind::invalid});
    fmt::print("{}\n", describe_code(*code, arguments.has("exit")));
  }
  return exit_ok;
}

int pacemakerd(const std::vector<std::string>& args) {
  if (tool::asks_version(args, {"--features", "-F"})) {
    fmt::print("Pacemaker 2.1.5 (Build: relevo-{})\n Supporting v{}\n", RELEVO_VERSION, model::feature_set);
    return exit_ok;
  }
  if (!tool::asks_version(args, {"-$", "--version"})) return tool::report_version_only("pacemakerd");
  fmt::print("Pacemaker 2.1.5\nProvided by relevo {} for compatibility\n", RELEVO_VERSION);
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker

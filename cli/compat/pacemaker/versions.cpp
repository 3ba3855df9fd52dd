// The version output of `pacemakerd`, on which installers and agents rely.
// That name does not start any daemon. `relevo cluster start` does that.

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "resmgr/model/feature_set.hpp"

namespace relevo::cli::pacemaker {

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

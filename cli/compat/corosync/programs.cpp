// Maps the names of Corosync's programs to their entry points.
#include "cli/compat/corosync/programs.hpp"

#include <fmt/format.h>

#include "cli/compat/corosync/quorumtool.hpp"

namespace relevo::cli::corosync {
namespace {

int print_version(const std::vector<std::string>& args) {
  if (!tool::asks_version(args, {"-v", "--version"})) return tool::report_version_only("corosync");
  fmt::print("Corosync Cluster Engine, version '3.1.7'\nProvided by relevo {} for compatibility\n", RELEVO_VERSION);
  return 0;
}

}  // namespace

tool::Program find(const std::string& name) {
  if (name == "corosync") return print_version;
  if (name == "corosync-blackbox") return blackbox;
  if (name == "corosync-cfgtool") return cfgtool;
  if (name == "corosync-cmapctl") return cmapctl;
  if (name == "corosync-cpgtool") return cpgtool;
  if (name == "corosync-quorumtool") return quorumtool;
  return nullptr;
}

}  // namespace relevo::cli::corosync

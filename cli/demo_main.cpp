// The part of `relevo` that `make demo` runs. It is not installed.
//
// The demonstration calls its own program on each lab host. It needs none of the other commands, and leaving them out
// saves a quarter of the build.
#include <string>
#include <vector>

#include "cli/commands/cluster/cluster.hpp"
#include "cli/compat/pcs/pcs.hpp"
#include "cli/lab/lab.hpp"

// NOLINTNEXTLINE(bugprone-exception-escape): an exception of a library ends the demonstration with its message
int main(int argc, char** argv) {
  using namespace relevo::cli;
  if (argc < 2) return lab::demo_command().run("relevo demo", {});
  const std::string command = argv[1];
  const std::vector<std::string> args(argv + 2, argv + argc);
  if (command == "demo") return lab::demo_command().run("relevo demo", args);
  if (command == "lab") return run_command("relevo lab", lab::commands(), args);
  if (command == "cluster") return run_command("relevo cluster", cluster::commands(), args);
  return pcs::run({argv + 1, argv + argc});
}

// The tools get a fixed environment, so that their output does not depend on the locale.
#include "cli/commands/update/run_to_end.hpp"

#include "cli/support/process.hpp"
#include "common/io/installation.hpp"

namespace relevo::cli::update {

io::ChildResult run_to_end(const std::string& name, const Strings& arguments) {
  io::ChildSpec spec;
  spec.program = name == "relevo" ? io::installation().tool : find_tool(name).value_or(name);
  spec.arguments = arguments;
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C.UTF-8"}, {"HOME", "/root"}};
  spec.output_limit = 1U << 20;
  return io::run_and_wait(spec);
}

}  // namespace relevo::cli::update

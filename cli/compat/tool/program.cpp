// Implements the programs that only print a version, on which installers and agents rely.
#include "cli/compat/tool/program.hpp"

#include <fmt/format.h>
#include <sysexits.h>

#include <algorithm>

#include "common/message/codes/cli.hpp"

namespace relevo::cli::tool {

bool asks_version(const std::vector<std::string>& args, std::initializer_list<std::string_view> words) {
  return args.size() == 1 && std::find(words.begin(), words.end(), args[0]) != words.end();
}

int report_version_only(const char* program) {
  fmt::print(stderr, "{}\n", msg::cli::version_only_program(program));
  return EX_USAGE;
}

}  // namespace relevo::cli::tool

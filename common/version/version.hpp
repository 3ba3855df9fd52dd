// The version and the commit that the programs print for --version.
//
// Only the files with main() use this module, so a new commit recompiles one small file.
#pragma once

#include <string>
#include <string_view>

namespace relevo {

// Returns a line such as "relevo 0.3.0 (commit 1234abcd)". The commit is omitted if the source tree does not record it.
std::string version_line(std::string_view program);

}  // namespace relevo

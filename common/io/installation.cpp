// Detects whether a program is in an installed tree or in a build tree.
#include "common/io/installation.hpp"

#include <filesystem>
#include <initializer_list>
#include <system_error>

namespace relevo::io {
namespace {

namespace fs = std::filesystem;

/// Returns the first of `places` that exists relative to `folder`. If none exists, returns the first.
std::string first_of(const fs::path& folder, std::initializer_list<const char*> places) {
  std::error_code error;
  for (const auto* place : places)
    if (const auto path = (folder / place).lexically_normal(); fs::exists(path, error)) return path.string();
  return (folder / *places.begin()).lexically_normal().string();
}

}  // namespace

Installation installation_of(const std::string& program) {
  const auto folder = fs::path(program).parent_path();
  Installation found;
  found.tool = first_of(folder, {"../bin/relevo", "relevo"});
  found.daemons = fs::path(first_of(folder, {"../sbin/relevo-resmgrd", "../bin/relevo-resmgrd", "relevo-resmgrd"}))
                      .parent_path()
                      .string();
  found.links = first_of(folder, {"../lib/relevo/compat", "../bin/compat", "compat"});
  found.agents = first_of(folder, {"../lib/relevo/ocf", "../ocf"});
  return found;
}

const Installation& installation() {
  static const Installation found = [] {
    std::error_code error;
    const auto self = fs::read_symlink("/proc/self/exe", error);
    return installation_of(error ? "/usr/sbin/relevo-resmgrd" : self.string());
  }();
  return found;
}

}  // namespace relevo::io

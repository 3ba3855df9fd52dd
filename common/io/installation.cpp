// Detects whether a program is in an installed tree or in a build tree.
#include "common/io/installation.hpp"

#include <filesystem>
#include <initializer_list>
#include <system_error>

namespace relevo::io {
namespace {

namespace fs = std::filesystem;

/// Returns the first of `candidates` that exists relative to `directory`. If none exists, returns the first.
std::string first_existing(const fs::path& directory, std::initializer_list<const char*> candidates) {
  std::error_code error;
  for (const auto* candidate : candidates)
    if (const auto path = (directory / candidate).lexically_normal(); fs::exists(path, error)) return path.string();
  return (directory / *candidates.begin()).lexically_normal().string();
}

}  // namespace

Installation installation_of(const std::string& program) {
  const auto directory = fs::path(program).parent_path();
  Installation found;
  found.tool = first_existing(directory, {"../bin/relevo", "relevo"});
  found.daemons =
      fs::path(first_existing(directory, {"../sbin/relevo-resmgrd", "../bin/relevo-resmgrd", "relevo-resmgrd"}))
          .parent_path()
          .string();
  found.links = first_existing(directory, {"../lib/relevo/compat", "../bin/compat", "compat"});
  found.agents = first_existing(directory, {"../lib/relevo/ocf", "../ocf"});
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

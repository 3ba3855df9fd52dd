// Creates and removes a private temporary directory, and archives it with tar.
#include "cli/support/private_folder.hpp"

#include <cstdlib>
#include <filesystem>
#include <string_view>

#include "cli/support/process.hpp"
#include "common/io/file.hpp"

namespace relevo::cli {

PrivateFolder::PrivateFolder() : made_(::mkdtemp(path_.data()) != nullptr) {}

PrivateFolder::~PrivateFolder() {
  std::error_code ignored;
  if (made_) std::filesystem::remove_all(path_, ignored);
}

Status PrivateFolder::check() const { return made_ ? Status() : fail("cannot make a folder in /tmp"); }

Result<std::string> PrivateFolder::packed() const {
  // The archive gets its own directory, so that it is private too and does not include itself.
  PrivateFolder outside;
  if (auto ok = outside.check(); !ok) return pass(ok.error());
  const auto file = outside.path() + "/archive";
  if (const auto made = run_tool("tar", {"--create", "--bzip2", "--file", file, "--directory", path_, "."}); !made)
    return made;
  constexpr std::size_t largest = 512U << 20;
  return io::read_file(file, largest);
}

std::string archive_name(const std::string& name) {
  constexpr std::string_view suffix = ".tar.bz2";
  return name.ends_with(suffix) ? name : name + std::string(suffix);
}

}  // namespace relevo::cli

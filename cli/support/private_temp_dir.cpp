// Creates and removes a private temporary directory, and archives it with tar.
#include "cli/support/private_temp_dir.hpp"

#include <cstdlib>
#include <filesystem>
#include <string_view>

#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cli.hpp"

namespace relevo::cli {

PrivateTempDir::PrivateTempDir() : created_(::mkdtemp(path_.data()) != nullptr) {}

PrivateTempDir::~PrivateTempDir() {
  std::error_code ignored;
  if (created_) std::filesystem::remove_all(path_, ignored);
}

Status PrivateTempDir::check() const { return created_ ? Status() : fail(msg::cli::temporary_directory_failed()); }

Result<std::string> PrivateTempDir::to_archive() const {
  // The archive gets its own directory, so that it is private too and does not include itself.
  PrivateTempDir archive_dir;
  if (auto ok = archive_dir.check(); !ok) return pass(ok.error());
  const auto file = archive_dir.path() + "/archive";
  if (const auto result = run_tool("tar", {"--create", "--bzip2", "--file", file, "--directory", path_, "."}); !result)
    return result;
  constexpr std::size_t max_size = 512U << 20;
  return io::read_file(file, max_size);
}

std::string archive_name(const std::string& name) {
  constexpr std::string_view suffix = ".tar.bz2";
  return name.ends_with(suffix) ? name : name + std::string(suffix);
}

}  // namespace relevo::cli

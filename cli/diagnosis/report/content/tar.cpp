// Each entry is a header of one block, followed by its content, which is padded to whole blocks.
#include "cli/diagnosis/report/content/tar.hpp"

#include <fmt/format.h>

namespace relevo::cli::cluster_report {
namespace {

constexpr std::size_t tar_block = 512, tar_name_size = 100;
constexpr char file_entry = '0', directory_entry = '5', long_name_entry = 'L';

}  // namespace

void TarWriter::add_file(const std::string& path, std::string_view content) {
  if (bytes_.empty()) add_entry("./", directory_entry, "");
  for (auto slash = path.find('/'); slash != std::string::npos; slash = path.find('/', slash + 1))
    if (const auto directory = path.substr(0, slash + 1); directories_.insert(directory).second)
      add_entry("./" + directory, directory_entry, "");
  add_entry("./" + path, file_entry, content);
}

std::string TarWriter::finish() && {
  bytes_.append(2 * tar_block, '\0');
  return std::move(bytes_);
}

void TarWriter::add_entry(std::string_view name, char type, std::string_view content) {
  if (name.size() > tar_name_size) add_blocks("././@LongLink", long_name_entry, std::string(name) + '\0');
  add_blocks(name.substr(0, tar_name_size), type, content);
}

void TarWriter::add_blocks(std::string_view name, char type, std::string_view content) {
  constexpr std::size_t mode_at = 100, user_at = 108, group_at = 116, size_at = 124, time_at = 136, checksum_at = 148,
                        type_at = 156, magic_at = 257;
  std::string header(tar_block, '\0');
  const auto put = [&](std::size_t at, std::string_view field) { header.replace(at, field.size(), field); };
  put(0, name);
  put(mode_at, type == directory_entry ? "0000700" : "0000600");
  put(user_at, "0000000");
  put(group_at, "0000000");
  put(size_at, fmt::format("{:011o}", content.size()));
  put(time_at, fmt::format("{:011o}", modified_at_));
  header[type_at] = type;
  put(magic_at, "ustar  ");
  // The checksum counts its own field as eight spaces.
  put(checksum_at, "        ");
  unsigned checksum = 0;
  for (const char c : header) checksum += static_cast<unsigned char>(c);
  put(checksum_at, fmt::format("{:06o}", checksum) + '\0');
  bytes_.append(header).append(content).append((tar_block - content.size() % tar_block) % tar_block, '\0');
}

}  // namespace relevo::cli::cluster_report

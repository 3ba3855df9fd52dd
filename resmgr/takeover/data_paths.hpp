// The places in which the units of services keep data on local storage, in the form that a node publishes.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>

namespace relevo::takeover {

/// A file or directory with data.
struct DataPath {
  std::string unit;           ///< a unit that the service names; unlike a resource ID, it survives a rename
  std::string node;           ///< the node that has found the data
  std::string path;           ///< absolute; it can contain any byte
  bool is_directory = false;  ///< the data directory of a known program
  auto operator<=>(const DataPath&) const = default;
};
using DataPaths = std::set<DataPath>;

/// Returns one word for each path that fits into `max_size` bytes. The words contain neither `:` nor `@`, which mark
/// the problems and the listeners in the same attribute.
[[nodiscard]] std::string encode_data_paths(const DataPaths& paths, std::size_t max_size);
/// Reads those words from the published results, and skips all others.
[[nodiscard]] DataPaths decode_data_paths(std::string_view text);

}  // namespace relevo::takeover

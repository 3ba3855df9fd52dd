// A word is `l,UNIT,NODE,KIND,PATH`, with percent-encoded fields. The kind is `d` or `f`.
#include "resmgr/takeover/data_paths.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/takeover/percent_encoding.hpp"

namespace relevo::takeover {

std::string encode_data_paths(const DataPaths& paths, std::size_t max_size) {
  std::string text;
  for (const auto& one : paths) {
    const auto word = fmt::format("l,{},{},{},{}", percent_encoded(one.unit), percent_encoded(one.node),
                                  one.is_directory ? 'd' : 'f', percent_encoded(one.path));
    if (text.size() + word.size() < max_size) text += (text.empty() ? "" : " ") + word;
  }
  return text;
}

DataPaths decode_data_paths(std::string_view text) {
  DataPaths paths;
  // Every status calls this function, and most clusters have no such word.
  if (text.find("l,") == std::string_view::npos) return paths;
  for (const auto& word : words(text)) {
    const auto fields = split(word, ',');
    if (fields.size() < 5 || fields[0] != "l") continue;
    const auto unit = percent_decoded(fields[1]), node = percent_decoded(fields[2]), path = percent_decoded(fields[4]);
    if (unit && node && path && path->starts_with('/')) paths.insert({*unit, *node, *path, fields[3] == "d"});
  }
  return paths;
}

}  // namespace relevo::takeover

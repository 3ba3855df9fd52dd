// Adds, changes and removes links in the text of cluster.conf. All other lines, including comments, are preserved.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::config {

/// The new settings of one link. An empty value removes that address or option.
struct LinkChange {
  std::uint64_t number = 0;
  std::map<std::string, std::string> addresses;              ///< indexed by the full node name
  std::vector<std::pair<std::string, std::string>> options;  ///< the options of the link's `interface` section
};

/// Adds or updates a link, and returns the new text. Errors: not_found, for an unknown node or a missing nodelist.
Result<std::string> change_link(std::string_view text, const LinkChange& change);
/// Removes the link's address from every node, and its `interface` section. Errors: not_found; invalid, if it is the
/// last link.
Result<std::string> remove_link(std::string_view text, std::uint64_t number);

/// The nodes and the link numbers of a configuration.
struct LinkList {
  std::vector<std::string> nodes;      ///< the names as written in the file
  std::vector<std::uint64_t> numbers;  ///< ascending
};
/// Errors: a syntax error; not_found, if there is no nodelist.
Result<LinkList> links_in(std::string_view text);

}  // namespace relevo::config

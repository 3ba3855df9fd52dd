// Helpers for the output formats of `pcs resource config`, so that they list the parts of a resource in the same order.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <pugixml.hpp>

namespace relevo::cli::pcs {

using TextPairs = std::vector<std::pair<std::string, std::string>>;

/// Returns the names and values of the nvpairs in one set, sorted by name.
[[nodiscard]] TextPairs sorted_pairs(const pugi::xml_node& block);
/// Returns the nvpairs of all the owner's sets with this tag. Each set is sorted separately.
[[nodiscard]] TextPairs all_pairs(const pugi::xml_node& owner, const char* tag);
/// Returns the op elements, sorted by action. Operations with the same action keep their order.
[[nodiscard]] std::vector<pugi::xml_node> sorted_operations(const pugi::xml_node& primitive);
/// Returns the options of an operation except its name and ID, starting with the interval. Instance attributes follow.
[[nodiscard]] TextPairs operation_pairs(const pugi::xml_node& operation);
/// Returns all XML attributes except `id`.
[[nodiscard]] TextPairs attributes_of(const pugi::xml_node& node);
/// Returns `a=1 b=2`. With `for_shell`, quotes each pair that contains special characters.
[[nodiscard]] std::string on_one_line(const TextPairs& pairs, bool for_shell = false);
/// Quotes a word for a POSIX shell, if necessary.
[[nodiscard]] std::string shell_quote(const std::string& word);
/// Returns the bundle's `docker`, `podman` or `rkt` element.
[[nodiscard]] pugi::xml_node container_of(const pugi::xml_node& bundle);

}  // namespace relevo::cli::pcs

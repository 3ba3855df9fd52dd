// Looks up entries in the generated table.
#include "common/message/catalogue.hpp"

#include <algorithm>

namespace relevo {
namespace {

/// Removes the first name from a list of arguments, and returns it.
std::string_view take_name(std::string_view& list) {
  const auto name = list.substr(0, list.find(','));
  list.remove_prefix(std::min(name.size() + 1, list.size()));
  return name;
}

}  // namespace

std::vector<std::string_view> CatalogueEntry::argument_names() const {
  std::vector<std::string_view> names;
  for (auto list = argument_list; !list.empty();) names.push_back(take_name(list));
  return names;
}

std::optional<std::size_t> CatalogueEntry::position_of(std::string_view name) const {
  std::size_t position = 0;
  for (auto list = argument_list; !list.empty(); ++position)
    if (take_name(list) == name) return position;
  return std::nullopt;
}

std::optional<CatalogueEntry> find_in_catalogue(std::string_view code) {
  for (std::size_t low = 0, high = catalogue_size(); low < high;) {
    const auto middle = low + ((high - low) / 2);
    const auto entry = catalogue_entry(middle);
    if (entry.code == code) return entry;
    if (entry.code < code)
      low = middle + 1;
    else
      high = middle;
  }
  return std::nullopt;
}

}  // namespace relevo

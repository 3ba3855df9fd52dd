// Compares the locations of resources before and after a change.
#include "resmgr/edit/moves.hpp"

#include <vector>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::edit {

std::string moves_text(const ResourceLocations& before, const ResourceLocations& after) {
  constexpr std::size_t max_listed = 5;
  std::vector<std::string> moves;
  auto vacated = before;
  std::erase_if(vacated, [&](const auto& location) { return after.contains(location); });
  for (const auto& [id, node] : after) {
    if (before.contains({id, node})) continue;
    if (const auto old = vacated.lower_bound({id, ""}); old != vacated.end() && old->first == id) {
      moves.push_back(fmt::format("{} moved from {} to {}", model::primitive_id(id), old->second, node));
      vacated.erase(old);
    } else {
      moves.push_back(fmt::format("{} started on {}", model::primitive_id(id), node));
    }
  }
  for (const auto& [id, node] : vacated)
    moves.push_back(fmt::format("{} stopped on {}", model::primitive_id(id), node));
  if (moves.size() <= max_listed) return join(moves, ", ");
  const auto rest = moves.size() - max_listed;
  moves.resize(max_listed);
  return fmt::format("{} and {} more", join(moves, ", "), rest);
}

}  // namespace relevo::edit

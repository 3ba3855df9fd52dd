// Compares the locations of resources before and after a change.
#include "cli/verbs/moves.hpp"

#include <vector>

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::cli::verbs {

std::string moves_text(const Places& before, const Places& after) {
  constexpr std::size_t most = 5;
  std::vector<std::string> moves;
  const auto name = [](const std::string& instance) { return instance.substr(0, instance.find(':')); };
  for (const auto& [id, node] : after) {
    const auto old = before.find(id);
    if (old == before.end())
      moves.push_back(fmt::format("{} started on {}", name(id), node));
    else if (old->second != node)
      moves.push_back(fmt::format("{} moved from {} to {}", name(id), old->second, node));
  }
  for (const auto& [id, node] : before)
    if (!after.contains(id)) moves.push_back(fmt::format("{} stopped on {}", name(id), node));
  if (moves.size() <= most) return join(moves, ", ");
  const auto rest = moves.size() - most;
  moves.resize(most);
  return fmt::format("{} and {} more", join(moves, ", "), rest);
}

}  // namespace relevo::cli::verbs

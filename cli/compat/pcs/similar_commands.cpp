// Searches a table of synonyms, and then the command table for the same words in another group.
#include "cli/compat/pcs/similar_commands.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "cli/compat/pcs/command_table.hpp"
#include "cli/support/output.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/destructive_words.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/similar_command.hpp"

namespace relevo::cli::pcs {
namespace {

/// The words of other cluster tools, each with the command of Relevo. A word can have several rows.
constexpr auto command_synonyms = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"address|ip", "vip"},
    {"events", "history"},
    {"log|logs", "service logs"},
    {"log|logs", "history"},
    {"failover|switchover", "resource move"},
    {"init", "cluster setup"},
    {"invite", "vip invite"},
    {"join", "vip join"},
    {"cluster add|join", "cluster node add"},
    {"cluster create|init", "cluster setup"},
    {"node drain", "node standby"},
    {"node fence", "stonith fence"},
    {"node join", "cluster node add"},
    {"node list|show|status", "status nodes"},
    {"node online", "node unstandby"},
    {"resource add", "resource create"},
    {"resource failover|migrate|switchover", "resource move"},
    {"resource start", "resource enable"},
    {"resource stop", "resource disable"},
    {"resource unban|unmigrate|unmove", "resource clear"},
    {"stonith add", "stonith create"},
    {"stonith setup", "fencing setup"},
});

/// A longer list of suggestions would be no better than the help.
constexpr std::size_t max_similar_commands = 4;

/// Returns the shortest listed commands whose names end with `ending`.
std::vector<std::string> commands_ending_with(const std::vector<std::string>& ending) {
  // The user must name the object of a destructive verb. `node destroy` must not lead to `cluster destroy`.
  if (is_destructive_word(ending.front())) return {};
  std::vector<std::string> found;
  std::size_t shortest = SIZE_MAX;
  for (const auto& row : command_table()) {
    auto name = words(row.name);
    if (row.summary.empty() || name.size() <= ending.size() || name.size() > shortest) continue;
    if (!std::equal(ending.rbegin(), ending.rend(), name.rbegin(), is_choice)) continue;
    if (name.size() < std::exchange(shortest, name.size())) found.clear();
    for (auto& word : name) word = word.substr(0, word.find('|'));
    std::copy(ending.rbegin(), ending.rend(), name.rbegin());
    if (const auto command = join(name, " "); std::ranges::count(found, command) == 0) found.push_back(command);
  }
  if (found.size() > max_similar_commands) found.clear();
  return found;
}

}  // namespace

std::vector<std::string> similar_commands(const std::vector<std::string>& typed) {
  if (typed.empty()) return {};
  std::vector<std::string> synonyms;
  for (const auto& [guess, command] : command_synonyms)
    if (std::ranges::equal(typed, words(guess), is_choice)) synonyms.emplace_back(command);
  if (!synonyms.empty()) return synonyms;
  if (auto found = commands_ending_with(typed); !found.empty()) return found;
  // Users look for many commands below `node` and `cluster`. In other groups, the same verb means something else.
  if (typed.size() == 2 && is_choice(typed.front(), "cluster|node")) return commands_ending_with({typed.back()});
  return {};
}

std::optional<int> report_guessed_command(const std::string& group, const cli::CommandTable& table,
                                          const std::vector<std::string>& args) {
  if (args.empty() || std::ranges::any_of(table, [&](const auto& row) { return row.matched_words(args) != 0; }))
    return std::nullopt;
  auto typed = words(group);
  typed.push_back(args.front());
  const auto commands = similar_commands(typed);
  if (commands.empty()) return std::nullopt;
  return print_usage_error(msg::cli::unknown_command(args.front(), with_typed_names(trim("relevo " + group))),
                           msg::similar_command::suggestion(quoted_command_list(commands)));
}

std::string quoted_command_list(const std::vector<std::string>& commands) {
  return with_typed_names("relevo " + join(commands, "', 'relevo "));
}

}  // namespace relevo::cli::pcs

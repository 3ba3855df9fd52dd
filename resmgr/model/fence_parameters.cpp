// Parses host maps, and resolves the action names and the concurrency limit of a fence device.
#include "resmgr/model/fence_parameters.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <limits>

#include "common/base/text.hpp"

namespace relevo::model {

std::string_view value_in(const std::map<std::string, std::string>& all, const std::string& name) {
  const auto it = all.find(name);
  return it == all.end() ? std::string_view() : it->second;
}

std::vector<HostMapEntry> parse_host_map(std::string_view map) {
  std::vector<HostMapEntry> entries;
  HostMapEntry entry;
  bool in_value = false;
  const auto end_entry = [&] {
    if (!entry.node.empty()) entries.push_back(entry);
    entry = {};
    in_value = false;
  };
  for (std::size_t i = 0; i < map.size(); ++i) {
    const char c = map[i];
    auto& text = in_value ? entry.value : entry.node;
    if (c == '\\') {
      if (++i < map.size()) text += map[i];
    } else if (c == ';' || std::isspace(static_cast<unsigned char>(c)) != 0) {
      end_entry();
    } else if (!in_value && (c == ':' || c == '=')) {
      in_value = true;
    } else {
      text += c;
    }
  }
  end_entry();
  return entries;
}

std::string agent_action(const std::map<std::string, std::string>& parameters, const std::string& task) {
  if (const auto given = value_in(parameters, "pcmk_" + task + "_action"); !given.empty()) return std::string(given);
  if (task != "reboot" && task != "off") return task;
  // An action that leaves the node running would make every fence succeed without effect, so it is never used.
  static constexpr std::array<std::string_view, 11> not_used{
      "", "reboot", "on", "enable", "status", "list", "list-status", "monitor", "metadata", "manpage", "validate-all"};
  const auto action = to_lower(value_in(parameters, "action"));
  return std::find(not_used.begin(), not_used.end(), action) == not_used.end() ? action : task;
}

std::size_t action_limit(const std::map<std::string, std::string>& parameters) {
  const auto limit = parse_int(trim(value_in(parameters, "pcmk_action_limit"))).value_or(1);
  return limit < 0 ? std::numeric_limits<std::size_t>::max()
                   : std::max<std::size_t>(static_cast<std::size_t>(limit), 1);
}

}  // namespace relevo::model

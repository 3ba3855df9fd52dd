// Parses and validates the SBD arguments of a command.
#include "cli/admin/sbd/settings.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/sbd_command.hpp"

namespace relevo::cli::sbd_admin {
namespace {

std::vector<std::string> option_names() {
  auto names = sbd::variable_names();
  std::ranges::replace(names, std::string("SBD_DEVICE"), std::string("device"));
  std::ranges::replace(names, std::string("SBD_WATCHDOG_DEV"), std::string("watchdog"));
  return names;
}

/// Adds one argument to `given`, in which the empty node name stands for all nodes.
Status add_setting(const std::string& word, const std::vector<std::string>& nodes, NodeChanges& given) {
  const auto equals = word.find('=');
  const auto name = word.substr(0, equals);
  if (const auto names = option_names(); std::ranges::count(names, name) == 0)
    return fail(ErrorKind::invalid, msg::sbd_command::option_unknown(name, join(names, ", ")));
  if (equals == std::string::npos || equals + 1 == word.size())
    return fail(ErrorKind::invalid, msg::sbd_command::value_missing(name));
  auto value = word.substr(equals + 1);
  std::string node, variable = name;
  if (name == "device" || name == "watchdog") {
    variable = name == "device" ? "SBD_DEVICE" : "SBD_WATCHDOG_DEV";
    if (const auto at = value.rfind('@'); at != std::string::npos) {
      const auto found = find_node_name(value.substr(at + 1), nodes);
      if (!found) return pass(found.error());
      node = *found;
      value.resize(at);
    }
    if (auto valid = sbd::check_device_paths({value}); !valid) return valid;
  }
  auto& stored = given[node][variable];
  if (!stored.empty() && name != "device") return fail(ErrorKind::invalid, msg::sbd_command::option_repeated(name));
  stored += stored.empty() ? value : ";" + value;
  return {};
}

}  // namespace

Result<std::string> find_node_name(const std::string& name, std::vector<std::string> nodes) {
  if (std::ranges::count(nodes, name) != 0) return name;
  const auto choices = join(nodes, ", ");
  std::erase_if(nodes, [&name](const auto& node) { return !node.starts_with(name + "."); });
  if (nodes.size() != 1) return fail(ErrorKind::invalid, msg::sbd_command::node_unknown(name, choices));
  return nodes.front();
}

sbd::Variables default_variables(const config::ClusterConfig& config) {
  const auto timeout = watchdog::recommended_timeout(watchdog::timers_of(config.totem));
  return {{"SBD_DELAY_START", "no"},
          {"SBD_DEVICE", ""},
          {"SBD_PACEMAKER", "yes"},
          {"SBD_STARTMODE", "always"},
          {"SBD_TIMEOUT_ACTION", ""},
          {"SBD_WATCHDOG_DEV", sbd::Config{}.watchdog_device},
          {"SBD_WATCHDOG_TIMEOUT", std::to_string(timeout.count())}};
}

Result<NodeChanges> parse_settings(const std::vector<std::string>& words, const std::vector<std::string>& nodes,
                                   const sbd::Variables& defaults) {
  NodeChanges given, changes;
  for (const auto& word : words)
    if (const auto added = add_setting(word, nodes, given); !added) return pass(added.error());
  const auto common = given[""];
  for (const auto& node : nodes) {
    auto& variables = changes[node] = given[node];
    variables.insert(common.begin(), common.end());
    variables.insert(defaults.begin(), defaults.end());
    if (const auto valid = sbd::config_of(variables); !valid) return pass(valid.error());
  }
  return changes;
}

NodeChanges for_nodes(const std::vector<std::string>& nodes, const sbd::Variables& variables) {
  NodeChanges changes;
  for (const auto& node : nodes) changes[node] = variables;
  return changes;
}

}  // namespace relevo::cli::sbd_admin

// The table of the `pcmk_*` parameters that all fence devices accept. cluster_options.hpp declares it.
#include <deque>
#include <string>
#include <utility>

#include "common/base/result.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::model {
namespace {

using enum OptionType;

/// The options hold string views, so `texts` owns the generated names and descriptions.
struct FenceTable {
  std::vector<ClusterOption> options;
  std::deque<std::string> texts;
};

/// Adds pcmk_ACTION_action, pcmk_ACTION_timeout and pcmk_ACTION_retries for each action.
void add_actions(FenceTable& table) {
  const auto keep = [&](std::string generated) -> std::string_view {
    return table.texts.emplace_back(std::move(generated));
  };
  for (const std::string_view action : {"reboot", "off", "on", "list", "monitor", "status"}) {
    table.options.push_back({keep(fmt::format("pcmk_{}_action", action)), text, action, "",
                             keep(fmt::format("What the agent is asked for when '{}' is meant", action))});
    table.options.push_back({keep(fmt::format("pcmk_{}_timeout", action)), duration, "60s", "",
                             keep(fmt::format("How long '{}' may take with this device", action))});
    table.options.push_back({keep(fmt::format("pcmk_{}_retries", action)), integer, "2", "",
                             keep(fmt::format("How often '{}' is tried within that time", action))});
  }
}

FenceTable make_fence_table() {
  FenceTable table;
  table.options = {
      {"pcmk_host_argument", text, "port", "",
       "The parameter in which the agent wants the name of the node; none: it wants no name"},
      {"pcmk_host_map", text, "", "", "What the device calls the nodes: node1:1;node2:2,3"},
      {"pcmk_host_list", text, "", "", "The nodes that this device can fence: node1,node2"},
      {"pcmk_host_check", text, "dynamic-list", "",
       "How to find out whom it can fence: dynamic-list asks it, static-list reads pcmk_host_list, status asks for "
       "each node, none means everybody"},
      {"pcmk_delay_max", duration, "0s", "",
       "Wait a random time up to this before fencing, so that two nodes do not shoot each other"},
      {"pcmk_delay_base", text, "0s", "", "Wait this long before fencing; for single nodes: node1:1s;node2:5s"},
      {"pcmk_action_limit", integer, "1", "", "How many actions the device can do at the same time; -1 is any number"},
  };
  add_actions(table);
  return table;
}

}  // namespace

const std::vector<ClusterOption>& fence_device_options() {
  static const FenceTable table = make_fence_table();
  return table.options;
}

}  // namespace relevo::model

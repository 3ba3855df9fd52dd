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
                             keep(fmt::format("The agent action to run instead of '{}'.", action))});
    table.options.push_back({keep(fmt::format("pcmk_{}_timeout", action)), duration, "60s", "",
                             keep(fmt::format("The timeout of the '{}' action on this device.", action))});
    table.options.push_back(
        {keep(fmt::format("pcmk_{}_retries", action)), integer, "2", "",
         keep(fmt::format("The number of attempts for the '{}' action within its timeout.", action))});
  }
}

FenceTable make_fence_table() {
  FenceTable table;
  table.options = {
      {"pcmk_host_argument", text, "port", "",
       "The agent parameter that receives the name of the target node. 'none' passes no name."},
      {"pcmk_host_map", text, "", "", "Maps node names to the ports of the device, for example 'node1:1;node2:2,3'."},
      {"pcmk_host_list", text, "", "", "The nodes that the device can fence, for example 'node1,node2'."},
      {"pcmk_host_check", text, "dynamic-list", "",
       "How the cluster determines which nodes the device can fence. 'dynamic-list' asks the device for a list, and "
       "'status' asks it about each node. 'static-list' uses 'pcmk_host_list' or 'pcmk_host_map'. 'none' assumes "
       "that the device can fence every node."},
      {"pcmk_delay_max", duration, "0s", "",
       "The upper limit of a random delay before fencing. The delay helps to prevent two nodes from fencing each "
       "other."},
      {"pcmk_delay_base", text, "0s", "",
       "A fixed delay before fencing. To set a different delay for each node, use the form 'node1:1s;node2:5s'."},
      {"pcmk_action_limit", integer, "1", "",
       "The maximum number of actions that the device can perform in parallel. -1 means no limit."},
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

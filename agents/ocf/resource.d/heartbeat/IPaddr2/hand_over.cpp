// Detects parameters that the built-in IPaddr2 does not support, and executes the standard agent for them.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/hand_over.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include "common/base/text.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

/// A parameter that only the standard agent implements.
struct Foreign {
  const char* name;
  const char* plain;  ///< the default value, which leaves the feature off
};

/// Configurations for other versions of the agent often list these with their default values. That needs no delegation.
constexpr std::array foreign{
    Foreign{"lvs_support", "false"},
    Foreign{"run_arping", "false"},
    Foreign{"clusterip_hash", "sourceip-sourceport"},
    Foreign{"clusterip_mac_mangle", "false"},
    Foreign{"clusterip_hash_seed", ""},
    Foreign{"clusterip_firewall", "auto"},
    Foreign{"clusterip_table", "mangle"},
    Foreign{"clusterip_chain", "PREROUTING"},
    Foreign{"mac", ""},
    Foreign{"proto", ""},
};

/// Environment variable that prevents an endless exec loop if this program is installed at the standard agent's path.
constexpr const char* guard = "RELEVO_HANDED_OVER";

/// Treats all spellings of a boolean as equal, such as `no` and `false`.
bool same_value(const std::string& a, const std::string& b) {
  const auto x = parse_bool(a);
  const auto y = parse_bool(b);
  return a == b || (x && y && *x == *y);
}

}  // namespace

std::optional<std::string> foreign_parameter(const Call& call) {
  for (const auto& [name, plain] : foreign) {
    const auto value = call.parameter(name);
    if (value && !same_value(*value, plain)) return fmt::format("{}={}", name, *value);
  }
  // Clone instances that share one address need the standard agent's cluster IP support.
  const auto copies = parse_int(call.meta("clone_max").value_or("1")).value_or(1);
  const bool own_address = call.boolean("unique_clone_address", false).value_or(false);
  if (copies > 1 && !own_address) return fmt::format("clone-max={}", copies);
  return std::nullopt;
}

void hand_over(const Call& call) {
  if (!foreign_parameter(call) || call.variable(guard)) return;
  const auto root = call.variable("OCF_ROOT").value_or("/usr/lib/ocf");
  auto path = root + "/resource.d/heartbeat/IPaddr2";
  if (::access(path.c_str(), X_OK) != 0) return;
  ::setenv("OCF_ROOT", root.c_str(), 1);
  ::setenv(guard, "1", 1);
  auto action = call.action();
  const std::array<char*, 3> words{path.data(), action.data(), nullptr};
  ::execv(path.c_str(), words.data());
}

}  // namespace relevo::agents::ipaddr2

// Detects parameters that the built-in IPaddr2 does not support, and executes the standard agent for them.
#include "agents/address/delegate.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include "common/base/text.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

/// A parameter that only the standard agent implements.
struct UnsupportedParameter {
  const char* name;
  const char* default_value;  ///< the default value, which leaves the feature off
};

/// Configurations for other versions of the agent often list these with their default values. That needs no delegation.
constexpr std::array unsupported_parameters{
    UnsupportedParameter{"lvs_support", "false"},
    UnsupportedParameter{"run_arping", "false"},
    UnsupportedParameter{"clusterip_hash", "sourceip-sourceport"},
    UnsupportedParameter{"clusterip_mac_mangle", "false"},
    UnsupportedParameter{"clusterip_hash_seed", ""},
    UnsupportedParameter{"clusterip_firewall", "auto"},
    UnsupportedParameter{"clusterip_table", "mangle"},
    UnsupportedParameter{"clusterip_chain", "PREROUTING"},
    UnsupportedParameter{"mac", ""},
    UnsupportedParameter{"proto", ""},
};

/// Environment variable that prevents an endless exec loop if this program is installed at the standard agent's path.
constexpr const char* delegated_variable = "RELEVO_HANDED_OVER";

/// Treats all spellings of a boolean as equal, such as `no` and `false`.
bool same_value(const std::string& a, const std::string& b) {
  const auto x = parse_bool(a);
  const auto y = parse_bool(b);
  return a == b || (x && y && *x == *y);
}

}  // namespace

std::optional<std::string> unsupported_parameter(const Call& call) {
  for (const auto& [name, default_value] : unsupported_parameters) {
    const auto value = call.parameter(name);
    if (value && !same_value(*value, default_value)) return fmt::format("{}={}", name, *value);
  }
  // Clone instances that share one address need the standard agent's cluster IP support.
  const auto clone_max = parse_int(call.meta("clone_max").value_or("1")).value_or(1);
  const bool has_unique_address = call.boolean("unique_clone_address", false).value_or(false);
  if (clone_max > 1 && !has_unique_address) return fmt::format("clone-max={}", clone_max);
  return std::nullopt;
}

void exec_standard_agent(const Call& call) {
  if (!unsupported_parameter(call) || call.variable(delegated_variable)) return;
  const auto root = call.variable("OCF_ROOT").value_or("/usr/lib/ocf");
  auto path = root + "/resource.d/heartbeat/IPaddr2";
  if (::access(path.c_str(), X_OK) != 0) return;
  ::setenv("OCF_ROOT", root.c_str(), 1);
  ::setenv(delegated_variable, "1", 1);
  auto action = call.action();
  const std::array<char*, 3> argv{path.data(), action.data(), nullptr};
  ::execv(path.c_str(), argv.data());
}

}  // namespace relevo::agents::ipaddr2

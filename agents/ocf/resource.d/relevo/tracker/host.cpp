// Reads the state of the local host from /proc, /sys and netlink.
#include "agents/ocf/resource.d/relevo/tracker/host.hpp"

#include <net/if.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <ctime>
#include <filesystem>

#include "agents/tracker/unit_state.hpp"
#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/io/file.hpp"
#include "common/net/addresses.hpp"

namespace relevo::agents::tracker {
namespace {

namespace fs = std::filesystem;

/// Returns an identifier of the network namespace of a process, which is given as `/proc/PID`.
std::string network_namespace_of(const std::string& process) {
  std::error_code error;
  return fs::read_symlink(process + "/ns/net", error).string();
}

}  // namespace

std::optional<std::map<std::string, CreationTime>> local_addresses(const std::vector<Instance>& instances) {
  const bool with_interfaces = std::ranges::any_of(instances, [](const Instance& instance) {
    return std::ranges::any_of(instance.addresses, [](const auto& one) { return one != without_interface(one); });
  });
  const auto all = net::addresses();
  if (!all) return std::nullopt;
  std::map<std::string, CreationTime> out;
  std::map<int, std::array<char, IF_NAMESIZE>> names;
  for (const auto& one : *all) {
    out[ip_text(one.ip)] = one.created;
    if (!with_interfaces) continue;
    const auto [name, is_new] = names.try_emplace(one.interface);
    if (is_new) (void)::if_indextoname(static_cast<unsigned>(one.interface), name->second.data());
    out[ip_text(one.ip) + "%" + name->second.data()] = one.created;
  }
  return out;
}

std::optional<BuiltinCheck> builtin_check_for(const std::string& script) {
  auto builtin = parse_builtin_check(script);
  if (builtin && builtin->kind == BuiltinCheck::Kind::unit && !io::file_exists(systemd_socket)) return std::nullopt;
  return builtin;
}

io::ChildSpec check_process_for(const Check& check) {
  if (check.agent_check.empty()) return shell_process_for(check.script, check.user);
  std::error_code error;
  // Every user can read the arguments of a process, so the text of the check is in the environment.
  io::ChildSpec spec{fs::read_symlink("/proc/self/exe", error).replace_filename("healthcheck").string(),
                     {check_once_argument},
                     {{fmt::format("OCF_RESKEY_{}", health::check_parameter), check.agent_check}}};
  // The agent needs these to find the address of this node.
  for (const char* name : {"RELEVO_ROOT", "OCF_RESKEY_CRM_meta_on_node", "OCF_RESKEY_CRM_meta_on_node_uuid"})
    if (const char* value = std::getenv(name)) spec.environment[name] = value;
  return spec;
}

void sleep_for(std::chrono::milliseconds duration) {
  struct timespec time{duration.count() / 1000, (duration.count() % 1000) * 1'000'000L};
  ::nanosleep(&time, nullptr);
}

std::vector<pid_t> keepalived_processes(KeepalivedRole role, const std::string& file) {
  std::vector<pid_t> out;
  const auto own_namespace = network_namespace_of("/proc/self");
  std::error_code error;
  for (const auto& entry : fs::directory_iterator("/proc", error)) {
    const auto path = entry.path().string();
    const auto pid = parse_int(entry.path().filename().string());
    if (!pid) continue;
    const auto name = io::read_file(path + "/comm", 64);
    if (!name || trim(*name) != "keepalived" || network_namespace_of(path) != own_namespace) continue;
    const auto line = command_line(path);
    const auto has = [&line](const std::string& word) {
      return std::find(line.begin(), line.end(), word) != line.end();
    };
    const auto actual_role = has("--check") || has("-C") ? KeepalivedRole::balancing : KeepalivedRole::addresses;
    if (actual_role == role && (file.empty() || has(file))) out.push_back(static_cast<pid_t>(*pid));
  }
  return out;
}

}  // namespace relevo::agents::tracker

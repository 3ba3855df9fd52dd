// Reads the sockets and the processes of this host from /proc.
#include "cli/diagnosis/doctor/listeners.hpp"

#include <filesystem>

#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "resmgr/doctor/sockets.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

std::set<std::string> socket_inodes_of(const std::filesystem::path& process) {
  constexpr std::string_view prefix = "socket:[";
  std::set<std::string> inodes;
  std::error_code ignored;
  for (const auto& descriptor : entries_of(process / "fd"))
    if (const auto target = std::filesystem::read_symlink(descriptor, ignored).string(); target.starts_with(prefix))
      inodes.insert(target.substr(prefix.size(), target.size() - prefix.size() - 1));
  return inodes;
}

std::optional<takeover::Listeners> read_listeners(const std::vector<ResourceCheck>& resources,
                                                  const std::set<std::string>& virtual_addresses,
                                                  ActivationOwner activation_owner) {
  constexpr std::size_t max_table = 64U << 20, max_process_file = 1U << 20;
  std::map<std::string, takeover::Listener> by_inode;
  for (const std::string protocol : {"TCP", "UDP"})
    for (const std::string version : {"", "6"}) {
      const auto path = fmt::format("/proc/net/{}{}", to_lower(protocol), version);
      const auto table = io::read_file(path, max_table);
      // A host without IPv6 has no such table.
      if (!table && (version.empty() || io::file_exists(path))) return std::nullopt;
      if (table) by_inode.merge(parse_socket_table(*table, protocol, virtual_addresses));
    }
  const auto of_systemd =
      activation_owner == ActivationOwner::systemd ? socket_inodes_of("/proc/1") : std::set<std::string>();
  for (const auto& process : entries_of("/proc")) {
    if (!parse_uint(process.filename().string())) continue;
    const auto read = [&](const char* name) { return io::read_file(process / name, max_process_file).value_or(""); };
    const ProcessFiles files{read("cgroup"), read("environ"), read("cmdline")};
    const auto owner =
        std::ranges::find_if(resources, [&](const auto& resource) { return belongs_to(files, resource); });
    if (owner == resources.end()) continue;
    for (const auto& inode : socket_inodes_of(process))
      if (by_inode.contains(inode) && !of_systemd.contains(inode)) by_inode[inode].resource = owner->id;
  }
  takeover::Listeners listeners;
  for (auto& [inode, listener] : by_inode) listeners.insert(std::move(listener));
  return listeners;
}

}  // namespace

std::optional<takeover::Listeners> find_listeners(const std::vector<ResourceCheck>& resources,
                                                  const std::set<std::string>& virtual_addresses,
                                                  Clock::time_point deadline, ActivationOwner activation_owner) {
  std::vector<ResourceCheck> services;
  std::ranges::copy_if(resources, std::back_inserter(services),
                       [](const auto& one) { return address_parameter(one.type).empty(); });
  if (services.empty()) return std::nullopt;
  // Reading the files of a process blocks while that process waits for a hung file system.
  const auto job = [=] { return read_listeners(services, virtual_addresses, activation_owner); };
  return Parallel<std::optional<takeover::Listeners>>({job}, 1, deadline).take(0).value_or(std::nullopt);
}

}  // namespace relevo::cli::doctor
